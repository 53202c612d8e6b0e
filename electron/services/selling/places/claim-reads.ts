import type { Place } from '#shared/orders/order'
import type { Connection, KeyValue } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { claimKey, keyspace } from '../../../data/keyspace'
import type { BlockClaim } from '../blocks/block-transactions'

/** The claims on `places` as they are now; undefined where there is none. */
export async function readClaims(
  connection: Connection,
  places: readonly Place[],
): Promise<(KeyValue | undefined)[]> {
  const found = await readKeys(connection, places.map(claimKey))
  return places.map(place => found.get(claimKey(place)))
}

/** @returns the liftable blocks on `places`, and the places without one */
export async function readBlocks(
  connection: Connection,
  places: readonly Place[],
): Promise<{ blocks: KeyValue[]; others: Place[] }> {
  const blocks: KeyValue[] = []
  const others: Place[] = []
  const claims = await readClaims(connection, places)
  places.forEach(({ eventId, areaId, slot }, n) => {
    const kv = claims[n]
    if (kv && isLiftable(kv)) blocks.push(kv)
    else others.push({ eventId, areaId, slot })
  })
  return { blocks, others }
}

/** The claim as a block; undefined if it is another kind of claim, or unreadable. */
export function blockIn(kv: KeyValue): BlockClaim | undefined {
  const decoded = keyspace.claim.decode(kv.value)
  return decoded.ok && decoded.value.state === 'block' ? decoded.value : undefined
}

/**
 * Whether a claim is a block that can be lifted directly. A withdrawn number is freed only by a resize, and a lost sale's
 * places are freed only by resolving that sale.
 */
export function isLiftable(kv: KeyValue): boolean {
  const block = blockIn(kv)
  return block !== undefined && block.kind !== 'withdrawn' && !block.lostSale
}
