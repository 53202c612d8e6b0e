import type { StoredBasket } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'

/**
 * The name under which a basket waits to be recalled, either because it was parked or because its till crashed and the
 * customer will go to another counter. Undefined while it is in use.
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
