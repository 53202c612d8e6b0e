import { isComp } from '../users/approvals'
import type { Price, TicketType } from './event'
import { isForOne, isPaidByOne } from './price-terms'

/* The prices offered to buyers who do not go through a cashier. Comps are never offered, because they need a supervisor. */

type PricedTicketType = Pick<TicketType, 'prices'>

/** @param freeToAll the price types that the settings list as free for everybody who is eligible, by name */
export const pricesForPrograms = ({ prices }: PricedTicketType, freeToAll: readonly string[]): Price[] =>
  prices.filter(({ priceType }) => !isComp({ priceType, prices }, freeToAll))

/** Customers are not offered prices that are free for eligible people, because only a cashier can check eligibility. */
export const pricesForGuests = (type: PricedTicketType): Price[] => pricesForPrograms(type, [])

/** Promoters cannot sell free tickets. They also cannot sell party or group prices, which need the counter's checks. */
export const pricesForPromoters = ({ prices }: PricedTicketType): Price[] => prices.filter(isPaidByOne)

/** The reduced price types that every venue starts with. */
const isReduction = ({ priceType }: Price) => priceType === 'child' || priceType === 'concession'

/** The full price. This is the ticket type's first single-person price that needs no proof of eligibility. */
const fullPriceOf = ({ prices }: PricedTicketType): Price | undefined =>
  prices.find(
    price => isForOne(price) && !isReduction(price) && !isComp({ priceType: price.priceType, prices }, []),
  )

/** Whether a price requires proof of eligibility, as for a child or carer. Every price below the full price requires it. */
export const needsProof = (price: Price, type: PricedTicketType): boolean =>
  isForOne(price) && (isReduction(price) || price.priceMinor < (fullPriceOf(type)?.priceMinor ?? Infinity))

/**
 * The "from" price: the lowest price of a single ticket without proof of eligibility, before fees. A free ticket type
 * that is sold alongside paid ones is not open to everyone, so the result is 0 only for a free event.
 */
export function lowestFullMinor(types: readonly PricedTicketType[]): number | undefined {
  const full = types.flatMap(type => fullPriceOf(type)?.priceMinor ?? [])
  const paid = full.filter(minor => minor > 0)
  return paid.length > 0 ? Math.min(...paid) : full[0]
}
