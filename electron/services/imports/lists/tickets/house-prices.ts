import type { Entry } from '#shared/imports/entries'
import { ticketsMinor } from '#shared/orders/order'
import { sum } from '#shared/orders/worth'
import { type ReplicaState, typesSelling } from '../../../../replica'
import { termsOf } from '../../house/terms'
import { listedPriceType } from '../price-types'
import type { Match } from './matching'

/** A row's tickets share its sum as an earlier file had them, or else by the house's prices, if either adds up to it. */
export function withSumShared(
  state: ReplicaState,
  entry: Entry<'tickets'>,
  eventId: string,
  matches: readonly (Match | undefined)[],
): Entry<'tickets'> {
  if (entry.isUnpriced)
    return {
      ...entry,
      tickets: entry.tickets.map((own, n) => ({ ...own, priceMinor: matches[n]?.old.priceMinor ?? 0 })),
    }
  if (!entry.isSumShared) return entry
  // A ticket without an area gets a seat of the first section that has one free.
  const [firstSection = ''] = [...(state.houses.get(eventId)?.areas ?? [])].flatMap(([areaId, { area }]) =>
    area?.value.kind === 'seated' ? areaId : [],
  )
  const ofHouse = entry.tickets.map(
    ({ areaId = firstSection, slot = 0, priceName = entry.priceName ?? '' }) => {
      const { priceType } = listedPriceType(state, priceName) ?? termsOf(state, {})
      return typesSelling(state, { eventId, areaId, slot })
        .flatMap(({ prices }) => prices)
        .find(own => own.priceType === priceType)?.priceMinor
    },
  )
  const prices = [matches.map(own => own?.old.priceMinor), ofHouse].find(
    all => sum(all.map(own => own ?? Number.NaN)) === ticketsMinor(entry.tickets),
  )
  return {
    ...entry,
    tickets: entry.tickets.map((own, n) => ({ ...own, priceMinor: prices?.[n] ?? own.priceMinor })),
  }
}
