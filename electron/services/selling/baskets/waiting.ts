import type { StoredBasket } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'

/**
 * The name under which a basket waits to be recalled: it was put aside, or a cashier's till has died with it, and the
 * customer comes to another counter. Undefined while it is in use.
 */
export function waitsAs(
  { replica, terminalId: here }: Uses<'replica' | 'terminalId'>,
  { aside, terminalId, seller, sellerName }: StoredBasket,
): string | undefined {
  if (aside) return aside.customerName
  const { presences, terminals, staff } = replica.state
  const { hostedBy = terminalId, name = terminalId } = terminals.get(terminalId) ?? {}
  // A till that lacks its own presence cannot tell which others run.
  const isDead = presences.has(here) && !presences.has(hostedBy)
  return isDead && staff.has(seller) ? `${name}: ${sellerName}` : undefined
}
