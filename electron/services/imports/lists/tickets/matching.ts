import type { Entry } from '#shared/imports/entries'
import type { OldTicket } from '#shared/orders/old-ticket'
import type { Known } from './orders'

type Ticket = Entry<'tickets'>['tickets'][number]

export interface Match {
  order: Known
  old: OldTicket
}

/**
 * The ticket of these orders that a file means: the one with its barcode, or else the one on its seat. Tickets without either
 * are counted.
 * @param mayHaveMoved its barcode may be on a ticket for another performance
 * @param isMatched an earlier row meant it
 */
export function matchOf(
  orders: readonly Known[],
  eventId: string,
  { code, areaId, slot }: Ticket,
  {
    isCancelled,
    mayHaveMoved,
    isMatched,
  }: { isCancelled: boolean; mayHaveMoved: boolean; isMatched(old: OldTicket): boolean },
): Match | undefined {
  const left = orders.flatMap(order =>
    order.elsewhere.tickets.flatMap(old => (isMatched(old) ? [] : { order, old })),
  )
  const all = left
    .filter(({ old }) => old.eventId === eventId)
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
  return (
    all.find(({ old }) => code && old.code === code) ??
    all.find(({ old }) => isThere(old)) ??
    left.find(({ old }) => mayHaveMoved && code && old.code === code && !old.season && !old.isCancelled)
  )
}
