import type { KeyboardEvent } from 'react'
import { Kbd } from '../../ui/kbd'
import { eventsText } from '../../ui/text/later'
import type { TicketDraft } from './draft'
import { keyAt, ruleOf } from './price-kinds'
import { cellLooks, type TicketFieldsProps, TicketRow } from './ticket-row'

/** A row for each ticket and a column for each price type. The columns are in the same order as the counter's keys. */
export function PriceGrid({ draft, choices, problems, made, onDraft }: TicketFieldsProps) {
  const { tickets } = draft
  const setTickets = (next: TicketDraft[]) => onDraft({ ...draft, tickets: next })
  // A new price type goes at the end of the venue's list.
  const order = [...new Set([...choices.priceTypes, ...draft.columns].map(({ priceType }) => priceType))]
  const columns = order.flatMap(id => draft.columns.find(({ priceType }) => priceType === id) ?? [])
  return (
    <fieldset onKeyDown={moveInColumn} className="-m-1 min-w-0 scroll-pl-48 overflow-x-auto py-1 pr-1">
      <div className="grid min-w-fit gap-1.5">
        <div aria-hidden className="flex items-start gap-2">
          <span className={`${cellLooks.name} text-label`}>{eventsText.tickets.name}</span>
          {columns.map(column => {
            const key = keyAt(order.indexOf(column.priceType))
            return (
              <span key={column.priceType} className={cellLooks.price} title={column.name}>
                <span className="flex items-center justify-between gap-1 text-label">
                  <bdi className="truncate">{column.name}</bdi>
                  {key && <Kbd>{key}</Kbd>}
                </span>
                <span className="block text-ink-faint text-meta">{ruleOf(column)}</span>
              </span>
            )
          })}
        </div>
        {tickets.map((ticket, n) => (
          <TicketRow
            key={ticket.type}
            {...{ ticket, n, columns, draft, choices, problems }}
            isMade={made.has(ticket.type)}
            onTicket={next => setTickets(tickets.with(n, next))}
            onUp={() => setTickets(tickets.toSpliced(n, 1).toSpliced(n - 1, 0, ticket))}
            onRemove={() => setTickets(tickets.toSpliced(n, 1))}
          />
        ))}
      </div>
    </fieldset>
  )
}

/** The up and down arrow keys move between prices in a column. */
function moveInColumn(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key]
  const name = event.target instanceof HTMLInputElement ? event.target.name : ''
  const [, row, priceType] = /^ticket\.(\d+)\.price\.(.+)$/.exec(name) ?? []
  if (!step || !priceType) return
  event.preventDefault()
  focusPrice(event.currentTarget, Number(row) + step, priceType)
}

export function focusPrice(within: HTMLElement | null, row: number, priceType: string | undefined): void {
  const field = within?.querySelector<HTMLInputElement>(`[name="ticket.${row}.price.${priceType}"]`)
  field?.focus()
  field?.select()
}
