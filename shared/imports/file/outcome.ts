import { sum } from '../../orders/worth'
import type { Verdicts } from '../contract'
import type { ImportEntry } from '../entries'
import { comesIn, type ImportOutcome } from '../fates'
import type { VenueTerms } from '../venue-terms'
import { Rejection } from './rejection'
import { performanceOf, placeText } from './tickets/names'
import { dated } from './tickets/performances'
import type { Understood } from './understand'

/* The outcome of an import, once the venue has reported which entries it can accept. */

/** The parsed file, with the ticket prices assigned by the venue. */
export function asPriced(understood: Understood, verdicts: Verdicts | undefined): Understood {
  const { found } = understood
  if (found.kind !== 'tickets' || !verdicts?.priced.length) return understood
  const priced = new Map(verdicts.priced.map(({ n, prices }) => [n, prices]))
  const entries = found.entries.map((entry, n) => ({
    ...entry,
    tickets: entry.tickets.map((ticket, at) => ({
      ...ticket,
      priceMinor: priced.get(n)?.[at] ?? ticket.priceMinor,
    })),
  }))
  return { ...understood, found: { ...found, entries } }
}

/** The rows that are unreadable or that the venue rejects, in line order. */
export function rejectedOf(
  { found, lines, rejected }: Understood,
  { refused }: Verdicts,
  venue: VenueTerms,
): Rejection[] {
  const byVenue = refused.flatMap(({ n, reason, ticket, other }) => {
    const entry = found.kind === 'tickets' && found.entries[n]
    if (!entry) return []
    const place = [dated(performanceOf(entry, venue), venue.timeZone), placeText(entry, ticket, venue)]
    const value = reason === 'code-taken' ? entry.tickets[ticket]?.code : place.filter(Boolean).join(', ')
    const own = [entry.order.buyer?.name, entry.agency?.name, entry.order.number].filter(Boolean).join(', ')
    return Object.assign(new Rejection(reason, value), { line: lines[n], buyers: [own, other] })
  })
  return [...rejected, ...byVenue].sort((a, b) => a.line - b.line)
}

/**
 * The venue's tickets that are missing from the file. Orders with an unreadable row are excluded, since that row may list
 * the tickets.
 */
export function unlistedOf(
  { rejected }: Understood,
  { unlisted }: Pick<Verdicts, 'unlisted'>,
): Verdicts['unlisted'] {
  const owners = new Set(rejected.flatMap(({ sale }) => sale?.owner ?? []))
  return unlisted.filter(
    entry => !('order' in entry && owners.has(entry.order.number ?? entry.order.buyer?.name ?? '')),
  )
}

const worthOf = ({ tickets, state }: ImportEntry<'tickets'>) =>
  state === 'cancelled' ? 0 : sum(tickets.map(ticket => ticket.priceMinor))

/** What the valid tickets or gift cards are worth, by currency. */
export function totalOf({ found }: Understood, { fates }: Verdicts): Record<string, number> | undefined {
  if (found.kind !== 'gift-cards' && found.kind !== 'tickets') return undefined
  const total: Record<string, number> = {}
  // A gift card that already exists with a different balance is left out of the total.
  for (const [n, entry] of found.entries.entries())
    if (found.kind === 'gift-cards' ? comesIn(fates[n] ?? 'new') : fates[n] !== 'refused')
      total[entry.currency] =
        (total[entry.currency] ?? 0) +
        ('balanceMinor' in entry
          ? entry.isCancelled || entry.isLeftOut
            ? 0
            : entry.balanceMinor
          : worthOf(entry))
  return total
}

interface TicketTally {
  tickets: number
  minor: number
}

const tallyOf = (prices: readonly number[]): TicketTally => ({ tickets: prices.length, minor: sum(prices) })

type ComparisonColumn = 'old' | 'new' | 'changedHere'

/** Compares one performance's tickets in the file with those that exist at the venue. */
export interface ImportCheckRow {
  performance: string
  currency: string
  old: TicketTally
  new: TicketTally
  /** The missing tickets that were exchanged or refunded at the venue. */
  changedHere: TicketTally
}

/**
 * @param isHad whether an entry with this outcome counts as present at the venue. In a preview, this includes entries
 * that will be written.
 */
export function proofOf(
  { found, rejected }: Understood,
  { fates, here }: Verdicts,
  venue: VenueTerms,
  isHad: (fate: ImportOutcome) => boolean,
): ImportCheckRow[] {
  const rows = new Map<string, ImportCheckRow>()
  function add(
    { performance, currency }: Pick<ImportCheckRow, 'performance' | 'currency'>,
    column: ComparisonColumn,
    more: TicketTally,
  ) {
    const key = `${performance.slice(-16)} ${performance} ${currency}`
    const row = rows.get(key) ?? {
      performance,
      currency,
      old: tallyOf([]),
      new: tallyOf([]),
      changedHere: tallyOf([]),
    }
    rows.set(key, row)
    row[column].tickets += more.tickets
    row[column].minor += more.minor
  }
  for (const [n, entry] of found.kind === 'tickets' ? found.entries.entries() : []) {
    const performance = dated(performanceOf(entry, venue), venue.timeZone)
    const of = { performance, currency: entry.currency }
    const sale = tallyOf(entry.tickets.map(ticket => ticket.priceMinor))
    const fate = fates[n] ?? 'refused'
    if (entry.state === 'cancelled') continue
    add(of, 'old', sale)
    const known =
      fate === 'kept' || fate === 'came-in' ? here.find(record => record.n === n)?.entry : undefined
    const had = known && 'tickets' in known ? known : undefined
    const isElsewhere = had !== undefined && had.performance !== entry.performance
    if (isHad(fate) && !isElsewhere) add(of, 'new', sale)
    else if (had) {
      // If a party's tickets were changed at the venue, some of them may still be valid.
      const isLeft = !isElsewhere && had.state !== 'cancelled' && !had.isExchanged
      const left = isLeft ? had.tickets.slice(0, sale.tickets) : []
      add(of, 'new', tallyOf(left.map(ticket => ticket.priceMinor)))
      add(of, 'changedHere', tallyOf(had.gone?.slice(0, sale.tickets - left.length) ?? []))
    }
  }
  for (const { sale } of rejected) if (sale) add(sale, 'old', sale)
  return [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row)
}

/** The rows, followed by a total for each currency. */
export function withTotals(rows: readonly ImportCheckRow[], name: string): ImportCheckRow[] {
  const currencies = rows.length > 1 ? [...new Set(rows.map(row => row.currency))] : []
  const totals = currencies.map(currency => {
    const those = rows.filter(row => row.currency === currency)
    const of = (column: ComparisonColumn): TicketTally => ({
      tickets: sum(those.map(row => row[column].tickets)),
      minor: sum(those.map(row => row[column].minor)),
    })
    const performance = currencies.length > 1 ? `${name} (${currency})` : name
    return { performance, currency, old: of('old'), new: of('new'), changedHere: of('changedHere') }
  })
  return [...rows, ...totals]
}
