import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import { ClusterFailure } from '../../../cluster/etcd/model'
import type { Replica } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import { holdLimits } from '../../settings'
import { readBack } from '../places/conflicts'
import type { Seller } from '../seller'
import type { HoldLeases } from './hold-lease'
import type { OpenBasket, OpenBaskets } from './open-basket'
import type { Relocations } from './relocating'
import { dropTxn } from './transactions'

/** Extends a basket's hold time. */
export interface Extending {
  /**
   * Resets the basket to the full hold time by renewing its lease. A lease with an unanswered request must not be
   * renewed, so in that case the basket and its claims move to a new lease under `newBasketId`.
   */
  extend(seller: Seller, input: { basketId: string; newBasketId: string }): Promise<OpenBasket>
}

/** How many times the basket has been extended, counting this time. @throws Refusal if that exceeds the venue's limit */
export function oneMore(replica: Replica, stored: { extensions?: number | undefined }): number {
  const { maxExtensions } = holdLimits(replica)
  const extensions = (stored.extensions ?? 0) + 1
  if (extensions > maxExtensions) throw new Refusal('HELD_LONG_ENOUGH', { limit: maxExtensions })
  return extensions
}

interface ExtendingOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'clock'> {
  leases: HoldLeases
  baskets: OpenBaskets
  relocations: Relocations
  holdTtlMs: () => number
}

export function createExtending(options: ExtendingOptions): Extending {
  const { connection, replica, terminalId, clock, leases, baskets, relocations, holdTtlMs } = options

  /** @returns undefined if the lease must not be renewed */
  const renewed = async (basket: OpenBasket): Promise<OpenBasket | undefined> => {
    const extensions = oneMore(replica, basket.stored)
    const leftMs = await leases.renew(basket.leaseId).catch(async (error: unknown) => {
      if (!(error instanceof ClusterFailure) || error.reason !== 'lease-not-found') throw error
      throw baskets.adopt(basket, await connection.get(basket.key))
    })
    if (leftMs === undefined) return undefined
    // The venue's hold time may have changed since the lease was granted, but a lease's TTL is fixed.
    const forMs = Math.min(leftMs, holdTtlMs())
    const deadline = clock.monotonic() + forMs
    const { modRevision: basketRevision, leaseId } = basket
    const openUntil = new Date(clock.now() + forMs).toISOString()
    const next = { ...basket.stored, extensions, openUntil, stepId: newId() }
    const txn = dropTxn({ basket: next, basketRevision, dropped: [], leaseId })
    const { result } = await baskets.send(basket, txn)
    if (result.succeeded) baskets.changed(basket, next, result.revision)
    else {
      const refusal = baskets.adopt(basket, readBack(result.results)[0])
      if (basket.stored.stepId !== next.stepId) throw refusal
    }
    baskets.extendTo(basket, Math.max(deadline, basket.deadline))
    return basket
  }

  return {
    async extend(seller, { basketId, newBasketId }) {
      const already = baskets.movedTo(basketId) === newBasketId && baskets.get(newBasketId)
      if (already) return already
      const basket = await baskets.withBasket(basketId, renewed)
      if (basket) return basket
      const moved = await relocations.relocate({ terminalId, basketId }, newBasketId, stored => ({
        how: 'moved' as const,
        by: seller,
        forMs: holdTtlMs(),
        change: { extensions: oneMore(replica, stored), aside: stored.aside },
      }))
      if (!moved) throw new Refusal('BASKET_CHANGED', {})
      return moved
    },
  }
}
