import { isSameName, type ListEntry } from '#shared/events/venue-lists'
import { sendUntilAnswered } from '../../../cluster/etcd/bulk'
import type { Connection } from '../../../cluster/etcd/model'
import { absent, put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { StoredImport } from '../../../data/keyspace/imports'
import { createReplica, type ReplicaState, venueCurrency, venueOf } from '../../../data/replica'
import { systemClock } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'
import { entriesOf, listSetting, withEntries } from '../../events'
import { firstNames } from '../../settings'
import type { Locale } from '../file/shapes'
import type { ImportedShop } from '../file/shop'

export type VenueImportTerms = StoredImport['terms']

/** Reads the venue's current state, as a till would see it. */
export async function readVenueState(connection: Connection, log: Log): Promise<ReplicaState> {
  // Fail early: a replica would wait for ever for an unreachable cluster.
  await connection.get('venue:')
  const replica = createReplica({ connection, log, now: systemClock.now })
  await replica.ready.finally(() => replica.close())
  return replica.state
}

const known = new WeakMap<ReplicaState, { revision: number; priceTypes: ListEntry[] }>()

/** Cached, because finding the single-person price types scans all events and an import needs them for every ticket. */
export function singlePriceTypes(state: ReplicaState): readonly ListEntry[] {
  const last = known.get(state)
  if (last?.revision === state.revision) return last.priceTypes
  const priceTypes = entriesOf(state, 'priceTypes', Date.now()).filter(({ party }) => !party)
  known.set(state, { revision: state.revision, priceTypes })
  return priceTypes
}

/** The venue's time zone, currency and first price type, unless overridden by flags. */
export function termsOf(state: ReplicaState, given: Partial<Locale>): VenueImportTerms {
  const venue = venueOf(state)
  const usual = singlePriceTypes(state).find(({ fromCount }) => !fromCount)
  return {
    venueId: venue?.venueId ?? 'house',
    timeZone: given.timeZone ?? venue?.timeZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone,
    currency: given.currency ?? venueCurrency(state),
    ...(given.dates && { dates: given.dates }),
    priceType: usual?.priceType ?? 'adult',
    priceName: usual?.name ?? firstNames(state).priceTypes.adult,
  }
}

/**
 * Creates a venue if there is none, and adds the file's static lists to the venue's lists. Undoing the import reverts
 * neither change.
 */
export async function prepareVenue(
  connection: Connection,
  state: ReplicaState,
  terms: VenueImportTerms,
  lists: ImportedShop['lists'],
) {
  const { venueId, timeZone } = terms
  const key = keyspace.venue.key(venueId)
  const venue = keyspace.venue.encode({ venueId, name: 'TickETCD', city: '', capacity: 0, timeZone })
  await sendUntilAnswered(connection, { compare: [absent(key)], success: [put(key, venue)] })
  for (const list of Object.keys(lists) as (keyof typeof lists)[]) {
    const setting = listSetting(list)
    for (;;) {
      const kv = await connection.get(setting.key())
      const stored = kv && setting.edit(kv)
      const entries = entriesOf(state, list, Date.now(), stored)
      const more = [...new Set(lists[list])].filter(name => !entries.some(one => isSameName(one.name, name)))
      if (more.length === 0) break
      const value = setting.encode(withEntries(list, stored, [...entries, ...more.map(name => ({ name }))]))
      const compare = [unchanged(setting.key(), kv?.modRevision ?? 0)]
      await sendUntilAnswered(connection, { compare, success: [put(setting.key(), value)] })
    }
  }
}
