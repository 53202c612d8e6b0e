import { useEffect, useState } from 'react'
import type { AccessState } from '#shared/tills/access-contract'
import type { NodeTest } from '#shared/tills/connection-test'
import { useCluster } from '../../../stores/cluster'
import { terminal } from '../../../transport'
import { Card } from '../../../ui/card'
import { FailureCallout } from '../../../ui/failure-callout'
import { JoinForm } from '../../../ui/join-form'
import { Page } from '../../../ui/page'
import { joinText, accessText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { AccessForm } from './access-form'
import { accessFrom, emptyDraft } from './draft'
import { InUseCard } from './in-use-card'
import { RoleCard } from './role-card'
import { WayCard } from './way-card'

/** Shows which cluster this till uses, and lets admins move it to the venue's own cluster. */
export function AccessPage() {
  const [access, setAccess] = useState<AccessState>()
  const [draft, setDraft] = useState(emptyDraft)
  const [nodes, setNodes] = useState<NodeTest[]>()
  const [said, setSaid] = useState<string>()
  // Entering an etcd user shows that the venue is about to use its own cluster.
  const hasOwnEtcd = useCluster(({ health }) => health?.runBy === 'others') || draft.username !== ''

  const read = useAction(async () => setAccess(await terminal.access.state()))
  const test = useAction(async () => {
    setSaid(undefined)
    setNodes((await terminal.access.test({ access: accessFrom(draft) })).nodes)
  })
  const save = useAction(async (wanted: typeof draft | undefined) => {
    setSaid(undefined)
    const answer = await terminal.access.save(wanted ? { access: accessFrom(wanted) } : {})
    setNodes(answer.nodes)
    setSaid(answer.saved ? text.form.saved : text.form.notSaved)
    // Clear the secrets from the page as soon as possible.
    if (answer.saved) setDraft(emptyDraft)
    await read.run()
  })
  const forget = useAction(async () => {
    await terminal.access.forget()
    setSaid(undefined)
    await read.run()
  })
  const startAgain = useAction(async () => void (await terminal.access.startAgain()))
  const { run } = read
  useEffect(() => void run(), [run])

  return (
    <Page title={text.title} intro={text.intro}>
      {[read, test, save, forget, startAgain].map(({ state }, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: always these five
        <FailureCallout key={at} state={state} />
      ))}
      {access && (
        <div className="grid min-h-0 grow grid-cols-[minmax(0,1fr)_--spacing(100)] gap-2.5">
          <div className="flex min-h-0 flex-col gap-2.5">
            <InUseCard
              access={access}
              busy={save.busy || forget.busy || startAgain.busy}
              onKeep={() => void save.run(undefined)}
              onForget={() => void forget.run()}
              onStartAgain={() => void startAgain.run()}
            />
            <Card title={joinText.title} className="shrink-0">
              <JoinForm onJoined={run} />
            </Card>
            <AccessForm
              {...{ draft, said, secretsKeptBy: access.secretsKeptBy }}
              busy={test.busy ? 'test' : save.busy ? 'save' : undefined}
              onDraft={setDraft}
              onTest={() => void test.run()}
              onSave={() => void save.run(draft)}
            />
          </div>
          <div className="flex min-h-0 flex-col gap-2.5">
            <WayCard nodes={nodes} />
            {hasOwnEtcd && <RoleCard namespace={draft.namespace} username={draft.username} />}
          </div>
        </div>
      )}
    </Page>
  )
}
