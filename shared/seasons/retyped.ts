import { isSameName } from '../events/house-lists'
import type { TicketLine } from '../orders/order'
import { usualSeatOf } from './card'
import type { Package, PackagePrice } from './package'
import { sharesOf } from './shares'

/** The prices that one season ticket can change to: its package's for its zone. It has none if it lacks some of its dates. */
export function pricesFor(dates: readonly TicketLine[], packages: readonly Package[]): PackagePrice[] {
  const { season, ticketName = '' } = usualSeatOf(dates) ?? {}
  const pack = packages.find(({ packageId }) => packageId === season?.packageId)
  const isWhole = pack && dates.length === (pack.choose ?? pack.eventIds.length)
  return isWhole ? pack.prices.filter(({ zone }) => isSameName(zone, ticketName)) : []
}

/**
 * One season ticket at another price of its package.
 * @param alone gives a date as a single ticket of that price type
 */
export function atPackagePrice(
  dates: readonly TicketLine[],
  { priceType, priceName, priceMinor }: PackagePrice,
  alone: (line: TicketLine) => TicketLine,
): TicketLine[] {
  const singles = dates.map(alone)
  const shares = sharesOf(
    priceMinor,
    singles.map(line => line.priceMinor),
  )
  return singles.map((line, n) => {
    const { season } = dates[n] ?? {}
    const own = {
      priceType,
      priceName,
      dates: dates.length,
      singleMinor: line.priceMinor,
      unusedMinor: undefined,
    }
    return { ...line, priceMinor: shares[n] ?? 0, season: season && { ...season, ...own } }
  })
}
