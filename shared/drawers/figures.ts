import { taxKey } from '../orders/extras'
import { sum } from '../orders/worth'
import type { PostingFigures } from './posting'

export const amountOf = (rows: readonly { amountMinor: number }[]): number =>
  sum(rows.map(({ amountMinor }) => amountMinor))

/** Sales minus returns, including tax. */
export const turnoverMinor = ({
  tickets,
  feesMinor,
  goods,
  addedTaxes = [],
}: Pick<PostingFigures, 'tickets' | 'feesMinor' | 'goods' | 'addedTaxes'>) =>
  amountOf(tickets) + feesMinor + amountOf(goods) + amountOf(addedTaxes)

/** Totals the `added` fields of rows with the same name, and sorts the rows by name. */
export function merged<Added extends string, Row extends Record<Added, number>>(
  rows: readonly Row[],
  added: readonly Added[],
  nameOf: (row: Row) => string,
): Row[] {
  const byName = new Map<string, Row>()
  for (const row of rows) {
    const name = nameOf(row)
    const known: Record<Added, number> | undefined = byName.get(name)
    if (known) for (const field of added) known[field] += row[field]
    else byName.set(name, { ...row })
  }
  return [...byName].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, row]) => row)
}

export const tallied = ['count', 'amountMinor'] as const

/** The sum of figures in one currency. Their order does not matter. */
export function totalOf(all: readonly Partial<PostingFigures>[]): PostingFigures {
  const total = (field: `${'fees' | 'discounts' | 'rounding' | 'held'}Minor` | 'vouchers' | 'reprints') =>
    sum(all.map(figures => figures[field] ?? 0))
  const rebookedMinor = sum(all.map(figures => figures.rebookedMinor ?? 0))
  const stripeMinor = sum(all.map(figures => figures.stripeMinor ?? 0))
  const inDrawer = merged(
    all.flatMap(figures => figures.inDrawer ?? []),
    tallied,
    ({ method, reference = '' }) => `${method} ${reference}`,
  ).filter(({ count, amountMinor }) => count !== 0 || amountMinor !== 0)
  const addedTaxes = merged(
    all.flatMap(figures => figures.addedTaxes ?? []),
    ['taxableMinor', 'exemptMinor', 'amountMinor'],
    taxKey,
  )
  return {
    ...(inDrawer.length > 0 && { inDrawer }),
    money: merged(
      all.flatMap(figures => figures.money ?? []),
      tallied,
      ({ method, way }) => `${way} ${method}`,
    ),
    tickets: merged(
      all.flatMap(figures => figures.tickets ?? []),
      tallied,
      row => `${row.eventId} ${row.priceType} ${row.way} ${row.isFree} ${row.isAdvance} ${row.isOfSeason}`,
    ),
    goods: merged(
      all.flatMap(figures => figures.goods ?? []),
      tallied,
      ({ kind, articleId, way, isLeft }) => `${kind} ${articleId} ${way} ${isLeft}`,
    ),
    taxes: merged(
      all.flatMap(figures => figures.taxes ?? []),
      ['grossMinor', 'taxMinor'],
      ({ basisPoints }) => String(basisPoints).padStart(5, '0'),
    ),
    ...(addedTaxes.length > 0 && { addedTaxes }),
    feesMinor: total('feesMinor'),
    discountsMinor: total('discountsMinor'),
    roundingMinor: total('roundingMinor'),
    heldMinor: total('heldMinor'),
    ...(rebookedMinor !== 0 && { rebookedMinor }),
    ...(stripeMinor !== 0 && { stripeMinor }),
    vouchers: total('vouchers'),
    reprints: total('reprints'),
  }
}
