import { isComp } from '../users/yes'
import type { Price, TicketType } from './event'
import { isPaidByOne } from './price-terms'

/* Which prices of a ticket type are offered to those who buy without a cashier. A comp never is: it needs a supervisor. */

type Priced = Pick<TicketType, 'prices'>

/** @param freeToAll names of the price types that are free to everybody eligible, from the settings */
export const pricesForPrograms = ({ prices }: Priced, freeToAll: readonly string[]): Price[] =>
  prices.filter(({ priceType }) => !isComp({ priceType, prices }, freeToAll))

/** Guests do not get what is free to everybody eligible, because only a cashier can look at the proof. */
export const pricesForGuests = (type: Priced): Price[] => pricesForPrograms(type, [])

/** An organiser sells nothing free, and no party's or group's price, which needs the counter's checks. */
export const pricesForOrganisers = ({ prices }: Priced): Price[] => prices.filter(isPaidByOne)
