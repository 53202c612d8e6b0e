import type { Settlement, SettlementDraft } from '#shared/drawers/settlement'
import { useDrawers } from '../../../stores/drawers'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { dayAndYear } from '../../../ui/dates'
import { statementText as text } from '../../../ui/text/later'
import { usePageKeys } from '../../../ui/use-page-keys'
import { PrintButton } from '../print-button'
import { ReportHead } from '../report-head'
import { moneyText } from '../rules/value-text'
import { Signatures } from '../signatures'
import { useTelling } from '../use-venue'
import type { Closed } from './draft-sheet'
import { Sheet } from './sheet'
import { useRunWords } from './use-run-words'

const titleOf = ({ number, supplement }: SettlementDraft) =>
  supplement > 0 ? text.supplement(number, supplement) : text.settlement(number)

interface ListProps {
  closed: readonly Settlement[]
  changed: ReadonlySet<number>
  onOpen(settlement: Settlement): void
}

/** All closed settlements, highest number first. */
export function ClosedList({ closed, changed, onOpen }: ListProps) {
  const runWords = useRunWords()
  const { timeZone } = useTelling()
  if (closed.length === 0) return null
  return (
    <Card title={text.closed} className="shrink-0 print:hidden">
      <ul className="max-h-72 overflow-y-auto py-1">
        {closed.toReversed().map(settlement => (
          <li key={settlement.hash}>
            <button
              type="button"
              onClick={() => onOpen(settlement)}
              className="flex min-h-8 w-full items-center gap-4 px-4 text-left hover:bg-hover/60 focus-visible:-outline-offset-2"
            >
              <span className="shrink-0 text-accent">{titleOf(settlement)}</span>
              <span className="grow truncate text-ink-soft">{runWords(settlement.lines)}</span>
              {settlement.supplement === 0 && changed.has(settlement.number) && (
                <span className="shrink-0 text-warn">{text.changed}</span>
              )}
              <span className="shrink-0 text-ink-soft">{dayAndYear(settlement.at, timeZone)}</span>
              <span className="figures min-w-24 shrink-0 text-right">
                {moneyText(settlement.dueMinor, settlement.currency)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </Card>
  )
}

/** A closed settlement or supplement as it is stored, ready to be printed and signed. */
export function ClosedSheet(props: { of: Settlement; closed: Closed; hasChanged: boolean; onBack(): void }) {
  const { of, closed, hasChanged, onBack } = props
  const { timeZone } = useTelling()
  const { house: venue, sales, letterhead = closed.letterhead } = of
  const by = useDrawers()?.people[of.by] ?? of.by
  const before = closed.settlements.filter(
    settlement => settlement.number === of.number && settlement.supplement < of.supplement,
  )
  usePageKeys({ Escape: onBack })
  return (
    <>
      <ReportHead
        title={titleOf(of)}
        about={text.closedBy(by, dayAndYear(of.at, timeZone))}
        when={text.title}
      >
        <Button keys="Esc" className="print:hidden" onClick={onBack}>
          {text.back}
        </Button>
        <PrintButton />
      </ReportHead>
      {hasChanged && <p className="text-warn print:hidden">{text.needsSupplement}</p>}
      <Sheet {...{ of, before, venue, letterhead, sales }}>
        {of.movement !== undefined && <p className="text-ink-soft">{text.paidInCash(of.movement)}</p>}
        {of.paidBy === 'transfer' && of.dueMinor !== 0 && (
          <p className="text-ink-soft">{of.dueMinor > 0 ? text.paidByTransfer : text.receivedByTransfer}</p>
        )}
        <Signatures of={text.signatures} />
      </Sheet>
    </>
  )
}
