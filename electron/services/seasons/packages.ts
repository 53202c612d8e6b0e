import { isDeepStrictEqual } from 'node:util'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { isPaidByOne } from '#shared/events/price-terms'
import { coded } from '#shared/languages/coded'
import { sum } from '#shared/orders/worth'
import { datesIn, type PackageTerms, packageLimits, termsOfPackage } from '#shared/seasons/package'
import { keyspace } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import { settingOf } from '../../data/replica'
import { editRecord } from '../../terminal/edit-record'
import { nightOf, singlePrice, typeNamed } from './nights'
import { packageOf, packagesIn, type SeasonDependencies } from './parts'
import { ownersOf, subscribersOf } from './subscribers'

/** The venue's packages. */
export function createPackages(
  parts: SeasonDependencies,
): Service<'seasons', 'list' | 'zones' | 'set' | 'remove' | 'subscribers'> {
  const { replica } = parts
  const recordOf = (packageId: string) => ({ kind: keyspace.package, key: keyspace.package.key(packageId) })
  const onWritten = (revision: number) => replica.reached(revision)
  return {
    list: async () => ({
      packages: packagesIn(replica.state).sort((one, other) => one.name.localeCompare(other.name)),
      priceTypes: settingOf(replica.state, 'priceTypes')?.types.map(type => type.priceType) ?? [],
    }),
    zones: async ({ eventIds }) => ({
      prices: commonPrices(replica.state, eventIds),
      odd: oddDates(replica.state, eventIds),
    }),
    subscribers: ({ packageId }) => subscribersOf(parts, packageOf(replica.state, packageId)),

    async set(by, { operationId, packageId, seen, wanted }) {
      requireSound(replica.state, packageId, wanted)
      const { name } = wanted
      await editRecord(parts, { ...recordOf(packageId), by, what: name, operationId }, stored => {
        if (!isDeepStrictEqual(stored && termsOfPackage(stored), seen && termsOfPackage(seen)))
          throw new Refusal('EDITED_MEANWHILE', { what: name })
        const value = { ...stored, ...termsOfPackage(wanted), packageId }
        return { value, action: 'package-set', detail: { name, dates: datesIn(wanted) }, onWritten }
      })
    },

    async remove(by, { packageId }) {
      await editRecord(parts, { ...recordOf(packageId), by, what: packageId }, async stored => {
        if (!stored) return { value: undefined }
        const isFollowed = packagesIn(replica.state).some(({ follows }) => follows === packageId)
        if (isFollowed || (await ownersOf(parts, stored)).length > 0)
          throw new Refusal('SEASON_REFUSED', { reason: 'in-use' })
        return { value: undefined, action: 'package-removed', detail: { name: stored.name }, onWritten }
      })
    },
  }
}

/** @throws Refusal `NOT_FOUND`, `ONE_CURRENCY`, `SEASON_REFUSED`, `LIMIT_EXCEEDED` */
function requireSound(state: ReplicaState, packageId: string, terms: PackageTerms): void {
  const { eventIds, choose = 0, currency, follows } = terms
  if (eventIds.some(eventId => nightOf(state, eventId).event.currency !== currency))
    throw new Refusal('ONE_CURRENCY', {})
  if (new Set(eventIds).size < eventIds.length || choose >= eventIds.length)
    throw new Refusal('SEASON_REFUSED', { reason: 'dates' })
  if (datesIn(terms) > packageLimits.dates)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.oneStep(), limit: packageLimits.dates })
  if (follows === packageId) throw new Refusal('SEASON_REFUSED', { reason: 'no-renewal' })
  if (follows) packageOf(state, follows)
}

/** The zones that all the dates share, each with the single-person price types that any date sells in that zone. */
function commonPrices(state: ReplicaState, eventIds: readonly string[]) {
  const nights = eventIds.map(eventId => nightOf(state, eventId))
  return (nights[0]?.types ?? []).flatMap(({ name: zone }) => {
    const types = nights.flatMap(night => typeNamed(night, zone) ?? [])
    if (types.length < nights.length) return []
    const kinds = new Map(
      types.flatMap(({ prices }) =>
        prices.filter(isPaidByOne).map(price => [price.priceType, price.name] as const),
      ),
    )
    return [...kinds].map(([priceType, priceName]) => {
      const singlesMinor = sum(types.map(type => singlePrice(type, priceType)?.priceMinor ?? 0))
      return { zone, priceType, priceName, singlesMinor }
    })
  })
}

/** The dates that lack the zone shared by most of the others. */
function oddDates(state: ReplicaState, eventIds: readonly string[]): string[] {
  const nights = eventIds.map(eventId => nightOf(state, eventId))
  const lacking = nights.flatMap(({ types }) =>
    types.map(({ name }) => nights.filter(night => !typeNamed(night, name))),
  )
  return (lacking.sort((a, b) => a.length - b.length)[0] ?? []).map(({ event }) => event.eventId)
}
