import { readKeys } from '../../../cluster/etcd/read-keys'
import { claimKey, keyspace, type RestoreEpoch } from '../../../data/keyspace'
import { placeAt, rivalsOf } from '../../../data/replica'
import type { Uses } from '../../../terminal/uses'
import type { JournalledChange } from '../changes/change'

const { claim, area, audit } = keyspace

/**
 * Whether the places that a change claims can still be claimed. A journal holds only what a transaction wrote. A sale
 * also depends on its event, which might now be missing, cancelled or moved.
 * @param revision the revision of the last replayed change
 */
export async function hasPlaces(
  { connection, replica }: Uses<'connection' | 'replica'>,
  { writes }: JournalledChange,
  restoreEpoch: RestoreEpoch,
  revision: number,
): Promise<boolean> {
  const written = new Set(writes.map(({ key }) => key))
  const places = writes.flatMap(({ key, value, was }) => {
    const [eventId = '', areaId = '', slot] = (value && !was && claim.parts(key)) || []
    return slot && !written.has(area.key(eventId, areaId)) ? [{ eventId, areaId, slot: Number(slot) }] : []
  })
  // Import batches have either no audit record or several, and may arrive before their events.
  if (places.length === 0 || writes.filter(({ key }) => audit.parts(key)).length !== 1) return true
  const inventoryOf = (eventId: string) => replica.state.inventories.get(eventId)
  const haveAreas = () => places.every(({ eventId, areaId }) => inventoryOf(eventId)?.areas.get(areaId)?.area)
  if (restoreEpoch.outcome || !haveAreas()) await replica.reached(revision)
  // No event can have been changed before the first round ends.
  if (!restoreEpoch.outcome) return haveAreas()
  const onSale = places.flatMap(place => {
    const inventory = inventoryOf(place.eventId)
    const found =
      inventory && inventory.event?.value.status !== 'cancelled' && placeAt(replica.state, inventory, place)
    return found ? { ...found, ...place } : []
  })
  const rivals = onSale
    .flatMap(place => rivalsOf(replica.state, place))
    .map(claimKey)
    .filter(key => !written.has(key))
  return onSale.length === places.length && (await readKeys(connection, rivals)).size === 0
}
