import type { Place } from '#shared/orders/order'
import type { Op } from '../../../cluster/etcd/model'
import { absent, get, put, remove, unchanged } from '../../../cluster/etcd/txn'
import { claimKey, claimTextsOf, formatVersions, keyspace, type StoredBasket } from '../../../data/keyspace'
import { type Replica, venueFormatVersion } from '../../../data/replica'
import type { AdministrativeStep } from '../../../terminal/audit-log'

/** A step on a basket without its audit record, which `administer` adds to the same transaction. */
type BasketStep = Omit<AdministrativeStep, 'entry'>

/** A basket as read at the start of the step. */
export interface LocatedBasket {
  key: string
  stored: StoredBasket
  modRevision: number
}

/**
 * Moves a basket by deleting the old key and rewriting every claim on the new basket's lease. Both baskets are compared,
 * so no later request about the old basket succeeds, and the relocation happens only once. On failure, reads the old
 * basket and the new basket.
 */
export function relocationStep(from: LocatedBasket, to: StoredBasket, leaseId: string): BasketStep {
  const key = keyspace.basket.key(to.terminalId, to.basketId)
  const { terminalId, basketId, sellerName } = to
  const claimText = claimTextsOf({ state: 'hold', terminalId, basketId, sellerName })
  return {
    compare: [unchanged(from.key, from.modRevision), absent(key)],
    success: [
      ...to.lines.map(line => put(claimKey(line), claimText(line), { leaseId })),
      put(key, keyspace.basket.encode(to), { leaseId }),
      remove(from.key),
    ],
    failure: [get(from.key), get(key)],
  }
}

/**
 * Releases places from someone else's basket. The basket keeps its lease, and is deleted if it becomes empty. On failure,
 * reads the basket.
 */
export function freeStep(from: LocatedBasket, kept: StoredBasket, freed: readonly Place[]): BasketStep {
  const owner: Op =
    kept.lines.length > 0
      ? put(from.key, keyspace.basket.encode(kept), { ignoreLease: true })
      : remove(from.key)
  return {
    compare: [unchanged(from.key, from.modRevision)],
    success: [...freed.map(place => remove(claimKey(place))), owner],
    failure: [get(from.key)],
  }
}

/** Adds the user's name to the audit record of a relocation or a release, for older tills that cannot look it up. */
export const nameForOlderTills = ({ state }: Replica, { name }: { name: string }) => ({
  byName: venueFormatVersion(state) < formatVersions.trailWithoutNames ? name : undefined,
})
