import { newId } from '#shared/base/ids'
import { keyspace } from '../../../data/keyspace'
import { type Clock, instantOf } from '../../../platform/clock'
import type { Seller } from '../seller'
import type { HoldLeases } from './hold-lease'
import type { OpenBasket } from './open-basket'

/** Creates empty baskets, each with a lease. The first step on a basket writes it to the cluster. */
export function emptyBaskets(options: {
  terminalId: string
  clock: Clock
  leases: HoldLeases
  holdTtlMs: () => number
}): (seller: Seller, basketId: string, orderId: string) => Promise<OpenBasket> {
  const { terminalId, clock, leases, holdTtlMs } = options
  return async (seller, basketId, orderId) => {
    const leaseId = await leases.forNewBasket()
    const ttl = holdTtlMs()
    return {
      key: keyspace.basket.key(terminalId, basketId),
      stored: {
        basketId,
        terminalId,
        orderId,
        seller: seller.username,
        sellerName: seller.name,
        openedAt: instantOf(clock),
        openUntil: new Date(clock.now() + ttl).toISOString(),
        stepId: newId(),
        // Replaced by the first place's currency.
        currency: 'XXX',
        lines: [],
        extensions: 0,
      },
      modRevision: 0,
      leaseId,
      deadline: clock.monotonic() + ttl,
      outcomeUnknown: false,
    }
  }
}
