import type { StoredBasket } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'

/**
 * The name under which a basket waits to be recalled, or undefined while the basket is in use. A basket waits if it was
 * parked, or if its till crashed and the customer has to go to another counter.
 */
export function waitsAs(
  { replica, terminalId: here }: Uses<'replica' | 'terminalId'>,
  { aside, terminalId, seller, sellerName }: StoredBasket,
): string | undefined {
  if (aside) return aside.customerName
  const { presences, terminals, staff } = replica.state
  const { hostedBy = terminalId, name = terminalId } = terminals.get(terminalId) ?? {}
  // A till that cannot see its own presence cannot tell which other tills are running.
  const isDead = presences.has(here) && !presences.has(hostedBy)
  return isDead && staff.has(seller) ? `${name}: ${sellerName}` : undefined
}
