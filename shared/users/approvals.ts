import { folded } from '../base/folded'
import type { TicketType } from '../events/event'
import type { Order, TicketLine } from '../orders/order'
import { returnedMinor } from '../orders/order-rules'
import type { ApprovalFacts } from '../orders/steps'

/** The placeholder for the supervisor's username when a cashier proceeds alone. No user can have this name. */
export const nobody = ' '

/** Counts the comps that still need approval. A repriced ticket has already been approved. */
export function compsIn(lines: readonly Pick<TicketLine, 'isComp' | 'priceMinor' | 'repriced'>[]): number {
  return lines.filter(({ isComp, priceMinor, repriced }) => isComp && priceMinor === 0 && !repriced).length
}

/** What a step gives away by turning `before` into `after`. Exchanging one free ticket for another does not count. */
export function givenBetween(
  before: Pick<Order, 'lines' | 'refunds'>,
  after: Pick<Order, 'lines' | 'refunds'>,
): ApprovalFacts {
  const freeIn = (lines: Order['lines']) => lines.filter(({ priceMinor }) => priceMinor === 0).length
  const more = (count: typeof freeIn) => count(after.lines) - count(before.lines)
  return {
    comps: Math.max(0, Math.min(more(compsIn), more(freeIn))),
    backMinor: returnedMinor(after) - returnedMinor(before),
  }
}

/**
 * Whether a ticket at this price is a comp, meaning that it is free while other price types are not. Price types that are
 * free to everyone eligible, such as a carer's or a small child's, are not comps.
 * @param freeToAll names of the price types that are free to everyone eligible, from the settings
 */
export function isComp(
  { priceType, prices }: { priceType: string } & Pick<TicketType, 'prices'>,
  freeToAll: readonly string[],
): boolean {
  const price = prices.find(one => one.priceType === priceType)
  if (price?.priceMinor !== 0 || prices.every(({ priceMinor }) => priceMinor === 0)) return false
  const name = folded(price.name)
  return !freeToAll.some(free => folded(free) === name)
}
