import { isDeepStrictEqual } from 'node:util'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { PlaceSelection } from '#shared/selling/contract'
import type { ShopOutput } from '#shared/shop/contract'
import { keyspace } from '../../data/keyspace'
import { audienceRulesOf, availabilityIn, capacityOf, keptOf, venueCharges } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { requireListed, shownBasket, visitBaskets } from '../audience'
import { orderKey, readOrders } from '../orders'
import type { SellingService } from '../selling'
import type { Catalogue } from './catalogue'
import { requireNoneStranded, requireOffered } from './choices'
import { type ShopParts, sellerOf, shopSettingsOf } from './parts'
import { findCode, ShopVisit } from './visits'
import { createWaitingRoom, type SeatCounts } from './waiting-room'

export function countsOf(wanted: readonly (PlaceSelection | { eventId: string })[]): SeatCounts {
  const counts = new Map<string, number>()
  for (const want of wanted)
    counts.set(want.eventId, (counts.get(want.eventId) ?? 0) + ('count' in want ? want.count : 1))
  return counts
}

export type ShopBaskets = Awaited<ReturnType<typeof openBaskets>>

/** Visitors' baskets: what may go into one, and when it is a visitor's turn. */
export async function openBaskets(parts: ShopParts, selling: SellingService, catalogue: Catalogue) {
  const { replica, clock, terminalId, signal } = parts
  const basketAtMost = () => audienceRulesOf(replica.state).placesAtMost
  const inventoryOf = (eventId: string) => replica.state.inventories.get(eventId)
  // `choose` checks each request itself, before the visitor joins the queue.
  const baskets = visitBaskets<ShopVisit>(selling, {
    seller: () => sellerOf(parts),
    check() {},
    isEarly: true,
  })
  const isUnpaid = (orderId: string) => replica.state.reservations.has(orderKey(orderId))

  function leftOf(eventId: string): number {
    const { left, access } = availabilityIn(inventoryOf(eventId))
    return left + access
  }

  let working = 0
  function counted<T>(work: Promise<T>): Promise<T> {
    working++
    return work.finally(() => working--)
  }

  const room = createWaitingRoom<ShopVisit>(clock, {
    basketOf: visit => countsOf(baskets.of(visit)?.lines ?? []),
    unpaidOf: ({ orders }) =>
      [...orders].flatMap(([orderId, { seats }]) => (isUnpaid(orderId) ? [seats] : [])),
    shareOf: eventId =>
      Math.max(
        basketAtMost(),
        Math.floor((capacityOf(inventoryOf(eventId)) * shopSettingsOf(replica.state).sharePercent) / 100),
      ),
    leftOf,
    basketAtMost,
    working: () => working,
  })
  signal.addEventListener('abort', room.close)

  // The orders that were unpaid when this till last stopped still count towards the share.
  const requests = [...keptOf(replica.state, keyspace.paymentRequest).values()]
  const earlier = requests.flatMap(one => (one.checkout && one.terminalId === terminalId ? one.orderId : []))
  for (const { order } of await readOrders(parts.connection, earlier)) {
    const visit = new ShopVisit({ at: 'network', address: order.orderId }, signal)
    visit.orders.set(order.orderId, { seats: countsOf(order.lines), token: '' })
    room.endPass(visit)
  }

  /** The choice with which each visitor joined the queue. Gaps that others leave while they wait are not their fault. */
  const queuedWith = new WeakMap<ShopVisit, readonly PlaceSelection[]>()

  /** @throws Refusal `TOO_MANY_PLACES`, and those of [the checks](./choices.ts) */
  function requireAllowed(visit: ShopVisit, wanted: readonly PlaceSelection[]): void {
    const limit = basketAtMost()
    if ([...countsOf(wanted).values()].reduce((a, b) => a + b, 0) > limit)
      throw new Refusal('TOO_MANY_PLACES', { of: 'basket', limit })
    const code = findCode(replica.state, visit.code)
    for (const eventId of countsOf(wanted).keys()) {
      const offer = catalogue.offerOf(requireListed(parts, eventId), code)
      const own = wanted.filter(want => want.eventId === eventId)
      requireOffered(offer, own)
      if (!isDeepStrictEqual(queuedWith.get(visit), wanted))
        requireNoneStranded(replica.state, offer, own, baskets.of(visit)?.lines ?? [])
    }
  }

  function shown(visit: ShopVisit): ShopOutput<'visit'>['basket'] {
    const basket = baskets.of(visit)
    if (!basket) return undefined
    const canExtend = !visit.isExtended && !basket.lines.some(({ eventId }) => room.isWaitedFor(eventId))
    return {
      ...shownBasket(basket, venueCharges(replica.state), { channel: 'online', discounts: [] }),
      canExtend,
    }
  }

  return {
    shown,
    isUnpaid,
    required: baskets.required,
    isInUse: (visit: ShopVisit) => room.has(visit),
    wait: room.wait,

    async choose(visit: ShopVisit, wanted: PlaceSelection[]): Promise<ShopOutput<'choose'>> {
      const held = countsOf(baskets.of(visit)?.lines ?? [])
      const counts = countsOf(wanted)
      requireAllowed(visit, wanted)
      for (const [eventId, count] of counts)
        if (count - (held.get(eventId) ?? 0) > leftOf(eventId))
          throw new Refusal('SOLD_OUT', {
            areaName: requireListed(parts, eventId).name,
            left: leftOf(eventId),
          })
      const position = room.ask(visit, counts)
      queuedWith.set(visit, position ? wanted : [])
      if (position) return { basket: shown(visit), waiting: { position } }
      if (held.size === 0) visit.isExtended = false
      const choosing = baskets.choose(visit, wanted)
      // Changes need no admission, so counting them would let a few visitors hold up the queue.
      await (held.size === 0 ? counted(choosing) : choosing)
      room.endPass(visit)
      return { basket: shown(visit) }
    },

    /** The seats count towards the share without a gap, although the replica shows the order a moment later. */
    async whileOrdering<T>(visit: ShopVisit, seats: SeatCounts, order: () => Promise<T>): Promise<T> {
      room.givePass(visit, seats)
      const made = await counted(order())
      await caughtUp(parts)
      room.endPass(visit)
      return made
    },

    async extend(visit: ShopVisit): Promise<void> {
      if (!shown(visit)?.canExtend) return
      visit.isExtended = true
      await baskets.extend(visit).catch((error: unknown) => {
        if (!isRefusal(error, 'HELD_LONG_ENOUGH')) throw error
      })
    },
  }
}
