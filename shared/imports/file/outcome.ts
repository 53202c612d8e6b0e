import { sum } from '../../orders/worth'
import type { Verdicts } from '../contract'
import type { Entry } from '../entries'
import { comesIn, type Fate } from '../fates'
import type { HouseTerms } from '../house-terms'
import { Rejection } from './rejection'
import { performanceOf, placeText } from './tickets/names'
import { dated } from './tickets/performances'
import type { Understood } from './understand'

/* What a file comes to, once the house has said what it can take. */

/** The file with the prices that the house gives its tickets. */
export function asPriced(understood: Understood, verdicts: Verdicts | undefined): Understood {
  const { found } = understood
  if (found.kind !== 'tickets' || !verdicts?.priced.length) return understood
  const priced = new Map(verdicts.priced.map(({ n, prices }) => [n, prices]))
  const entries = found.entries.map((entry, n) => ({
    ...entry,
    tickets: entry.tickets.map((own, at) => ({ ...own, priceMinor: priced.get(n)?.[at] ?? own.priceMinor })),
  }))
  return { ...understood, found: { ...found, entries } }
}

/** The rows that cannot be read, and those that the house refuses, by their lines. */
export function rejectedOf(
  { found, lines, rejected }: Understood,
  { refused }: Verdicts,
  house: HouseTerms,
): Rejection[] {
  const byHouse = refused.flatMap(({ n, reason, ticket, other }) => {
    const entry = found.kind === 'tickets' && found.entries[n]
    if (!entry) return []
    const place = [dated(performanceOf(entry, house), house.timeZone), placeText(entry, ticket, house)]
    const value = reason === 'code-taken' ? entry.tickets[ticket]?.code : place.filter(Boolean).join(', ')
    const own = [entry.order.buyer?.name, entry.order.number].filter(Boolean).join(', ')
    return Object.assign(new Rejection(reason, value), { line: lines[n], buyers: [own, other] })
  })
  return [...rejected, ...byHouse].sort((a, b) => a.line - b.line)
}

const worthOf = ({ tickets, state }: Entry<'tickets'>) =>
  state === 'cancelled' ? 0 : sum(tickets.map(own => own.priceMinor))

/** What the valid tickets or gift cards are worth, by currency. */
export function totalOf({ found }: Understood, { fates }: Verdicts): Record<string, number> | undefined {
  if (found.kind !== 'gift-cards' && found.kind !== 'tickets') return undefined
  const total: Record<string, number> = {}
  // A gift card that the house has with another balance adds nothing.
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

interface Tally {
  tickets: number
  minor: number
}

/** One performance's tickets in the file, and those of them that the house has. */
export interface ProofRow {
  performance: string
  currency: string
  old: Tally
  new: Tally
  /** Of those that the house lacks, the ones whose orders it has changed, as by an exchange or a refund. */
  changedHere: Tally
}

/** @param isHad whether a fate counts for the house. Before an import, those that will be written do. */
export function proofOf(
  { found, rejected }: Understood,
  { fates, here }: Verdicts,
  house: HouseTerms,
  isHad: (fate: Fate) => boolean,
): ProofRow[] {
  const rows = new Map<string, ProofRow>()
  function add({ performance, currency, tickets, minor }: NonNullable<Rejection['sale']>, fate: Fate) {
    const key = `${performance.slice(-16)} ${performance} ${currency}`
    const row = rows.get(key) ?? {
      performance,
      currency,
      old: { tickets: 0, minor: 0 },
      new: { tickets: 0, minor: 0 },
      changedHere: { tickets: 0, minor: 0 },
    }
    rows.set(key, row)
    for (const tally of [row.old, ...(isHad(fate) ? [row.new] : fate === 'kept' ? [row.changedHere] : [])]) {
      tally.tickets += tickets
      tally.minor += minor
    }
  }
  for (const [n, entry] of found.kind === 'tickets' ? found.entries.entries() : []) {
    const performance = dated(performanceOf(entry, house), house.timeZone)
    const sale = {
      performance,
      currency: entry.currency,
      tickets: entry.tickets.length,
      minor: worthOf(entry),
    }
    if (entry.state === 'cancelled') continue
    const had =
      fates[n] === 'kept' || fates[n] === 'came-in' ? here.find(own => own.n === n)?.entry : undefined
    if (had && 'tickets' in had && had.performance !== entry.performance) {
      add(sale, 'kept')
      continue
    }
    // Of a party that was changed here, the house may still have a part.
    const isLeft =
      fates[n] === 'kept' && had && 'tickets' in had && had.state !== 'cancelled' && !had.isExchanged
    const left = isLeft ? had.tickets : []
    const part =
      left.length <= sale.tickets
        ? { tickets: left.length, minor: sum(left.map(own => own.priceMinor)) }
        : { tickets: 0, minor: 0 }
    if (part.tickets > 0) add({ ...sale, ...part }, 'same')
    add(
      { ...sale, tickets: sale.tickets - part.tickets, minor: sale.minor - part.minor },
      fates[n] ?? 'refused',
    )
  }
  for (const { sale } of rejected) if (sale) add(sale, 'refused')
  return [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row)
}

/** The rows, and below them the sum of each currency that has several. */
export function withTotals(rows: readonly ProofRow[], name: string): ProofRow[] {
  const totals = [...new Set(rows.map(own => own.currency))].flatMap(currency => {
    const those = rows.filter(own => own.currency === currency)
    const of = (column: 'old' | 'new' | 'changedHere'): Tally => ({
      tickets: sum(those.map(own => own[column].tickets)),
      minor: sum(those.map(own => own[column].minor)),
    })
    return those.length > 1
      ? { performance: name, currency, old: of('old'), new: of('new'), changedHere: of('changedHere') }
      : []
  })
  return [...rows, ...totals]
}
