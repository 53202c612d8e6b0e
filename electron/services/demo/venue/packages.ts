import type { Package } from '#shared/seasons/package'
import type { BulkEntry } from '../../../cluster/etcd/bulk'
import { keyspace } from '../../../data/keyspace'
import { demoVenue } from './content'

const eventIds = ['kestrel-singers', 'salt-road-1', 'ferry', 'darragh-quintet', 'harbour-sinfonia']

/** The adult price for all five performances in each zone, in euros. Everyone else pays a fifth less. */
const zones = { 'Zone A': 170, 'Zone B': 140, 'Zone C': 110, 'Zone D': 75 }

const pricesAt = (share: number): Package['prices'] =>
  Object.entries(zones).flatMap(([zone, euros]) =>
    demoVenue.priceTypes
      .filter(({ priceType }) => ['adult', 'concession'].includes(priceType))
      .map(({ priceType, name: priceName }) => ({
        zone,
        priceType,
        priceName,
        priceMinor: 100 * Math.round(euros * share * (priceType === 'adult' ? 1 : 0.8)),
      })),
  )

const terms = { currency: demoVenue.venue.currency, eventIds, isOnSale: true }
const packages: Package[] = [
  { ...terms, packageId: 'five', name: 'Five at the Weighhouse', prices: pricesAt(1) },
  { ...terms, packageId: 'three', name: 'Pick Three', choose: 3, prices: pricesAt(0.62) },
]

export const packageEntries: BulkEntry[] = packages.map(pack => ({
  key: keyspace.package.key(pack.packageId),
  value: keyspace.package.encode(pack),
}))
