import type { ReactNode } from 'react'
import type { MissingSales } from '#shared/backups/lost-sale'
import { useComputers } from '../../stores/computers'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { backupsText, leftOpenText } from '../../ui/text/later'
import { tillName } from '../../ui/text/lost-sales'
import { useAction } from '../../ui/use-action'

const tries = createTryIds()

type MissingSalesTills = Pick<MissingSales, 'tills'>

/** Tills that have yet to report their sales. A till stays pending until an admin confirms that it will not come back. */
export function AwaitedTills({ tills }: MissingSalesTills) {
  const isShared = useComputers(({ topology }) => topology?.isShared)
  const { title, about, aboutShared, giveUp } = backupsText.awaited
  const words = { title, done: giveUp, doubt: leftOpenText.giveUp, answers: leftOpenText.giveUpAnswers }
  return (
    <TillsCard tills={tills} step="giveUpTill" words={words}>
      {isShared ? aboutShared : about}
    </TillsCard>
  )
}

/** The remaining tasks for tills that will not come back. */
export function TillsToReenter({ tills }: MissingSalesTills) {
  const { reentry } = leftOpenText
  return (
    <TillsCard tills={tills} step="confirmReentry" words={reentry}>
      <ol className="list-decimal pb-1 pl-5 text-ink">
        {reentry.steps.map(step => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      {reentry.manual}
    </TillsCard>
  )
}

interface TillsCardProps extends MissingSalesTills {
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
            <span className="text-label">{tillName(till)}</span>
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
