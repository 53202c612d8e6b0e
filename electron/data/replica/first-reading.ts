import type { SnapshotSelector } from '../../cluster/etcd/watch'
import { allKinds, keyspace } from '../keyspace'
import { shelvedIn, shelvedKinds } from './shelf'
import type { ReplicaState } from './state'
import { settingOf } from './venue-settings'

const { config, event, user } = keyspace

/** A new snapshot reads these first, because they determine what else it needs. */
export const readFirst = [config.shelf.prefix(), event.prefix()]

export const keptKinds = [...new Set(allKinds.filter(({ traits }) => traits.kept).map(kind => kind.prefix()))]

/**
 * Marks the shelved events as unloaded, once a snapshot has read `readFirst`.
 * @param staysLoaded whether to load an event even if it is shelved
 * @returns the parts that the snapshot still has to read
 */
export function readNext(
  state: ReplicaState,
  staysLoaded: (eventId: string) => boolean,
  nowMs: number,
): SnapshotSelector[] {
  const isShelved = shelvedIn(state, nowMs)
  const loaded: string[] = []
  for (const [eventId, inventory] of state.inventories)
    if (isShelved(inventory.event?.value) && !staysLoaded(eventId)) inventory.unloaded = true
    else loaded.push(eventId)

  const instead = new Map<string, SnapshotSelector[]>(readFirst.map(prefix => [prefix, []]))
  if (loaded.length < state.inventories.size)
    for (const kind of shelvedKinds)
      instead.set(
        kind.prefix(),
        loaded.map(eventId => kind.prefix(eventId)),
      )
  const { users } = settingOf(state, 'shelf') ?? {}
  if (users)
    instead.set(user.prefix(), [
      { prefix: user.prefix(), writtenAfter: users.revision },
      { keys: users.usernames.map(username => user.key(username)) },
    ])
  return keptKinds.flatMap(prefix => instead.get(prefix) ?? prefix)
}
