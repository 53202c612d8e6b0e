import type { ReactNode } from 'react'
import type { SettlementLine, SettlementSales } from '#shared/drawers/settlement'
import { sum } from '#shared/orders/worth'
import { Card } from '../../../ui/card'
import { statementText } from '../../../ui/text/later'
import { useTelling } from '../use-venue'
import { type SettlementTotalsProps, Sums } from './sums'
import { Dates, Prices } from './tables'
import { useCancelled } from './use-cancelled'
import { useRunWords } from './use-run-words'

const text = statementText.sheet
const distinct = (names: readonly string[]) => [...new Set(names)]

export const promotersOf = (lines: readonly SettlementLine[]) =>
  distinct(lines.flatMap(line => line.presenter || []))

interface SheetProps extends SettlementTotalsProps {
  venue: string
  letterhead: readonly string[]
  /** Undefined for settlements made by releases up to 0.10.0. */
  sales: SettlementSales | undefined
  /** Rendered below the calculation. */
  children?: ReactNode
}

/** The statement, which looks the same on screen and in print. The tables come last because they can run to several pages. */
export function Sheet({ venue, letterhead, sales, children, ...sums }: SheetProps) {
  const { of, before } = sums
  const told = useTelling(of.currency)
  const { lines } = before[0] ?? of
  const runWords = useRunWords()
  const { markOf, takenBackOf } = useCancelled()
  // A supplement lists only the dates that changed, but its seat counts cover all dates.
  const cancelled = [
    ...new Map(
      [...before, of]
        .flatMap(settlement => settlement.lines.filter(markOf))
        .map(line => [line.eventId, line]),
    ).values(),
  ]
  const promoters = promotersOf(lines).join(', ')
  return (
    <Card className="min-w-0 max-w-3xl shrink-0 space-y-4 p-5 print:block print:max-w-none print:border-0 print:p-0 print:shadow-none">
      <div className="wrap-anywhere grid grid-cols-2 gap-6">
        <div>
          {promoters && <p className="text-panel">{text.to(promoters)}</p>}
          <p>{runWords(lines)}</p>
          <p className="text-ink-soft">{statementText.dates(lines.length)}</p>
        </div>
        <div className="text-right">
          <p className="text-panel">{venue}</p>
          <p className="whitespace-pre-line text-ink-soft">{letterhead.join('\n')}</p>
        </div>
      </div>
      {cancelled.length > 0 && (
        <p className="font-semibold text-warn">
          {statementText.cancelled(
            cancelled.length > 1 ? statementText.dates(cancelled.length) : runWords(cancelled),
            sum(cancelled.map(takenBackOf)),
          )}
        </p>
      )}
      <Sums {...sums} />
      {children}
      {sales && <Prices sales={sales} told={told} />}
      <Dates title={before.length > 0 ? text.changes : text.byDate} lines={of.lines} told={told} />
    </Card>
  )
}
