import { isSameName } from '../events/venue-lists'
import type { TicketLine } from '../orders/order'
import { sum } from '../orders/worth'
import { usualSeatOf } from './card'
import type { Package, PackagePrice } from './package'
import { sharesOf } from './shares'

/** A season ticket is priced by the zone it was sold in, until all its dates have moved to another zone. */
export function priceZoneOf(dates: readonly TicketLine[]): string {
  const { season, ticketName = '' } = usualSeatOf(dates) ?? {}
  return dates.every(line => isSameName(line.ticketName, ticketName))
    ? ticketName
    : (season?.zone ?? ticketName)
}

/** The prices that a season ticket can change to: its package's prices for its zone, or none if any date is missing. */
export function pricesFor(dates: readonly TicketLine[], packages: readonly Package[]): PackagePrice[] {
  const { season } = dates[0] ?? {}
  const pack = packages.find(({ packageId }) => packageId === season?.packageId)
  const isWhole = pack && dates.length === (pack.choose ?? pack.eventIds.length)
  return isWhole ? pack.prices.filter(({ zone }) => isSameName(zone, priceZoneOf(dates))) : []
}

/**
 * Reprices a season ticket at one of its package's other prices. Amounts added by exchanges are kept, unless the price is
 * for a different zone.
 * @param alone converts a date to a single ticket of the new price type
 */
export function atPackagePrice(
  dates: readonly TicketLine[],
  { zone, priceType, priceName, priceMinor }: PackagePrice,
  alone: (line: TicketLine) => TicketLine,
): TicketLine[] {
  const singles = dates.map(alone)
  const extras = dates.map(
    ({ season }) => (isSameName(season?.zone ?? zone, zone) && season?.extraMinor) || 0,
  )
  const shares = sharesOf(
    Math.max(0, priceMinor + sum(extras)),
    singles.map(line => line.priceMinor),
  )
  return singles.map((line, n) => {
    const { season } = dates[n] ?? {}
    const own = { zone, priceType, priceName, dates: dates.length, singleMinor: line.priceMinor }
    return {
      ...line,
      priceMinor: shares[n] ?? 0,
      season: season && { ...season, ...own, unusedMinor: undefined, extraMinor: extras[n] || undefined },
    }
  })
}
