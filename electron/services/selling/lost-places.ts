import { keptReason } from '#shared/backups/kept-place'
import type { Connection, KeyValue, Op, Txn } from '../../cluster/etcd/model'
import { absent, flattened, get, nested, packed, put, remove, unchanged } from '../../cluster/etcd/txn'
import { claimKey, claimsOf, keyspace, type StoredLostSale } from '../../data/keyspace'
import { placeAt, type ReplicaState, rivalsOf } from '../../data/replica'

/*
 * The places of a lost sale are withheld from sale until a user resolves the lost sale. Their claims are blocks, which
 * every release understands. The sale's record owns these claims, so any transaction that writes one also compares and
 * writes the record.
 */

/** How many places each part of the transaction tries to claim. 2,000 places need 40 parts. */
const placesInPart = 50

/**
 * Writes the record of a lost sale and blocks its places. A place is skipped if it is unavailable, has a claimed rival or
 * no longer exists.
 * @param record the record as it was read, or undefined if there is none
 * @param given the claims held for an earlier state of the sale; any that are no longer needed are freed
 */
export function keepingTxn(
  state: ReplicaState,
  lost: StoredLostSale,
  record: KeyValue | undefined,
  given: readonly KeyValue[],
): Txn {
  const { terminalId, lostId, number } = lost
  const key = keyspace.lost.key(terminalId, lostId)
  const claim = keyspace.claim.encode({
    state: 'block',
    kind: 'house',
    reason: keptReason([number, lost.customerName].filter(Boolean).join(', ')),
    by: terminalId,
    lostSale: { terminalId, lostId },
  })
  const areas = new Map<string, number>()
  const places = placesOf(lost)
  const free = places.flatMap((placeKey): Op[] => {
    const [eventId = '', areaId = '', slot] = keyspace.claim.parts(placeKey) ?? []
    const inventory = state.inventories.get(eventId)
    const area = inventory?.areas.get(areaId)?.area
    const place = inventory && placeAt(state, inventory, { areaId, slot: Number(slot) })
    if (!area || !place) return []
    areas.set(keyspace.area.key(eventId, areaId), area.modRevision)
    const rivals = rivalsOf(state, { ...place, eventId, areaId }).map(claimKey)
    return [nested({ compare: [placeKey, ...rivals].map(absent), success: [put(placeKey, claim)] })]
  })
  // etcd rejects a transaction that both deletes and puts the same key.
  const freed = given.filter(kv => !places.includes(kv.key))
  const steps = [...freed.map(kv => remove(kv.key)), ...free]
  const parts = Array.from({ length: Math.ceil(steps.length / placesInPart) }, (_, n) =>
    nested({ compare: [], success: steps.slice(n * placesInPart, (n + 1) * placesInPart) }),
  )
  return {
    // If an area is being shrunk concurrently, it must not get a claim beyond its new size.
    compare: [unchanged(key, record?.modRevision ?? 0), ...[...areas].map(area => unchanged(...area))],
    success: [put(key, keyspace.lost.encode({ ...lost, keepsPlaces: true })), ...parts],
  }
}

/** The claims held for a lost sale. The result is valid as long as the sale's record is unchanged. */
export async function keptFor(connection: Connection, lost: StoredLostSale): Promise<KeyValue[]> {
  const places = placesOf(lost)
  if (!lost.keepsPlaces || places.length === 0) return []
  const { results } = await connection.txn(packed({ compare: [], success: places.map(get) }))
  return flattened(results).flatMap(result => {
    const kv = result.op === 'get' ? result.kvs[0] : undefined
    const claim = kv && keyspace.claim.decode(kv.value)
    const isItsOwn =
      claim?.ok && claim.value.state === 'block' && claim.value.lostSale?.lostId === lost.lostId
    return kv && isItsOwn ? [kv] : []
  })
}

/** Writes a resolved lost sale and frees the places that were held for it. */
export async function freeingTxn(
  connection: Connection,
  record: KeyValue,
  lost: StoredLostSale,
): Promise<Txn> {
  const kept = await keptFor(connection, lost)
  const { keepsPlaces: _until, ...decided } = lost
  return {
    compare: [unchanged(record.key, record.modRevision)],
    success: [put(record.key, keyspace.lost.encode(decided)), ...kept.map(({ key }) => remove(key))],
  }
}

/** The keys of the lost order's claims. */
const placesOf = ({ order }: StoredLostSale) => (order ? [...claimsOf(order).keys()] : [])
