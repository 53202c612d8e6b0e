import { dayNumber } from '#shared/base/business-day'
import { arrivalIn, exceptionsIn, type Passage, passagesThatCount } from '#shared/door/entry'
import { goneTickets, type ListedTicket, listedOrder } from '#shared/door/listed-order'
import type { Order } from '#shared/orders/order'
import type { RowOf } from '../schema/column'
import type * as tables from '../schema/tables'

export function passageRows(
  stored: readonly Passage[],
  key: string,
): RowOf<typeof tables.passages.columns>[] {
  const [eventId = '', day = '', orderId = '', ticket = ''] = key.split(':')
  const passages = passagesThatCount(stored)
  const exceptions = exceptionsIn(passages)
  return passages.map(passage => ({
    entry_key: key,
    event_id: eventId,
    day: dayNumber(day),
    order_id: orderId,
    ticket,
    way: passage.way,
    happened_at: Date.parse(passage.at),
    terminal_id: passage.terminalId,
    door: passage.door,
    usher: passage.by,
    stray_number: passage.number,
    objection: exceptions.find(one => one.passage === passage)?.why,
    is_arrival: passage === arrivalIn(passages),
  }))
}

export function goneTicketRows(order: Order): RowOf<typeof tables.goneTickets.columns>[] {
  const listed = listedOrder(order, undefined)
  const idOf = ({ eventId, ticketId }: ListedTicket) => `${eventId} ${ticketId}`
  const approved = new Map(
    listed.tickets.flatMap(one => (one.approval ? [[idOf(one), one.approval.lastAt]] : [])),
  )
  const reseated = listed.tickets.filter(one => !one.gone && approved.has(idOf(one)))
  return [...goneTickets(listed), ...reseated].map(ticket => ({
    order_id: order.orderId,
    event_id: ticket.eventId,
    ticket: ticket.ticketId,
    is_refunded: ticket.gone === 'refunded',
    reseated_after: ticket.gone ? undefined : Date.parse(approved.get(idOf(ticket)) ?? ''),
  }))
}
