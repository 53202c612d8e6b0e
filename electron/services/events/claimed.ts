import { Refusal } from '#shared/contract/refusals'
import type { Compare, Connection, KeyValue } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../../data/keyspace'

/** A comparison that fails if any place in the area is sold, reserved, held or blocked. */
export function nothingClaimed(eventId: string, areaId: string): Compare {
  const { key, rangeEnd } = claimsOf(eventId, areaId)
  return { key, rangeEnd, target: 'create', is: '=', revision: 0 }
}

/** @throws Refusal `STILL_CLAIMED` if any place in the area is currently claimed */
export async function requireNothingClaimed(
  connection: Connection,
  { name, eventId, areaId }: { name: string; eventId: string; areaId: string },
): Promise<void> {
  const { key, rangeEnd } = claimsOf(eventId, areaId)
  const { count } = await connection.range(key, rangeEnd, { limit: 1 })
  if (count > 0) throw new Refusal('STILL_CLAIMED', { name, claimed: count })
}

/** Decodes a claim as a block. Undefined if it is another kind of claim, is unreadable, or keeps a place for a lost sale. */
export function houseBlockIn(kv: KeyValue) {
  const decoded = keyspace.claim.decode(kv.value)
  return decoded.ok && decoded.value.state === 'block' && !decoded.value.lostSale ? decoded.value : undefined
}

/**
 * Reads all claims of an event.
 * @returns a comparison that fails if any claim has been written since
 * @throws Refusal `STILL_CLAIMED` if a place is sold, reserved, held, or kept for a lost sale
 */
export async function requireOnlyBlocks(
  connection: Connection,
  { name, start, eventId }: { name: string; start: string; eventId: string },
): Promise<Compare> {
  const key = keyspace.claim.prefix(eventId)
  let claimed = 0
  let readAt = 0
  for await (const { kvs, revision } of connection.pages(key)) {
    claimed += kvs.filter(kv => !houseBlockIn(kv)).length
    readAt ||= revision
  }
  if (claimed > 0) throw new Refusal('STILL_CLAIMED', { name, start, claimed })
  return { key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: readAt + 1 }
}

/** The number of an event's places that are claimed with this ticket type. Reads all of the event's claims. */
export async function claimedOf(connection: Connection, eventId: string, type: string): Promise<number> {
  let claimed = 0
  for await (const { kvs } of connection.pages(keyspace.claim.prefix(eventId)))
    for (const kv of kvs) {
      const decoded = keyspace.claim.decode(kv.value)
      // An unreadable claim may be of any type.
      if (!decoded.ok || ('ticketType' in decoded.value && decoded.value.ticketType === type)) claimed++
    }
  return claimed
}

function claimsOf(eventId: string, areaId: string) {
  const key = keyspace.claim.prefix(eventId, areaId)
  return { key, rangeEnd: prefixEnd(key) }
}
