import type { Account, Funding, OrderEntry } from './entry'

/** Adds `more` to `funding` in place, or subtracts it. */
export function addFunding(funding: Funding, more: Funding, sign: 1 | -1 = 1): Funding {
  for (const paymentId in more) funding[paymentId] = (funding[paymentId] ?? 0) + sign * (more[paymentId] ?? 0)
  return funding
}

/** The total in these accounts. */
export const balanceMinor = (entries: readonly OrderEntry[], ...accounts: Account[]): number =>
  entries.reduce(
    (sum, { from, to, amountMinor }) =>
      sum + (Number(accounts.includes(to)) - Number(accounts.includes(from))) * amountMinor,
    0,
  )

/** How much of each payment is in the accounts that an order's next step can draw on. */
export class Balances {
  readonly received: Funding = {}
  /** Received and not refunded. A refund counts from the time it becomes due. */
  readonly refundable: Funding = {}
  /**
   * One payment's credit is negative if it was refunded in place of another. The two balance out when the ticket that it
   * paid for is returned.
   */
  readonly credit: Funding = {}
  /** The entry that funded each ticket, by ticket id, and each item, by position, that the order still has. */
  readonly held = new Map<string | number | undefined, OrderEntry>()

  constructor(entries: readonly OrderEntry[]) {
    for (const entry of entries) this.add(entry)
  }

  add(entry: OrderEntry): void {
    const { from, to, funding } = entry
    if (from === 'payer') addFunding(this.received, funding)
    if (isInVenue(from) !== isInVenue(to)) addFunding(this.refundable, funding, isInVenue(to) ? 1 : -1)
    if (from === 'credit' || to === 'credit') addFunding(this.credit, funding, to === 'credit' ? 1 : -1)
    if (to === 'ticket' || to === 'item') this.held.set(entry.ticket ?? entry.item, entry)
    if (from === 'ticket' || from === 'item') this.held.delete(entry.ticket ?? entry.item)
  }

  /** The money that paid for these tickets and items. */
  fundingOf(keys: readonly (string | number)[]): Funding {
    return keys.reduce<Funding>((all, key) => addFunding(all, this.held.get(key)?.funding ?? {}), {})
  }
}

const isInVenue = (account: Account) => account !== 'payer' && account !== 'due' && account !== 'refunded'

/** The most that may be taken from a payment. */
export type Limit = (paymentId: string) => number

/** A limit that is the lowest of these balances. */
export const within =
  (...balances: Funding[]): Limit =>
  paymentId =>
    Math.min(...balances.map(funding => funding[paymentId] ?? 0))

/** Takes an amount from the payments in order, up to the first limit. Any remainder is taken up to the next limit. */
export function allocate(amountMinor: number, paymentIds: readonly string[], ...limits: Limit[]): Funding {
  const funding: Funding = {}
  let leftMinor = amountMinor
  for (const limit of limits)
    for (const paymentId of paymentIds) {
      if (leftMinor <= 0) return funding
      const takenMinor = funding[paymentId] ?? 0
      const moreMinor = Math.min(leftMinor, limit(paymentId) - takenMinor)
      if (moreMinor <= 0) continue
      funding[paymentId] = takenMinor + moreMinor
      leftMinor -= moreMinor
    }
  return funding
}
