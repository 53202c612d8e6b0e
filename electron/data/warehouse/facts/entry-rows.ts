import { dayNumber } from '#shared/base/business-day'
import { arrivalIn, exceptionsIn, type Passage, passagesThatCount } from '#shared/door/entry'
import { goneTickets, listedOrder } from '#shared/door/listed-order'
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
  return goneTickets(listedOrder(order, undefined)).map(({ eventId, ticketId, gone }) => ({
    order_id: order.orderId,
    event_id: eventId,
    ticket: ticketId,
    is_refunded: gone === 'refunded',
  }))
}
