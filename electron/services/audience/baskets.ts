import { isDeepStrictEqual } from 'node:util'
import { bulkhead } from 'cockatiel'
import { reservedUntilMs } from '#shared/audience/reserved-until'
import { newId } from '#shared/base/ids'
import { knownLanguage } from '#shared/base/language'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order, TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Basket, PlaceSelection } from '#shared/selling/contract'
import { audienceRulesOf, venueOf } from '../../data/replica'
import { isUnanswered } from '../../terminal/refusing'
import type { Unattended } from '../selling'
import { createLimits } from './limits'
import type { KioskDependencies } from './parts'
import { keepReservations } from './reservations'
import { sellerOf } from './seller'
import type { Visit } from './visit'

const fulfils = (line: TicketLine, want: PlaceSelection) =>
  line.eventId === want.eventId &&
  line.ticketType === want.ticketType &&
  line.priceType === want.priceType &&
  (want.pick === 'any' || (want.pick === 'slot' && isSamePlace(line, want)))

/** The tickets in a basket that are no longer wanted. Undefined if the basket is missing a wanted ticket. */
function surplusOf(
  lines: readonly TicketLine[],
  wanted: readonly PlaceSelection[],
): TicketLine[] | undefined {
  let rest = [...lines]
  for (const want of wanted) {
    const count = want.pick === 'slot' ? 1 : want.count
    const kept = rest.filter(line => fulfils(line, want)).slice(0, count)
    if (kept.length < count) return undefined
    rest = rest.filter(line => !kept.includes(line))
  }
  return rest
}

export type KioskBaskets = Awaited<ReturnType<typeof openBaskets>>

/** Kiosk customers' baskets. The core generates their ids, so a customer can only refer to their own basket. */
export async function openBaskets(
  parts: KioskDependencies,
  terminal: Unattended,
  visits: ReadonlySet<Visit>,
) {
  const { replica, clock, signal } = parts
  const { selling } = terminal
  const reservations = await keepReservations(parts, terminal)
  const limits = createLimits(parts, visits, reservations)
  /** One reservation at a time, so that two connections cannot both take the last places under a limit. */
  const reserving = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const of = ({ state }: Visit): Basket | undefined => state.basket && selling.basket(state.basket.basketId)
  const holding = new Set<Visit>()

  /** A basket can also expire, or be released by a supervisor. */
  async function followEnds() {
    for await (const _ of selling.till.follow(undefined, signal))
      for (const visit of visits)
        if (visit.state.basket && !holding.has(visit) && !of(visit)) visit.set({ basket: undefined })
  }
  void followEnds()

  async function release(visit: Visit): Promise<void> {
    const { basket } = visit.state
    if (!basket) return
    await selling.release(basket.basketId).catch((error: unknown) => {
      // Someone else has the basket now.
      if (!isRefusal(error)) throw error
    })
    visit.set({ basket: undefined })
  }

  async function choose(visit: Visit, wanted: PlaceSelection[]): Promise<void> {
    if (wanted.length === 0) return release(visit)
    const held = of(visit)
    const before = held && visit.state.basket
    if (isDeepStrictEqual(before?.wanted, wanted)) return
    // Releasing places is not subject to limits, and works even when sales are closed.
    const surplus = held && surplusOf(held.lines, wanted)
    if (!surplus) limits.toHold(visit, wanted)
    const { basketId, orderId } = before ?? { basketId: newId(), orderId: newId() }
    // Record the basket first, so that concurrent requests count against the limit together.
    holding.add(visit)
    visit.set({ basket: { basketId, orderId, wanted } })
    try {
      if (surplus) await selling.drop(basketId, surplus)
      else await selling.hold(sellerOf(parts), { basketId, orderId, wanted, instead: held?.lines })
      visit.set({})
    } catch (error) {
      visit.set({ basket: before })
      throw error
    } finally {
      holding.delete(visit)
    }
  }

  /** The basket that the page refers to. @throws Refusal `HOLD_EXPIRED` */
  function required(visit: Visit, orderId: string): Basket {
    const basket = of(visit)
    if (basket?.orderId !== orderId) throw new Refusal('HOLD_EXPIRED', { stillFree: [], gone: [] })
    return basket
  }

  return {
    of,
    required,
    choose,
    release,

    async extend(visit: Visit): Promise<void> {
      const { basket } = visit.state
      if (!basket || !of(visit)) return
      const { stored } = await selling.baskets.extend(sellerOf(parts), { ...basket, newBasketId: newId() })
      visit.set({ basket: { ...basket, basketId: stored.basketId } })
    },

    reserve: (visit: Visit, orderId: string, language: string | undefined): Promise<Order> =>
      reserving.execute(async () => {
        const { basketId, lines } = required(visit, orderId)
        limits.toReserve(visit, visit.state.basket?.wanted ?? [])
        const venue = { ...venueOf(replica.state), rules: audienceRulesOf(replica.state) }
        const untilMs = reservedUntilMs(venue, lines, clock.now())
        const request = {
          basketId,
          orderId,
          ...whose(visit, language),
          until: new Date(untilMs).toISOString(),
        }
        const { names } = visit
        const { order } = await selling.reserve(sellerOf(parts), request).catch((error: unknown) => {
          if (isUnanswered(error)) reservations.findOut(orderId, names)
          throw error
        })
        reservations.note(order, names)
        visit.set({ basket: undefined })
        return order
      }),
  }
}

/** The buyer and their language. */
export const whose = ({ state: { customer } }: Visit, language: string | undefined) => ({
  buyer: customer?.username,
  language: knownLanguage(language ?? customer?.profile.language),
})
