import { isComp } from '../users/approvals'
import type { Price, TicketType } from './event'
import { isForOne, isPaidByOne } from './price-terms'

/* Which prices of a ticket type are offered to those who buy without a cashier. A comp never is: it needs a supervisor. */

type PricedTicketType = Pick<TicketType, 'prices'>

/** @param freeToAll names of the price types that are free to everybody eligible, from the settings */
export const pricesForPrograms = ({ prices }: PricedTicketType, freeToAll: readonly string[]): Price[] =>
  prices.filter(({ priceType }) => !isComp({ priceType, prices }, freeToAll))

/** Guests do not get what is free to everybody eligible, because only a cashier can look at the proof. */
export const pricesForGuests = (type: PricedTicketType): Price[] => pricesForPrograms(type, [])

/** A promoter sells nothing free, and no party's or group's price, which needs the counter's checks. */
export const pricesForPromoters = ({ prices }: PricedTicketType): Price[] => prices.filter(isPaidByOne)

/** The reduced price types that every venue starts with. */
const isReduction = ({ priceType }: Price) => priceType === 'child' || priceType === 'concession'

/** What one person pays who shows no proof: the first such price of the ticket type. */
const fullPriceOf = ({ prices }: PricedTicketType): Price | undefined =>
  prices.find(
    price => isForOne(price) && !isReduction(price) && !isComp({ priceType: price.priceType, prices }, []),
  )

/** Whether a price is only for those who are eligible, such as a child or a carer. Any price below the full one is. */
export const needsProof = (price: Price, type: PricedTicketType): boolean =>
  isForOne(price) && (isReduction(price) || price.priceMinor < (fullPriceOf(type)?.priceMinor ?? Infinity))

/**
 * The price "from": the lowest that anybody can have, alone and without a proof, before the fee. A free ticket type
 * beside paid ones is not for everybody, so it is 0 only for a free event.
 */
export function lowestFullMinor(types: readonly PricedTicketType[]): number | undefined {
  const full = types.flatMap(type => fullPriceOf(type)?.priceMinor ?? [])
  const paid = full.filter(minor => minor > 0)
  return paid.length > 0 ? Math.min(...paid) : full[0]
}
