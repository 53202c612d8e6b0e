import type { z } from 'zod'
import { sendUntilAnswered } from '../../../cluster/etcd/bulk'
import type { Connection } from '../../../cluster/etcd/model'
import { put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { SettingAggregate } from '../../../data/keyspace/config'
import { priceTypes } from './events'
import type { PopulateSettings } from './settings'
import type { PopulatedVenue } from './venues'

const { config } = keyspace

/** Updates one setting, retrying if a concurrent write conflicts. Writes nothing if the value is unchanged. */
async function edit<S extends z.ZodType>(
  connection: Connection,
  setting: SettingAggregate<S>,
  change: (known: z.output<S> | undefined) => z.input<S>,
): Promise<void> {
  for (;;) {
    const kv = await connection.get(setting.key())
    const value = setting.encode(change(kv && setting.edit(kv)))
    if (value === kv?.value) return
    await sendUntilAnswered(connection, {
      compare: [unchanged(setting.key(), kv?.modRevision ?? 0)],
      success: [put(setting.key(), value)],
    })
  }
}

/**
 * Adds the population's event types, locations, ticket types and price types to the cluster's lists, and gives the
 * cluster a venue if it has none. Existing entries stay, and nothing is listed twice.
 */
export async function extendLists(
  connection: Connection,
  settings: PopulateSettings,
  venues: readonly PopulatedVenue[],
): Promise<void> {
  const union = <T>(known: readonly T[], more: readonly T[], idOf: (item: T) => string) => {
    const ids = new Set(known.map(idOf))
    return [...known, ...more.filter(item => !ids.has(idOf(item)))]
  }
  const self = (name: string) => name
  const locations = venues.map(({ location }) => location)
  const ticketTypes = settings.ticketTypes.map(type => ({ type, name: type }))

  await edit(connection, config.eventTypes, known => ({
    names: union(known?.names ?? [], settings.types, self),
  }))
  await edit(connection, config.locations, known => ({
    ...known,
    names: union(known?.names ?? [], locations, self),
  }))
  await edit(connection, config.ticketTypes, known => ({
    types: union(known?.types ?? [], ticketTypes, ({ type }) => type),
  }))
  await edit(connection, config.priceTypes, known => ({
    types: union(
      known?.types ?? [],
      priceTypes.map(({ priceType, name }) => ({ priceType, name })),
      ({ priceType }) => priceType,
    ),
  }))
  const [first] = venues
  if (first) await edit(connection, config.venue, known => known ?? { venueId: first.venue.venueId })
}
