import type { Entry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/order'
import type { Known } from './orders'

type Ticket = Entry<'tickets'>['tickets'][number]

export interface Match {
  order: Known
  old: OldTicket
}

/**
 * The ticket of these orders that a file means: the one with its barcode, or else the one on its seat. Tickets without either
 * are counted.
 * @param isMatched an earlier row meant it
 */
export function matchOf(
  orders: readonly Known[],
  eventId: string,
  { code, areaId, slot }: Ticket,
  { isCancelled, isMatched }: { isCancelled: boolean; isMatched(old: OldTicket): boolean },
): Match | undefined {
  const all = orders
    .flatMap(order => order.elsewhere.tickets.map(old => ({ order, old })))
    .filter(({ old }) => old.eventId === eventId && !isMatched(old))
    // A cancelled row means a ticket that is cancelled already, if there is one.
    .sort(
      (a, b) =>
        Number(Boolean(a.old.isCancelled) !== isCancelled) -
        Number(Boolean(b.old.isCancelled) !== isCancelled),
    )
  const hasOtherCode = (old: OldTicket) => Boolean(code && old.code)
  const isThere = (old: OldTicket) =>
    slot === undefined
      ? (areaId ?? old.areaId) === old.areaId && !hasOtherCode(old)
      : old.areaId === areaId && old.slot === slot && !(isCancelled && hasOtherCode(old))
  return all.find(({ old }) => code && old.code === code) ?? all.find(({ old }) => isThere(old))
}
