import type { Order, Place } from '../orders/order'
import { isSamePlace } from '../orders/order-rules'
import { sum } from '../orders/worth'
import { sharesOf } from '../seasons/shares'
import type { StatementRow } from './contract'

/** What an agency owes for an order, by performance: the value of the valid tickets on its lists, less its later refunds. */
export function statementOf({ number, elsewhere, payments, refunds }: Order): StatementRow[] {
  if (payments[0]?.method !== 'agency' || !elsewhere) return []
  const valid = elsewhere.tickets.filter(ticket => !ticket.isCancelled)
  const eventIds = [...new Set(valid.map(line => line.eventId))]
  // A ticket may have been exchanged here before it was returned.
  const listedFor = (line: Place | undefined) =>
    eventIds.find(eventId => eventId === line?.eventId) ?? eventIds[0]
  const paid = refunds
    .filter(refund => refund.status !== 'due')
    .flatMap(({ method, amountMinor, lines }) => {
      const prices = lines.map(line => valid.find(candidate => isSamePlace(candidate, line))?.priceMinor || 1)
      const shares = lines.length > 0 ? sharesOf(amountMinor, prices) : [amountMinor]
      return shares.map((minor, n) => ({
        method,
        minor,
        eventId: listedFor(lines[n]),
        tickets: Number(n < lines.length),
      }))
    })
  return eventIds.map(eventId => {
    const tickets = valid.filter(line => line.eventId === eventId)
    const back = paid.filter(line => line.eventId === eventId)
    const byAgency = back.filter(refund => refund.method === 'agency')
    const refunded = sum(byAgency.map(row => row.tickets))
    return {
      eventId,
      number,
      oldNumber: elsewhere.number,
      codes: tickets.flatMap(ticket => ticket.code ?? []),
      listed: tickets.length,
      listedMinor: sum(tickets.map(ticket => ticket.priceMinor)),
      refunded,
      refundedMinor: sum(byAgency.map(row => row.minor)),
      refundedHere: sum(back.map(row => row.tickets)) - refunded,
    }
  })
}

export const totalsOf = (rows: readonly StatementRow[]) => ({
  sold: sum(rows.map(row => row.listed - row.refunded)),
  owesMinor: sum(rows.map(row => row.listedMinor - row.refundedMinor)),
  refundedHere: sum(rows.map(row => row.refundedHere)),
})
