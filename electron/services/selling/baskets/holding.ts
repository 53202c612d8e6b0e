import { newId } from '#shared/base/ids'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { withPartyShares } from '#shared/events/price-terms'
import type { Place, TicketLine } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { PlaceSelection } from '#shared/selling/contract'
import { placeLost } from '#shared/selling/rivals'
import { ClusterFailure } from '../../../cluster/etcd/model'
import { claimKey, type StoredBasket } from '../../../data/keyspace'
import { isUnanswered } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'
import { createSpread } from '../places/best'
import { holdOneOf } from '../places/best-transaction'
import { readBack, takenPlaces } from '../places/conflicts'
import { isPictureWhole, withOthersBaskets } from '../places/sold-out'
import type { Seller } from '../seller'
import { catchUpForWaiting, chooseAfterWaiting } from '../waiting/guard'
import { emptyBaskets } from './empty-basket'
import type { HoldLeases } from './hold-lease'
import type { OpenBasket, OpenBaskets } from './open-basket'
import { dropTxn } from './transactions'

/** How many times a hold is attempted when it loses a race or a ticket type is edited. */
const conflictTries = 8

export interface HoldInput {
  basketId: string
  orderId: string
  wanted: PlaceSelection[]
  instead?: Place[] | 'all' | undefined
  /** The caller has its own opening times, and has checked them. */
  isEarly?: boolean | undefined
  /** Converts the tickets, which are ordered like `wanted`, into package tickets. They do not have to be on sale yet. */
  asPackage?(lines: readonly TicketLine[]): TicketLine[]
}

export interface RetypeInput {
  basketId: string
  places: readonly Place[]
  ticketType: string
  priceType: string
}

/** Adds places to a basket and removes them. */
export interface Holding {
  /** @param input.instead places in the basket that are released, or held again, in the same step */
  hold(seller: Seller, input: HoldInput): Promise<OpenBasket>
  /**
   * Changes held tickets to another type, at the current price. The places stay held.
   * @throws Refusal `BASKET_CHANGED` if the basket no longer has all of them, `NOT_ON_SALE`, `LIMIT_EXCEEDED`, or
   * `NOT_FOUND` if that type is not sold for one of the places
   */
  retype(input: RetypeInput): Promise<OpenBasket>
  /** @returns the updated basket, or undefined if its last place was removed */
  drop(basketId: string, places: readonly Place[]): Promise<OpenBasket | undefined>
  /**
   * Releases whatever places the basket has when the call runs. A basket that has ended counts as released.
   * @throws Refusal if someone else now has the basket, or if the basket is still open afterwards
   */
  release(basketId: string): Promise<void>
}

interface HoldingOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock'> {
  leases: HoldLeases
  baskets: OpenBaskets
  holdTtlMs: () => number
  random: () => number
}

