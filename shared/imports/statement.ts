import type { Order } from '../orders/order'
import { sum } from '../orders/worth'
import type { StatementRow } from './contract'

/** What an agency owes for an order, by performance: the valid tickets of its lists, less what it has refunded since. */
export function statementOf({ number, elsewhere, payments, refunds }: Order): StatementRow[] {
  if (payments[0]?.method !== 'agency' || !elsewhere) return []
  const valid = elsewhere.tickets.filter(own => !own.isCancelled)
  const eventIds = [...new Set(valid.map(own => own.eventId))]
  return eventIds.map(eventId => {
    const tickets = valid.filter(own => own.eventId === eventId)
    // A ticket may have been exchanged here before it came back.
    const paid = refunds.filter(
      ({ status, lines }) =>
        status !== 'due' && (eventIds.find(own => own === lines[0]?.eventId) ?? eventIds[0]) === eventId,
    )
    const byAgency = paid.filter(own => own.method === 'agency')
    const refunded = sum(byAgency.map(own => own.lines.length))
    return {
      eventId,
      number,
      oldNumber: elsewhere.number,
      codes: tickets.flatMap(own => own.code ?? []),
      listed: tickets.length,
      listedMinor: sum(tickets.map(own => own.priceMinor)),
      refunded,
      refundedMinor: sum(byAgency.map(own => own.amountMinor)),
      refundedHere: sum(paid.map(own => own.lines.length)) - refunded,
    }
  })
}

export const totalsOf = (rows: readonly StatementRow[]) => ({
  sold: sum(rows.map(own => own.listed - own.refunded)),
  owesMinor: sum(rows.map(own => own.listedMinor - own.refundedMinor)),
  refundedHere: sum(rows.map(own => own.refundedHere)),
})
