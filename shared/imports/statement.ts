import type { Order, Place } from '../orders/order'
import { isSamePlace } from '../orders/order-rules'
import { sum } from '../orders/worth'
import { sharesOf } from '../seasons/shares'
import type { StatementRow } from './contract'

/** What an agency owes for an order, by performance: the valid tickets of its lists, less what it has refunded since. */
export function statementOf({ number, elsewhere, payments, refunds }: Order): StatementRow[] {
  if (payments[0]?.method !== 'agency' || !elsewhere) return []
  const valid = elsewhere.tickets.filter(own => !own.isCancelled)
  const eventIds = [...new Set(valid.map(own => own.eventId))]
  // A ticket may have been exchanged here before it came back.
  const listedFor = (line: Place | undefined) => eventIds.find(own => own === line?.eventId) ?? eventIds[0]
  const paid = refunds
    .filter(own => own.status !== 'due')
    .flatMap(({ method, amountMinor, lines }) => {
      const prices = lines.map(line => valid.find(own => isSamePlace(own, line))?.priceMinor || 1)
      const shares = lines.length > 0 ? sharesOf(amountMinor, prices) : [amountMinor]
      return shares.map((minor, n) => ({
        method,
        minor,
        eventId: listedFor(lines[n]),
        tickets: Number(n < lines.length),
      }))
    })
  return eventIds.map(eventId => {
    const tickets = valid.filter(own => own.eventId === eventId)
    const back = paid.filter(own => own.eventId === eventId)
    const byAgency = back.filter(own => own.method === 'agency')
    const refunded = sum(byAgency.map(own => own.tickets))
    return {
      eventId,
      number,
      oldNumber: elsewhere.number,
      codes: tickets.flatMap(own => own.code ?? []),
      listed: tickets.length,
      listedMinor: sum(tickets.map(own => own.priceMinor)),
      refunded,
      refundedMinor: sum(byAgency.map(own => own.minor)),
      refundedHere: sum(back.map(own => own.tickets)) - refunded,
    }
  })
}

export const totalsOf = (rows: readonly StatementRow[]) => ({
  sold: sum(rows.map(own => own.listed - own.refunded)),
  owesMinor: sum(rows.map(own => own.listedMinor - own.refundedMinor)),
  refundedHere: sum(rows.map(own => own.refundedHere)),
})
