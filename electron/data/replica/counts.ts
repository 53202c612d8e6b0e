import type { StoredShown } from '../keyspace'
import type { ReplicaState } from './state'

/** The start time of the latest unloaded event. */
export function unloadedUntil({ inventories }: ReplicaState): string | undefined {
  let latestMs = Number.NEGATIVE_INFINITY
  for (const { unloaded, event } of inventories.values())
    if (unloaded && event) latestMs = Math.max(latestMs, Date.parse(event.value.start))
  return Number.isFinite(latestMs) ? new Date(latestMs).toISOString() : undefined
}

/** This terminal's answer to an integrity check: the slots taken in each area of its loaded events, counted by state. */
export function takenIn(state: ReplicaState): StoredShown['taken'] {
  const taken: StoredShown['taken'] = {}
  const returning = [...state.returning.values()]
  for (const [eventId, inventory] of state.inventories)
    for (const [areaId, { claims }] of inventory.unloaded ? [] : inventory.areas) {
      const { held, reserved, sold } = claims.counts
      // An integrity check counts claims, and a place that is returning to its block has no claim.
      const blocked =
        claims.counts.blocked -
        returning.filter(one => one.eventId === eventId && one.areaId === areaId).length
      if (held + reserved + sold + blocked === 0) continue
      taken[eventId] ??= {}
      taken[eventId][areaId] = [held, reserved, sold, blocked]
    }
  return taken
}
