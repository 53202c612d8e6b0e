import type { Op } from '../../../cluster/etcd/model'
import { absent, nested, put, remove, unchanged } from '../../../cluster/etcd/txn'
import { keyspace, lentKey } from '../../../data/keyspace'
import { placeAt, type ReplicaState } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'

const placesAtOnce = 100

/**
 * Restores the blocks on lent places whose claims are gone. Any terminal can safely do this at any time, because each
 * place has its own compares.
 * @param keys the claim keys; defaults to all the keys that the replica shows as returning
 */
export async function putBackLent(
  { connection, replica }: Uses<'connection' | 'replica'>,
  keys: Iterable<string> = replica.state.returning.keys(),
): Promise<void> {
  const steps = [...keys].flatMap(key => stepFor(replica.state, key))
  while (steps.length > 0) await connection.txn({ compare: [], success: steps.splice(0, placesAtOnce) })
}

/** A place is not blocked again if a move has removed it or its event has been cancelled. */
function stepFor(state: ReplicaState, key: string): Op[] {
  const [place, lent] = [state.returning.get(key), state.lent.get(key)]
  if (!place || !lent) return []
  const { eventId, areaId } = place
  const inventory = state.inventories.get(eventId)
  const isWanted =
    inventory?.event && inventory.event.value.status !== 'cancelled' && placeAt(state, inventory, place)
  const { since: _ofItsKind, ...block } = lent.value
  return [
    nested({
      compare: [
        absent(key),
        unchanged(lentKey(place), lent.modRevision),
        unchanged(keyspace.area.key(eventId, areaId), inventory?.areas.get(areaId)?.area?.modRevision ?? 0),
      ],
      success: [remove(lentKey(place)), ...(isWanted ? [put(key, keyspace.claim.encode(block))] : [])],
    }),
  ]
}
