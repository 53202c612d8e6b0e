import { isDeepStrictEqual } from 'node:util'
import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Basket, PlaceSelection } from '#shared/selling/contract'
import type { Approved, SellingService } from '../selling'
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

interface BasketRules<Own extends Visit> {
  seller(): Approved
  /** Called before places are held. @throws Refusal */
  check(visit: Own, wanted: readonly PlaceSelection[]): void
  /** `check` applies opening times of its own. */
  isEarly?: true
}

/**
 * One basket for each visit to the kiosk or the online shop. The core generates the ids, so customers can refer only to
 * their own baskets.
 */
export function visitBaskets<Own extends Visit>(
  selling: SellingService,
  { seller, check, isEarly }: BasketRules<Own>,
) {
  const of = ({ state }: Visit): Basket | undefined => state.basket && selling.basket(state.basket.basketId)
  const holding = new Set<Visit>()

  async function release(visit: Visit): Promise<void> {
    const { basket } = visit.state
    if (!basket) return
    await selling.release(basket.basketId).catch((error: unknown) => {
      // Someone else has the basket now.
      if (!isRefusal(error)) throw error
    })
    visit.set({ basket: undefined })
  }

  async function choose(visit: Own, wanted: PlaceSelection[]): Promise<void> {
    if (wanted.length === 0) return release(visit)
    const held = of(visit)
    const before = held && visit.state.basket
    if (isDeepStrictEqual(before?.wanted, wanted)) return
    // Releasing places is not subject to limits, and works even when sales are closed.
    const surplus = held && surplusOf(held.lines, wanted)
    if (!surplus) check(visit, wanted)
    const { basketId, orderId } = before ?? { basketId: newId(), orderId: newId() }
    // Record the basket first, so that concurrent requests count against the limit together.
    holding.add(visit)
    visit.set({ basket: { basketId, orderId, wanted } })
    try {
      if (surplus) await selling.drop(basketId, surplus)
      else await selling.hold(seller(), { basketId, orderId, wanted, instead: held?.lines, isEarly })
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
    isChoosing: (visit: Visit): boolean => holding.has(visit),

    async extend(visit: Visit): Promise<void> {
      const { basket } = visit.state
      if (!basket || !of(visit)) return
      const { stored } = await selling.baskets.extend(seller(), { ...basket, newBasketId: newId() })
      visit.set({ basket: { ...basket, basketId: stored.basketId } })
    },
  }
}
