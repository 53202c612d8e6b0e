import type { NewTicketType } from '#shared/events/new-event'
import { put } from '../../../cluster/etcd/txn'
import { entriesOf, knownEvents, listSetting, withEntries } from '../../events'
import type { ExistingRecord, ImportWrite, ListImportDependencies } from './shelf'

const setting = listSetting('priceTypes')

const idsOf = (types: readonly Pick<NewTicketType, 'prices'>[]) =>
  types.flatMap(({ prices }) => prices.map(price => price.priceType))

/**
 * Tracks the price types that an imported programme adds to the venue's list. Each is removed with the last imported
 * performance that uses it.
 */
export function openAddedPriceTypes(
  { connection, replica, clock }: ListImportDependencies,
  events: readonly ExistingRecord[],
) {
  const added = new Set(events.flatMap(({ value }) => value.brought?.priceTypes ?? []))
  const ofVenue = entriesOf(replica.state, 'priceTypes', clock.now())
    .map(entry => entry.priceType)
    .filter(priceType => !added.has(priceType ?? ''))
  /** The dropped price types, keyed by the performance that is losing its prices. */
  const givenUp = new Map<string, readonly string[]>()

  return {
    among(types: readonly NewTicketType[]): string[] | undefined {
      const own = [...new Set(idsOf(types))].filter(priceType => !ofVenue.includes(priceType))
      return own.length > 0 ? own : undefined
    },
    giveUp: (eventId: string, priceTypes: readonly string[] = []): void =>
      void givenUp.set(eventId, priceTypes),
    async removed(): Promise<ImportWrite[]> {
      const used = knownEvents(replica.state).flatMap(known =>
        givenUp.has(known.event.eventId) ? [] : idsOf(known.types),
      )
      const unused = [...givenUp.values()].flat().filter(priceType => !used.includes(priceType))
      const kv = unused.length > 0 && (await connection.get(setting.key()))
      if (!kv) return []
      const stored = setting.edit(kv)
      const left = stored.types?.filter(type => !unused.includes(type.priceType ?? '')) ?? []
      return [
        {
          held: { ...kv, value: {} },
          ops: [put(kv.key, setting.encode(withEntries('priceTypes', stored, left)))],
        },
      ]
    },
  }
}