export function createHolding(options: HoldingOptions): Holding {
  const { replica, terminalId, clock, leases, baskets, holdTtlMs, random } = options

  const emptyBasket = emptyBaskets({ terminalId, clock, leases, holdTtlMs })
  const spread = createSpread()

  /** Makes one attempt. @returns whether the places are held; if not, a retry may succeed. */
  const tryHold = async (basket: OpenBasket, request: HoldingRequest, avoid: Place[]): Promise<boolean> => {
    const { wanted, instead: named = [], asPackage } = request
    const before = basket.stored.lines
    const instead = before.filter(line => named === 'all' || named.some(place => isSamePlace(place, line)))
    if (instead.some(line => line.season)) throw new Refusal('SEASON_REFUSED', { reason: 'whole' })
    const already = before.filter(line => !instead.includes(line))
    const choice = chooseAfterWaiting(options, wanted, {
      nowMs: clock.now(),
      taken: [...already, ...avoid],
      own: instead,
      already,
      random,
      few: spread.few,
      isEarly: request.isEarly ?? asPackage !== undefined,
    })
    const { alternatives, needs, ticketTypes, currency } = choice
    if (already.length > 0 && currency !== basket.stored.currency) throw new Refusal('ONE_CURRENCY', {})
    const next: StoredBasket = { ...basket.stored, currency, stepId: newId() }
    const { modRevision: basketRevision, leaseId } = basket
    const step = holdOneOf({
      basket: next,
      basketRevision,
      already: before,
      instead,
      alternatives,
      needs,
      ticketTypes,
      leaseId,
      priced: asPackage,
    })
    const { result, unanswered } = await baskets.send(basket, step.txn)
    const held = step.held(result)
    if (alternatives.length > 1) spread.met(held?.index !== 0)
    if (held) {
      baskets.changed(basket, held.basket, result.revision)
      return true
    }
    const [seen, ...read] = readBack(result.results)
    if (seen && (seen.modRevision !== basketRevision || basketRevision === 0)) {
      const refusal = baskets.adopt(basket, seen)
      // An earlier attempt at this step may have changed the basket. Only our request can create a basket with this id,
      // so if the basket exists, the request succeeded. Report the basket as stored, even if someone has changed it
      // since.
      const isOpened = basketRevision === 0 && basket.modRevision > 0
      if (isOpened || basket.stored.stepId === next.stepId) return true
      throw refusal
    }
    if (!seen && basketRevision > 0) throw baskets.adopt(basket, undefined)
    if (unanswered) await makeHarmless(options, basket)
    const taken = takenPlaces(step.asked, read.slice(ticketTypes.length))
    // A retry can replace taken places, unless the cashier chose them explicitly.
    const asked = taken.filter(place =>
      wanted.some(want => want.pick === 'slot' && isSamePlace(want, placeLost(place))),
    )
    if (asked.length > 0 || (taken.length > 0 && !choice.random)) throw new Refusal('SEAT_TAKEN', { taken })
    avoid.push(...taken)
    // Let the replica catch up, so that the retry sees the taken places and the edited ticket types.
    await replica.reached(Math.max(0, ...read.map(kv => kv?.modRevision ?? 0)))
    return false
  }

  /** Reports "sold out" only after checking the replica against the cluster's count of claims. */
  const tryOrLookAgain = async (
    basket: OpenBasket,
    request: HoldingRequest,
    avoid: Place[],
    attempt: number,
  ): Promise<boolean> => {
    try {
      return await tryHold(basket, request, avoid)
    } catch (error) {
      const isLast = attempt >= conflictTries
      if (!isRefusal(error, 'SOLD_OUT') || isLast || (await isPictureWhole(options, request.wanted)))
        throw withOthersBaskets(options, request.wanted, error)
      return false
    }
  }

  const holdInto = async (basket: OpenBasket, request: HoldingRequest) => {
    const avoid: Place[] = []
    await catchUpForWaiting(options, request.wanted)
    for (let attempt = 1; !(await tryOrLookAgain(basket, request, avoid, attempt)); attempt++)
      if (attempt >= conflictTries) throw new Refusal('SEAT_TAKEN', { taken: [] })
  }

  const holdNow: Holding['hold'] = async (seller, input) => {
    try {
      return await holdOnce(seller, input)
    } catch (error) {
      // The lease for new baskets had already ended, for example after a long time without a quorum. The basket was not
      // opened, and no delayed request can open it now. Retry on a new lease.
      if (!isLeaseOver(error) || baskets.get(input.basketId)) throw error
      return holdOnce(seller, input)
    }
  }

  const holdOnce: Holding['hold'] = async (seller, { basketId, orderId, ...request }) => {
    baskets.refuseSpent(basketId)
    const known = baskets.get(basketId)
    if (known) await baskets.makeCertain(known)
    baskets.refuseSpent(basketId)
    const basket = known ?? (await emptyBasket(seller, basketId, orderId))
    try {
      await holdInto(basket, request)
      if (!known) baskets.add(basket)
    } catch (error) {
      // The request to open the basket got no response, so retire its id. Any late write is deleted when the lease ends.
      if (!known && isUnanswered(error)) baskets.spend(basketId)
      if (isLeaseOver(error)) leases.over(basket.leaseId)
      throw error
    } finally {
      if (!known) leases.closed(basket.leaseId)
    }
    return basket
  }

  const dropNow = async (basket: OpenBasket, places: readonly Place[]) => {
    const keys = new Set(places.map(claimKey))
    const dropped = basket.stored.lines.filter(line => keys.has(claimKey(line)))
    if (dropped.length === 0) return basket
    const lines = withPartyShares(basket.stored.lines.filter(line => !keys.has(claimKey(line))))
    if (lines.length === 0) {
      await baskets.letGo(basket, 'released')
      return baskets.get(basket.stored.basketId)
    }
    const next = { ...basket.stored, lines, stepId: newId() }
    const { modRevision: basketRevision, leaseId } = basket
    const { result } = await baskets.send(basket, dropTxn({ basket: next, basketRevision, dropped, leaseId }))
    if (result.succeeded) baskets.changed(basket, next, result.revision)
    else {
      const refusal = baskets.adopt(basket, readBack(result.results)[0])
      if (basket.stored.stepId !== next.stepId) throw refusal
    }
    return basket
  }

  const retypeNow = async (basket: OpenBasket, { places, ticketType, priceType }: RetypeInput) => {
    const { lines } = basket.stored
    const held = places.map(place => lines.find(line => isSamePlace(line, place)))
    if (held.includes(undefined)) throw new Refusal('BASKET_CHANGED', {})
    const wanted = held.flatMap(line =>
      line && (line.ticketType !== ticketType || line.priceType !== priceType)
        ? [{ pick: 'slot' as const, ...placeOf(line), ticketType, priceType }]
        : [],
    )
    if (wanted.length > 0) await holdInto(basket, { wanted, instead: wanted.map(placeOf) })
    return basket
  }

  return {
    retype: input => baskets.withBasket(input.basketId, basket => retypeNow(basket, input)),
    hold: (seller, input) => baskets.inTurn(input.basketId, () => holdNow(seller, input)),
    drop: (basketId, places) => baskets.withBasket(basketId, basket => dropNow(basket, places)),

    release: basketId =>
      baskets.inTurn(basketId, async () => {
        const basket = baskets.get(basketId)
        if (!basket) return
        await baskets.makeCertain(basket)
        if (baskets.get(basketId)) await baskets.letGo(basket, 'released')
      }),
  }
}

/** Ensures that no earlier attempt at a refused step can still take effect, before the cashier gets a response. */
async function makeHarmless({ baskets }: HoldingOptions, basket: OpenBasket) {
  if (basket.modRevision > 0) return baskets.makeCertain(basket)
  // There is no basket to fence. Its id is never reused, and any late write is deleted when the lease ends.
  baskets.spend(basket.stored.basketId)
  throw new Refusal('OUTCOME_UNKNOWN', {})
}

type HoldingRequest = Pick<HoldInput, 'isEarly' | 'wanted' | 'instead' | 'asPackage'>

const placeOf = ({ eventId, areaId, slot }: Place) => ({ eventId, areaId, slot })

const isLeaseOver = (error: unknown) => error instanceof ClusterFailure && error.reason === 'lease-not-found'
