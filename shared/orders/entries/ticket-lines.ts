import type { Order, TicketLine } from '../order'
import { ticketIdOf } from '../ticket-id'

/**
 * The line that each entry's ticket had at the time, in entry order. A ticket has one line for its sale and one for each
 * exchange, and each of them is funded by one entry.
 */
export function ticketLinesOf({ entries = [], exchanges = [], lines }: Order): (TicketLine | undefined)[] {
  if (entries.length === 0) return []
  const history = new Map<string, { lines: TicketLine[]; at: number }>()
  for (const line of [...exchanges.flatMap(({ from }) => from), ...lines]) {
    const known = history.get(ticketIdOf(line))
    if (known) known.lines.push(line)
    else history.set(ticketIdOf(line), { lines: [line], at: -1 })
  }
  return entries.map(({ ticket = '', to }) => {
    const known = history.get(ticket)
    if (known && to === 'ticket') known.at++
    return known?.lines[known.at]
  })
}
