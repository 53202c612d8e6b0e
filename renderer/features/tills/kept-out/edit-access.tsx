import { useState } from 'react'
import type { AccessState } from '#shared/tills/access-contract'
import { terminal } from '../../../transport'
import { FailureCallout } from '../../../ui/failure-callout'
import { explain } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { AccessForm } from '../access/access-form'
import { accessFrom, emptyDraft } from '../access/draft'

/** Edits this till's connection settings. They are applied immediately if the cluster accepts them. */
export function EditAccess({ access, now }: { access: AccessState; now: NonNullable<AccessState['now']> }) {
  const [draft, setDraft] = useState({
    ...emptyDraft,
    endpoints: now.endpoints.join(', '),
    namespace: now.namespace,
  })
  const [said, setSaid] = useState<string>()
  const { state, busy, run } = useAction(async () => {
    setSaid(undefined)
    const { saved, nodes } = await terminal.access.save({ access: accessFrom(draft), isEdit: true })
    if (saved) return void (await terminal.access.startAgain())
    const wrong = nodes.find(({ problem }) => problem)?.problem
    if (!wrong) return
    const { what, next } = explain(wrong)
    setSaid(`${what} ${next}`)
  })
  return (
    <>
      <AccessForm
        {...{ draft, said, secretsKeptBy: access.secretsKeptBy, isEdit: true }}
        busy={busy ? 'save' : undefined}
        onDraft={setDraft}
        onSave={() => void run()}
      />
      <FailureCallout state={state} />
    </>
  )
}
