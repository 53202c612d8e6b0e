import type { HistoryStep } from '../history'
import {
  type ChaosKeyspace,
  type ChaosTicketLine,
  type ChaosViolation,
  claimOf,
  isKind,
  isMovedIn,
  linesOf,
} from './world'

/** What a ticket type and a package have in common. Only a package's prices name a zone. */
interface ChaosPriceList {
  state?: string
  isOnSale?: boolean
  prices?: { zone?: string; priceType: string; priceMinor: number }[]
}

/** Checks that a newly claimed place is on sale at that revision, at that revision's price. */
export function priceViolations(
  { revision, changes }: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  const taken = new Set(
    changes.filter(({ key }) => isKind('claim', key) && !before.has(key)).map(({ key }) => key),
  )
  if (taken.size === 0) return []
  const owners = changes.filter(({ key }) => isKind('order', key) || isKind('basket', key))
  return owners.flatMap(({ key }) => {
    const value = after.get(key)?.value
    // A customer who is moved or imported keeps the price that they paid.
    if (!value || value.elsewhere || isMovedIn(before.get(key)?.value, value)) return []
    const lines = linesOf(value).filter(line => taken.has(claimOf(line)))
    return lines
      .filter(line => !hasListedPrice(line, before) || !hasItsShare(line, lines, before))
      .map(line => ({
        rule: 'sold-past-an-edit',
        counts: 'other' as const,
        revision,
        about: `${key}: ${claimOf(line)} for ${line.priceMinor}`,
      }))
  })
}

/** A ticket's single price. A season ticket records it for each date, alongside that date's share. */
const singleMinor = ({ season, priceMinor }: ChaosTicketLine) => season?.singleMinor ?? priceMinor

function hasListedPrice(line: ChaosTicketLine, world: ChaosKeyspace): boolean {
  const type: ChaosPriceList | undefined = world.get(`ticket:${line.eventId}:${line.ticketType}`)?.value
  const price = type?.prices?.find(({ priceType }) => priceType === line.priceType)
  return type?.state === 'on-sale' && price?.priceMinor === singleMinor(line)
}

/** The dates of a season ticket add up to the package's price, and share it in proportion to their single prices. */
function hasItsShare(
  line: ChaosTicketLine,
  lines: readonly ChaosTicketLine[],
  world: ChaosKeyspace,
): boolean {
  const { season } = line
  if (!season) return true
  const listed: ChaosPriceList | undefined = world.get(`package:${season.packageId}`)?.value
  const price = listed?.prices?.find(
    ({ zone, priceType }) => zone === season.zone && priceType === season.priceType,
  )
  const dates = lines.filter(other => other.season?.holderId === season.holderId)
  const totalMinor = dates.reduce((sum, date) => sum + date.priceMinor, 0)
  const singlesMinor = dates.reduce((sum, date) => sum + singleMinor(date), 0)
  const exactMinor = totalMinor * (singlesMinor > 0 ? singleMinor(line) / singlesMinor : 1 / dates.length)
  return (
    listed?.isOnSale === true &&
    price?.priceMinor === totalMinor &&
    Math.abs(line.priceMinor - exactMinor) < 1
  )
}
