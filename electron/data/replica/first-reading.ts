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
  const shelved: string[] = []
  for (const [eventId, inventory] of state.inventories)
    if (isShelved(inventory.event?.value) && !staysLoaded(eventId)) {
      inventory.unloaded = true
      shelved.push(eventId)
    } else loaded.push(eventId)

  const instead = new Map<string, SnapshotSelector[]>(readFirst.map(prefix => [prefix, []]))
  for (const kind of shelvedKinds) {
    const prefixesOf = (eventIds: string[]) => eventIds.map(eventId => kind.prefix(eventId))
    instead.set(kind.prefix(), fewestPrefixes(kind.prefix(), prefixesOf(loaded), prefixesOf(shelved)))
  }
  const { users } = settingOf(state, 'shelf') ?? {}
  if (users)
    instead.set(user.prefix(), [
      { prefix: user.prefix(), writtenAfter: users.revision },
      { keys: users.usernames.map(username => user.key(username)) },
    ])
  return keptKinds.flatMap(prefix => instead.get(prefix) ?? prefix)
}

/**
 * The fewest prefixes below `start` that cover all of `wanted` and none of `unwanted`, because a request costs as much as
 * hundreds of keys. No text in either list may begin with another.
 */
export function fewestPrefixes(
  start: string,
  wanted: readonly string[],
  unwanted: readonly string[],
): string[] {
  if (unwanted.length === 0) return [start]
  const nextCharacters = new Set(wanted.map(([...characters]) => characters[[...start].length]))
  return [...nextCharacters].flatMap(character => {
    const longer = start + character
    const below = (texts: readonly string[]) => texts.filter(text => text.startsWith(longer))
    return fewestPrefixes(longer, below(wanted), below(unwanted))
  })
}
