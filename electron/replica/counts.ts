import type { StoredShown } from '../keyspace'
import type { ReplicaState } from './state'

/** How many slots of each area are taken, and how, as this terminal shows it: its answer to a proof. */
export function takenIn(state: ReplicaState): StoredShown['taken'] {
  const taken: StoredShown['taken'] = {}
  const returning = [...state.returning.values()]
  for (const [eventId, house] of state.houses)
    for (const [areaId, { claims }] of house.areas) {
      const { held, reserved, sold } = claims.counts
      // A proof counts claims, and a place on its way back to its block has none.
      const blocked =
        claims.counts.blocked -
        returning.filter(one => one.eventId === eventId && one.areaId === areaId).length
      if (held + reserved + sold + blocked === 0) continue
      taken[eventId] ??= {}
      taken[eventId][areaId] = [held, reserved, sold, blocked]
    }
  return taken
}
