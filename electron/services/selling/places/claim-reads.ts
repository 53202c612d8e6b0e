import type { Place } from '#shared/orders/order'
import { rangesOf } from '#shared/selling/block'
import type { Connection, KeyValue } from '../../../cluster/model'
import { claimKey, keyspace } from '../../../keyspace'
import type { Block } from '../blocks/block-transactions'

/** The claims on `places` as they are now; undefined where there is none. One read for each run of slots. */
export async function readClaims(
  connection: Connection,
  places: readonly Place[],
): Promise<(KeyValue | undefined)[]> {
  const found = new Map<string, KeyValue>()
  for (const eventId of new Set(places.map(place => place.eventId)))
    for (const { areaId, first, last } of rangesOf(places.filter(place => place.eventId === eventId))) {
      const to = `${claimKey({ eventId, areaId, slot: last })}\0`
      const { kvs } = await connection.range(claimKey({ eventId, areaId, slot: first }), to)
      for (const kv of kvs) found.set(kv.key, kv)
    }
  return places.map(place => found.get(claimKey(place)))
}

/** The claim as a block; undefined if it is another kind of claim, or unreadable. */
export function blockIn(kv: KeyValue): Block | undefined {
  const decoded = keyspace.claim.decode(kv.value)
  return decoded.ok && decoded.value.state === 'block' ? decoded.value : undefined
}

/**
 * Whether a claim is a block that may be lifted directly. Only a resize frees a withdrawn number, and only a decision
 * about a lost sale frees that sale's places.
 */
export function isLiftable(kv: KeyValue): boolean {
  const block = blockIn(kv)
  return block !== undefined && block.kind !== 'withdrawn' && !block.lostSale
}
