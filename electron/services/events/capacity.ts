import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Area } from '#shared/events/event'
import { coded } from '#shared/languages/coded'
import { slotState } from '#shared/selling/occupancy'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { claimKey, keyspace, prefixEnd } from '../../data/keyspace'
import { type Replica, stateOf } from '../../data/replica'
import type { Actor, AuditLog } from '../../terminal/audit-log'
import { isToSet, readTypes, rewritten } from './edits'

/** The result of resizing a standing area. Its place numbers end at `capacity`, and some lower numbers are withheld from sale. */
export interface CapacityPlan {
  capacity: number
  /** The numbers to block, and the numbers to unblock. */
  withdraw: number[]
  restore: number[]
}

/** The maximum number of places that one step can withdraw and restore. */
const movedAtOnce = 2_000
const tries = 8

/**
 * Plans how to resize an area to `wanted` places. Numbers are allocated at random, so high numbers are often claimed. The
 * upper bound is lowered as far as possible, and the remaining surplus is withdrawn number by number.
 * @param isClaimed whether a number is claimed; a withdrawn number is not
 * @returns undefined if more than `wanted` places are claimed
 */
export function planCapacity(
  area: { capacity: number; withdrawn: readonly number[] },
  wanted: number,
  isClaimed: (slot: number) => boolean,
): CapacityPlan | undefined {
  const withdrawn = new Set(area.withdrawn)
  let claimed = 0
  let end = 0
  for (let slot = 0; slot < area.capacity; slot++)
    if (!withdrawn.has(slot) && isClaimed(slot)) {
      claimed++
      end = slot + 1
    }
  if (claimed > wanted) return undefined
  const capacity = Math.max(end, wanted)
  // Numbers above the new upper bound need no block. Below the bound, keep or add blocks until they cover the surplus.
  const before = area.withdrawn.filter(slot => slot < capacity).sort((a, b) => a - b)
  const surplus = capacity - wanted
  const kept = before.slice(0, surplus)
  const withdraw: number[] = []
  for (let slot = capacity - 1; slot >= 0 && kept.length + withdraw.length < surplus; slot--)
    if (!withdrawn.has(slot) && !isClaimed(slot)) withdraw.push(slot)
  const stay = new Set(kept)
  return { capacity, withdraw, restore: area.withdrawn.filter(slot => !stay.has(slot)) }
}

/**
 * Resizes a standing area, but never below the number of claimed places. The transaction checks that no claim in the area
 * has been written since the area was read. It also rewrites every ticket type, which forces any hold based on the old
 * size to retry. A concurrent block checks the area's own revision instead.
 * @throws Refusal `NOT_FOUND`, `CAPACITY_CLAIMED`, `LIMIT_EXCEEDED`, `EDITED_MEANWHILE`
 */
export async function setCapacity(
  { connection, replica, auditLog }: { connection: Connection; replica: Replica; auditLog: AuditLog },
  by: Actor,
  { eventId, areaId, capacity: wanted, seenCapacity }: Input<'events', 'setCapacity'>,
): Promise<Area> {
  const key = keyspace.area.key(eventId, areaId)
  for (let attempt = 1; attempt <= tries; attempt++) {
    const types = await readTypes(connection, eventId)
    const seenAt = replica.state.revision
    const kept = replica.state.inventories.get(eventId)?.areas.get(areaId)
    const area = kept?.area?.value
    if (!kept?.area || area?.kind !== 'general-admission')
      throw new Refusal('NOT_FOUND', { what: 'standing area', id: areaId })
    const places = area.capacity - (area.withdrawn ?? []).length
    if (!isToSet(area.name, { now: places, seen: seenCapacity, wanted })) return area
    const isClaimed = (slot: number) => stateOf(kept.claims, slot) !== slotState.free
    // A number whose block was removed manually is no longer withdrawn.
    const withdrawn = (area.withdrawn ?? []).filter(slot => stateOf(kept.claims, slot) === slotState.blocked)
    const plan = planCapacity({ capacity: area.capacity, withdrawn }, wanted, isClaimed)
    if (!plan) {
      const { held, reserved, sold, blocked } = kept.claims.counts
      const claimed = held + reserved + sold + blocked - withdrawn.length
      throw new Refusal('CAPACITY_CLAIMED', { areaName: area.name, claimed })
    }
    const { capacity, withdraw, restore } = plan
    if (withdraw.length + restore.length > movedAtOnce)
      throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.placesInStep(), limit: movedAtOnce })
    const gone = new Set(restore)
    const next: Area = {
      ...area,
      capacity,
      withdrawn: [...withdrawn.filter(slot => !gone.has(slot)), ...withdraw].sort((a, b) => a - b),
    }
    const block = keyspace.claim.encode({
      state: 'block',
      kind: 'withdrawn',
      by: by.username,
      reason: `${area.name} was made smaller`,
    })
    const prefix = keyspace.claim.prefix(eventId, areaId)
    const { succeeded, revision } = await auditLog.administer({
      compare: [
        unchanged(key, kept.area.modRevision),
        ...types.unchanged,
        {
          key: prefix,
          rangeEnd: prefixEnd(prefix),
          target: 'mod',
          is: '<',
          revision: seenAt + 1,
        },
      ],
      success: [
        put(key, keyspace.area.encode(next)),
        ...rewritten(types),
        ...withdraw.map(slot => put(claimKey({ eventId, areaId, slot }), block)),
        ...restore.map(slot => remove(claimKey({ eventId, areaId, slot }))),
      ],
      entry: {
        actor: by.username,
        action: 'capacity-set',
        subject: key,
        detail: { from: area.capacity - withdrawn.length, to: wanted },
      },
    })
    if (succeeded) return next
    await replica.reached(revision)
  }
  throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.performance() })
}
