import { useId } from 'react'
import type { PriceKind } from '#shared/events/event'
import type { PriceList } from '#shared/events/productions'
import { TextField } from '../../../../ui/field'
import { ruleOf } from '../../price-kinds'
import type { EventProblems } from '../../problems'

/** The name of a price's field. */
export const cellOf = ({ eventIds }: Pick<PriceList, 'eventIds'>, type: string, { priceType }: PriceKind) =>
  `${eventIds[0]}:${type}:${priceType}`

interface PriceTableProps {
  list: PriceList
  kinds: readonly PriceKind[]
  typed: Record<string, string>
  problems: EventProblems
  onTyped(part: Record<string, string>): void
}

/** A grid of price fields, with a row per ticket and a column per price type. */
export function PriceTable({ list, kinds, typed, problems, onTyped }: PriceTableProps) {
  const { tickets } = list
  const noteId = useId()
  const said = new Set(
    tickets.flatMap(({ type }) => kinds.flatMap(kind => problems[cellOf(list, type, kind)] ?? [])),
  )
  return (
    <div className="-m-1 relative overflow-x-auto contain-inline-size">
      <table className="w-full border-separate border-spacing-1">
        <thead>
          <tr>
            <td />
            {kinds.map(kind => (
              <th
                key={kind.priceType}
                scope="col"
                className="w-20 min-w-16 pl-1 text-right font-[550] text-meta"
              >
                {kind.name}
                <span className="block text-ink-faint text-meta">{ruleOf(kind)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {tickets.map(ticket => (
            <tr key={ticket.type}>
              <th scope="row" className="min-w-14 text-left text-label">
                {ticket.name}
              </th>
              {kinds.map(kind => {
                const name = cellOf(list, ticket.type, kind)
                const value = typed[name] ?? ''
                return (
                  <td key={name}>
                    <TextField
                      {...{ name, value }}
                      label={`${ticket.name}, ${kind.name}`}
                      labelShown={false}
                      inputMode="decimal"
                      className="figures text-right"
                      {...(problems[name] && { 'aria-invalid': true, 'aria-describedby': noteId })}
                      onValue={next => onTyped({ [name]: next })}
                    />
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <div id={noteId} className="px-1 text-right text-danger text-meta">
        {[...said].map(problem => (
          <p key={problem}>{problem}</p>
        ))}
      </div>
    </div>
  )
}
