import { useState } from 'react'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { AccessState } from '#shared/tills/access-contract'
import { useTimeZone } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { Brand } from '../../../ui/brand'
import { Card } from '../../../ui/card'
import { Dot } from '../../../ui/chip'
import { clockTime } from '../../../ui/dates'
import { FailureCallout } from '../../../ui/failure-callout'
import { JoinForm } from '../../../ui/join-form'
import { explain, keptOutText as text } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { AddressForm } from '../../computers/standstill/address-form'
import { AccessForm } from '../access/access-form'
import { accessFrom, emptyDraft } from '../access/draft'

/** Shown when every node rejects this till. Explains the problem and what the user can do. */
export function KeptOutScreen({ status }: { status: TerminalStatus }) {
  const timeZone = useTimeZone()
  const { state, answer: access } = useRead(() => terminal.access.state())
  const isShared = access?.now?.isShared === true

  return (
    <main className="grid h-full content-center-safe overflow-y-auto p-8">
      <div className="mx-auto grid w-full max-w-240 grid-cols-2 gap-4">
        <header className="col-span-2 mb-2">
          <Brand />
          <h1 className="mt-6 font-bold text-[28px] leading-9 tracking-[-0.02em]">{text.title}</h1>
          <p className="mt-1 text-ink-soft">{text.since(clockTime(status.since, timeZone))}</p>
        </header>
        <div className="grid content-start gap-4">
          <Card title={text.nodes}>
            <Problems nodes={status.nodes} />
          </Card>
          <Card title={text.code}>
            <JoinForm startsAgain />
          </Card>
        </div>
        <div className="grid content-start gap-4">
          <FailureCallout state={state} />
          {(access?.isInvited || isShared) && <AddressForm isShared={isShared} />}
          {access?.now && !access.isInvited && !isShared && <EditAccess access={access} now={access.now} />}
        </div>
      </div>
    </main>
  )
}

/** Groups the nodes that have the same problem, because they may all be on one computer. */
function Problems({ nodes }: { nodes: TerminalStatus['nodes'] }) {
  const problems = [...new Set(nodes.map(problemOf))]
  const withProblem = (problem: string | undefined) =>
    new Set(nodes.filter(node => problemOf(node) === problem).map(({ name }) => name))
  return (
    <ul aria-label={text.nodes} className="grid gap-3 p-4">
      {problems.map(problem => (
        <li key={problem} className="grid grid-cols-[auto_minmax(0,1fr)] items-baseline gap-x-2.5">
          <Dot tone="danger" />
          <span className="text-label">{[...withProblem(problem)].join(', ')}</span>
          <span className="col-start-2 text-ink-soft">{problem}</span>
        </li>
      ))}
    </ul>
  )
}

function problemOf({ cause, problem }: TerminalStatus['nodes'][number]): string | undefined {
  const words = cause && explain(cause)
  return words ? `${words.what} ${words.next}` : problem
}

/** Edits this till's connection settings. They are applied immediately if the cluster accepts them. */
function EditAccess({ access, now }: { access: AccessState; now: NonNullable<AccessState['now']> }) {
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
