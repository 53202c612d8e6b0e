import { z } from 'zod'
import { id } from '../base/ids'
import { currency, priceMinor } from '../base/money'
import { instant } from '../events/event'

/** One step can hold up to a hundred places across twenty ticket types. */
export const packageLimits = { dates: 20, listed: 100, prices: 120, people: 10, places: 100 }

/** The price per person for all dates. A zone is identified by its ticket type's name, because the id varies by date. */
export const packagePrice = z.strictObject({
  zone: z.string().trim().min(1).max(80),
  priceType: id,
  priceName: z.string().trim().min(1).max(80),
  priceMinor: priceMinor.min(1),
})
export type PackagePrice = z.infer<typeof packagePrice>

/** The package settings that a manager can edit. */
export const packageTerms = z.strictObject({
  name: z.string().trim().min(1).max(80),
  currency,
  eventIds: z.array(id).min(2).max(packageLimits.listed),
  /** How many of the dates the customer chooses. If absent, the package includes them all. */
  choose: z.number().int().min(2).max(packageLimits.dates).optional(),
  prices: z.array(packagePrice).min(1).max(packageLimits.prices),
  isOnSale: z.boolean(),
  /** Last season's package, whose subscribers can renew into this one. */
  follows: id.optional(),
})
export type PackageTerms = z.infer<typeof packageTerms>

/** Performances that are sold together, as a season ticket. */
export const seasonPackage = z.looseObject({
  ...packageTerms.shape,
  packageId: id,
  prices: z.array(packagePrice.loose()),
  /** The latest renewal deadline for this package. */
  renewsUntil: instant.optional(),
})
export type Package = z.infer<typeof seasonPackage>

/** A package's editable terms, without the fields that the system adds. */
export const termsOfPackage = ({
  name,
  currency,
  eventIds,
  choose,
  prices,
  isOnSale,
  follows,
}: PackageTerms): PackageTerms => ({
  name,
  currency,
  eventIds,
  choose,
  prices: prices.map(({ zone, priceType, priceName, priceMinor }) => ({
    zone,
    priceType,
    priceName,
    priceMinor,
  })),
  isOnSale,
  follows,
})

/** How many dates each subscriber gets. */
export const datesIn = ({ choose, eventIds }: Pick<PackageTerms, 'choose' | 'eventIds'>): number =>
  choose ?? eventIds.length
