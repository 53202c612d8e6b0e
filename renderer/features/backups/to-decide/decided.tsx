import type { ReactNode } from 'react'
import { givenUpAmong } from '#shared/backups/given-up'
import type { LostSale } from '#shared/backups/lost-sale'
import type { Conflict } from '#shared/backups/recovery'
import { timeZoneNow } from '../../../stores/terminal'
import { formatMoney } from '../../../ui/text'
import { givenUpWords } from '../../../ui/text/given-up'
import { ordersText, toDecideText as text } from '../../../ui/text/later'
import { type ConflictContext, conflictEntry } from './entries'
import { OrderLink } from './entry-item'

/** The items recently recovered or written off. */
export function Decided({
  sales,
  conflicts,
  context,
}: {
  sales: LostSale[]
  conflicts: Conflict[]
  context: ConflictContext
}) {
  const givenUp = givenUpAmong(sales)
  const recovered = sales.filter(({ settled }) => settled?.broughtBack)
  const count = givenUp.length + recovered.length + conflicts.length
  if (count === 0) return null
  const how = ({ by = '', broughtBack, isUnbooked }: Partial<LostSale['settled']> = {}) =>
    isUnbooked ? text.unbooked : broughtBack ? text.recovered : text.doneBy(context.names[by] ?? by)
  return (
    <details className="border-line border-t px-4 py-2">
      <summary className="cursor-pointer rounded-key text-ink-soft">{text.decided(count)}</summary>
      <ul>
        {givenUp.map(sale => {
          const { facts, advice } = givenUpWords(sale, timeZoneNow())
          return (
            <Line
              key={`${sale.terminalId} ${sale.lostId}`}
              name={<OrderLink {...sale} />}
              notes={[facts, how(sale.settled)]}
              afterDone={advice}
            />
          )
        })}
        {recovered.map(({ terminalId, lostId, action, settled, ...sale }) => (
          <Line
            key={`${terminalId} ${lostId}`}
            name={<OrderLink {...sale} />}
            notes={[
              action && ordersText.what[action],
              sale.totalMinor > 0 && formatMoney(sale.totalMinor, sale.currency),
              sale.customerName,
              how(settled),
            ]}
          />
        ))}
        {conflicts.map(conflict => (
          <Line
            key={conflict.changeId}
            {...conflictEntry(conflict, context)}
            {...(conflict.settled?.broughtBack && { afterDone: '' })}
            notes={[how(conflict.settled)]}
          />
        ))}
      </ul>
    </details>
  )
}

function Line({
  name,
  notes,
  sum,
  afterDone,
}: {
  name: ReactNode
  notes: unknown[]
  sum?: ReactNode
  afterDone?: string
}) {
  return (
    <li className="flex justify-between gap-4 py-1">
      <span>
        {name} · {notes.filter(Boolean).join(' · ')}
        <span className="block text-ink-soft">{afterDone}</span>
      </span>
      <span className="figures shrink-0">{sum}</span>
    </li>
  )
}
