import { v5 } from 'uuid'
import { isAction } from '#shared/contract/actions'
import type { Order, TicketLine } from '#shared/orders/order'
import type { Subscriber } from '#shared/seasons/contract'
import type { Package } from '#shared/seasons/package'
import { outcomeOf } from '../orders'
import type { SeasonDependencies } from './parts'

/** One of last season's tickets, with its order. */
type Last = { order: Order; usual: TicketLine }

/** What an owner has been offered. */
export interface RenewalOffer {
  /** The order id for the owner's next renewal. Every till derives the same id, so the owner is renewed only once. */
  orderId: string
  /**
   * `made` means that the renewal is reserved, paid or declined. `missed` means that the deadline passed, so the ticket
   * can be offered again.
   */
  of(last: Last): NonNullable<Subscriber['offer']>
}

/** Whether the reservation was released by the deadline rather than by the subscriber. */
const wasMissed = ({ status, reservedUntil = '', steps = [] }: Order) =>
  status === 'released' && Date.parse(steps.at(-1)?.at ?? '') >= Date.parse(reservedUntil)

const mayHaveLostSeats = ({ steps = [] }: Order) =>
  steps.some(({ action }) => isAction(action, 'reservation-changed') || isAction(action, 'reservation-split'))

/** The renewals under one name, earliest first, and the next renewal's id. An abandoned attempt uses up its id. */
async function renewalsOf({ connection }: SeasonDependencies, { packageId }: Package, key: string) {
  const made: Order[] = []
  for (let n = 0; ; n++) {
    const orderId = v5(`renewal ${packageId} ${key} ${n}`, v5.URL)
    const found = await outcomeOf(connection, orderId)
    if (!found) return { made, orderId }
    if (found !== 'given-up') made.push(found)
  }
}

/** When an order from last season became eligible for renewal. */
const renewableSince = ({ invoice, payments, startedAt }: Order) =>
  invoice ? startedAt : (payments[0]?.at ?? startedAt)

/** Also checks last season's buyers, because a merged customer's renewal is stored under their old name. */
export async function offerTo(
  parts: SeasonDependencies,
  pack: Package,
  { key, held }: { key: string; held: readonly Last[] },
): Promise<RenewalOffer> {
  const own = await renewalsOf(parts, pack, key)
  const made = new Map([[key, own.made]])
  for (const { buyer = key } of held.map(({ order }) => order))
    if (!made.has(buyer)) made.set(buyer, (await renewalsOf(parts, pack, buyer)).made)
  return {
    orderId: own.orderId,
    of({ order, usual }) {
      const renewals = [...new Set([...(made.get(order.buyer ?? key) ?? []), ...own.made])]
      const hasIt = ({ lines }: Order) =>
        lines.some(({ season }) => season?.renews === usual.season?.holderId)
      const last = renewals.findLast(hasIt)
      if (last && !wasMissed(last)) return 'made'
      // A later renewal may have included this ticket until the subscriber removed it.
      const since = last?.startedAt ?? renewableSince(order)
      if (renewals.some(one => one.startedAt > since && mayHaveLostSeats(one))) return 'made'
      return last ? 'missed' : 'not-made'
    },
  }
}
