import type { UsedEntry } from '#shared/events/lists-contract'
import { keyOfEntry, type ListEntry, type VenueListName } from '#shared/events/venue-lists'
import { newIdFor } from '#shared/halls/ids'
import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { placeIn, type ReplicaState, settingOf } from '../../../data/replica'
import { firstNames } from '../../settings'
import { type KnownEvent, knownEvents, openEvents } from '../known-events'

/** The stored value of any list. Event types and locations are plain names; the other lists hold types with an id. */
interface StoredVenueList {
  names?: string[]
  /** The locations that have an address. */
  places?: ListEntry[] | undefined
  types?: ListEntry[]
}

/** The setting that stores a list. Its schema validates every value that is read or written. */
export const listSetting = (list: VenueListName) =>
  keyspace.config[list] as {
    key(): string
    edit(kv: KeyValue): StoredVenueList
    encode(value: unknown): string
  }

/** Returns `stored` with its entries replaced by these. */
export function withEntries(
  list: VenueListName,
  stored: StoredVenueList | undefined,
  entries: ListEntry[],
): StoredVenueList {
  if (list === 'priceTypes') return { ...stored, types: entries }
  if (list === 'ticketTypes')
    return { ...stored, types: entries.map(one => ({ type: newIdFor(one.name), ...one })) }
  const places = entries.filter(({ where }) => where)
  return { ...stored, names: entries.map(({ name }) => name), places: places.length > 0 ? places : undefined }
}

const usedBy: Record<VenueListName, (known: KnownEvent) => ListEntry[]> = {
  priceTypes: ({ types }) => types.flatMap(({ prices }) => prices.map(({ priceMinor: _, ...kind }) => kind)),
  ticketTypes: ({ types }) => types.map(({ name }) => ({ name })),
  eventTypes: ({ event }) => [{ name: event.type }],
  locations: ({ event }) => [{ name: event.location }],
}

/** The first entry for each key. */
export function distinct(entries: readonly ListEntry[]): ListEntry[] {
  const byKey = new Map<string, ListEntry>()
  for (const entry of entries) if (!byKey.has(keyOfEntry(entry))) byKey.set(keyOfEntry(entry), entry)
  return [...byKey.values()]
}

/**
 * A list's stored entries, followed by any other entries that current or future events use. A list that was never stored
 * defaults to the entries used by any event. A venue without price types gets the usual three.
 */
export function entriesOf(
  state: ReplicaState,
  list: VenueListName,
  nowMs: number,
  stored: StoredVenueList | undefined = settingOf(state, list),
): ListEntry[] {
  const named = (name: string) => stored?.places?.find(place => place.name === name) ?? { name }
  const listed = stored?.types ?? stored?.names?.map(named) ?? []
  const usual = list === 'priceTypes' && listed.length === 0 ? usualPriceTypes(state) : []
  const used = (stored ? openEvents(state, nowMs) : knownEvents(state)).flatMap(usedBy[list])
  return distinct([...listed, ...usual, ...distinct(used).sort((a, b) => a.name.localeCompare(b.name))])
}

const usualPriceTypes = (state: ReplicaState): ListEntry[] =>
  (['adult', 'child', 'concession'] as const).map(priceType => ({
    priceType,
    name: firstNames(state).priceTypes[priceType],
  }))

/** The number of current or future events that use each entry in a list, indexed by the entry's key. */
export function usesOf(state: ReplicaState, list: VenueListName, nowMs: number): Map<string, number> {
  const uses = new Map<string, number>()
  for (const known of openEvents(state, nowMs))
    for (const key of new Set(usedBy[list](known).map(keyOfEntry))) uses.set(key, (uses.get(key) ?? 0) + 1)
  return uses
}

/** All the venue's lists. */
export function venueLists(state: ReplicaState, nowMs: number): Record<VenueListName, UsedEntry[]> {
  const of = (list: VenueListName) => {
    const uses = usesOf(state, list, nowMs)
    return entriesOf(state, list, nowMs).map(entry => ({
      ...entry,
      events: uses.get(keyOfEntry(entry)) ?? 0,
    }))
  }
  const events = openEvents(state, nowMs).map(({ event }) => event)
  const addressOf = (location: string) =>
    placeIn(state, events.find(event => event.location === location) ?? { location }).addressLine
  return {
    priceTypes: of('priceTypes'),
    ticketTypes: of('ticketTypes'),
    eventTypes: of('eventTypes'),
    locations: of('locations').map(entry => ({ ...entry, address: addressOf(entry.name) })),
  }
}
