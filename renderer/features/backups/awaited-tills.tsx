import type { MissingSales } from '#shared/backups/lost-sale'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Doubt, unlessDoubtful } from '../../ui/doubt'
import { FailureCallout } from '../../ui/failure-callout'
import { backupsText, leftOpenText } from '../../ui/text/later'
import { tillName } from '../../ui/text/lost-sales'
import { useAction } from '../../ui/use-action'

const text = backupsText.awaited
const tries = createTryIds()

/** Tills that have yet to report their sales. Each is awaited until an admin says that it will not come back. */
export function AwaitedTills({ tills }: Pick<MissingSales, 'tills'>) {
  const giveUp = useAction(async (terminalId: string) => {
    const wanted = { terminalId }
    await terminal.backups.giveUpTill({ operationId: tries.idFor(wanted), ...wanted })
    tries.done()
  })
  return (
    <Card title={text.title} className="shrink-0">
      <p className="border-line border-b px-4 py-2 text-ink-soft">{text.about}</p>
      <FailureCallout state={giveUp.state} />
      <ul>
        {tills.map(till => (
          <li
            key={till.terminalId}
            className="flex items-center justify-between gap-3 border-line border-b px-4 py-1.5 last:border-b-0"
          >
            <span className="text-label">{tillName(till)}</span>
            <Button
              size="small"
              kind="quiet"
              onClick={() =>
                unlessDoubtful(leftOpenText.giveUp(tillName(till)), () => giveUp.run(till.terminalId))
              }
            >
              {text.giveUp}
            </Button>
          </li>
        ))}
      </ul>
      <Doubt answers={leftOpenText.giveUpAnswers} />
    </Card>
  )
}
