import { type Event, type Price, salesEndMs, type TicketType } from '../events/event'
import { pricesForGuests, pricesForPrograms } from '../events/outsider-prices'
import { productionOf } from '../events/production-of'
import type { AccessCode, ShopSettings } from './settings'

/* What the online shop sells to one visitor, who may have entered an access code. */

export interface OnlineTerms {
  settings: ShopSettings
  code: AccessCode | undefined
  /** The names of the price types that are free for everyone who is eligible. */
  freeToAll: readonly string[]
}

const codeFor = (event: Event, { code }: OnlineTerms) =>
  code && (code.productionIds.length === 0 || code.productionIds.includes(productionOf(event)))
    ? code
    : undefined

/** The event with its online opening and closing times in place of the counter's. Online sales never close later. */
export function asSoldOnline(event: Event, terms: OnlineTerms): Event {
  const { start, end = start, onlineFrom = event.salesFrom, onlineUntil } = event
  const early = codeFor(event, terms)?.opensAt
  const closesMs = onlineUntil
    ? Date.parse(onlineUntil)
    : Date.parse(end) - terms.settings.closesBeforeMinutes * 60_000
  return {
    ...event,
    salesFrom: onlineFrom && early && Date.parse(early) < Date.parse(onlineFrom) ? early : onlineFrom,
    salesUntil: new Date(Math.min(closesMs, salesEndMs(event))).toISOString(),
  }
}

/** The prices that can be chosen for any seat of this ticket type. A code can also unlock a free price, but never a comp. */
export function onlinePrices(event: Event, type: TicketType, terms: OnlineTerms): Price[] {
  const { notOnline, companionPrice } = terms.settings
  const unlocked = codeFor(event, terms)?.priceTypes ?? []
  const forAll = pricesForGuests(type).filter(
    ({ priceType }) => !notOnline.includes(priceType) && priceType !== companionPrice,
  )
  return pricesForPrograms(type, terms.freeToAll).filter(
    price => forAll.includes(price) || unlocked.includes(price.priceType),
  )
}

export const companionPriceOf = (type: TicketType, { settings, freeToAll }: OnlineTerms): Price | undefined =>
  pricesForPrograms(type, freeToAll).find(({ priceType }) => priceType === settings.companionPrice)
