import type { ReactNode } from 'react'
import type { MissingSales } from '#shared/backups/lost-sale'
import type { RunBy } from '#shared/cluster/run-by'
import { useInvitations } from '../../stores/shown-states'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { backupsText, leftOpenText } from '../../ui/text/later'
import { tillName } from '../../ui/text/lost-sales'
import { useAction } from '../../ui/use-action'
import { InviteCard } from '../computers/invite-card'

const tries = createTryIds()

type MissingSalesTills = Pick<MissingSales, 'tills'>

/**
 * Tills that have yet to report their sales, and how to get each one back. A till stays pending until an admin confirms
 * that it will not come back.
 */
export function AwaitedTills({ tills, runBy }: MissingSalesTills & { runBy: RunBy }) {
  const invitations = useInvitations()
  if (!invitations) return null
  const text = backupsText.awaited
  const words = { done: text.giveUp, doubt: leftOpenText.giveUp, answers: leftOpenText.giveUpAnswers }
  const all = tills.map(till => ({
    ...invitations.tills.find(one => one.terminalId === till.terminalId),
    ...till,
  }))
  const old = all.filter(({ needsCode }) => needsCode)
  const known = all.filter(({ needsCode }) => !needsCode)
  return (
    <>
      {old.length > 0 && (
        <div className="grid grid-cols-[minmax(0,1fr)_--spacing(84)] items-start gap-3">
          <TillsCard tills={old} step="giveUpTill" words={{ ...words, title: text.old.title }}>
            <strong className="text-label text-warn">{text.old.warning}</strong>
            <Steps steps={text.old.steps} />
            {text.old.unheard}
          </TillsCard>
          <InviteCard state={invitations} />
        </div>
      )}
      {known.length > 0 && (
        <TillsCard tills={known} step="giveUpTill" words={{ ...words, title: text.title }}>
          {text.about} {text.next[runBy]}
        </TillsCard>
      )}
    </>
  )
}

const Steps = ({ steps }: { steps: readonly string[] }) => (
  <ol className="list-decimal py-1 pl-5 text-ink">
    {steps.map(step => (
      <li key={step}>{step}</li>
    ))}
  </ol>
)

/** The remaining tasks for tills that will not come back. */
export function TillsToReenter({ tills }: MissingSalesTills) {
  const { reentry } = leftOpenText
  return (
    <TillsCard tills={tills} step="confirmReentry" words={reentry}>
      <Steps steps={reentry.steps} />
      {reentry.manual}
    </TillsCard>
  )
}

interface TillsCardProps {
  tills: readonly { terminalId: string; name: string; computer?: string }[]
  step: 'giveUpTill' | 'confirmReentry'
  words: Pick<typeof leftOpenText.reentry, 'title' | 'done' | 'doubt' | 'answers'>
  children: ReactNode
}

function TillsCard({ tills, step, words, children }: TillsCardProps) {
  const { state, run } = useAction(async (terminalId: string) => {
    await terminal.backups[step]({ operationId: tries.idFor({ step, terminalId }), terminalId })
    tries.done()
  })
  return (
    <Card title={words.title} className="shrink-0">
      <div className="border-line border-b px-4 py-2 text-ink-soft">{children}</div>
      <FailureCallout state={state} />
      <ul>
        {tills.map(till => (
          <li
            key={till.terminalId}
            className="flex items-center justify-between gap-3 border-line border-b px-4 py-1.5 last:border-b-0"
          >
            <span className="min-w-0 wrap-anywhere">
              <span className="text-label">{tillName(till)}</span>{' '}
              {till.computer && backupsText.awaited.on(till.computer)}
            </span>
            <Button
              size="small"
              onClick={() => confirmIfNeeded(words.doubt(tillName(till)), () => run(till.terminalId))}
            >
              {words.done}
            </Button>
          </li>
        ))}
      </ul>
      <ConfirmPrompt answers={words.answers} />
    </Card>
  )
}
