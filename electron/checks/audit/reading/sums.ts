import type { PostingFigures } from '#shared/drawers/posting'
import type { ShiftReportSection } from '#shared/drawers/report'
import { isElsewhere } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import type { AuditTotals } from './drawer-facts'

/* Figures as a list of named amounts, so that two sets of figures can be compared by subtraction. */

export type NamedAmounts = Iterable<[name: string, amount: number]>

export const sumOf = (rows: readonly { amountMinor: number }[]): number =>
  rows.reduce((sum, { amountMinor }) => sum + amountMinor, 0)

export const turnoverOf = ({ tickets, goods, feesMinor, addedTaxes = [] }: PostingFigures): number =>
  sumOf(tickets) + sumOf(goods) + feesMinor + sumOf(addedTaxes)

/** Adds the amounts, multiplied by `sign`, to the totals for `id`. Totals that reach zero are dropped to save memory. */
export function addTo<Id>(
  all: Map<Id, AuditTotals | null>,
  id: Id,
  sign: 1 | -1,
  amounts: NamedAmounts,
): void {
  if (all.get(id) === null) return
  const sums = all.get(id) ?? {}
  for (const [name, amount] of amounts) if (amount !== 0) sums[name] = (sums[name] ?? 0) + sign * amount
  all.set(id, Object.values(sums).some(amount => amount !== 0) ? sums : {})
}

/** The non-zero totals, as text. */
export const restOf = (sums: AuditTotals | null | undefined): string =>
  Object.entries(sums ?? {})
    .flatMap(([name, amount]) => (amount === 0 ? [] : `${name}: ${amount}`))
    .join('; ')

export function* tallyOf(
  name: string,
  { count, amountMinor }: { count: number; amountMinor: number },
): NamedAmounts {
  yield [`${name} count`, count]
  yield [name, amountMinor]
}

/** Every figure of a posting, or of a report's section. */
export function* amountsIn(figures: PostingFigures & { currency: string }): NamedAmounts {
  const { currency } = figures
  for (const row of figures.money) yield* tallyOf(`${currency} ${row.method} ${row.way}`, row)
  for (const row of figures.inDrawer ?? [])
    yield* tallyOf(`${currency} ${row.method} #${row.reference ?? ''}`, row)
  for (const row of figures.tickets) {
    const marks = `${row.isFree ? ' free' : ''}${row.isAdvance ? ' in advance' : ''}`
    yield* tallyOf(`${currency} tickets ${row.eventId} ${row.priceType} ${row.way}${marks}`, row)
  }
  for (const row of figures.goods) yield* tallyOf(`${currency} ${row.articleId ?? row.kind} ${row.way}`, row)
  for (const { basisPoints, grossMinor, taxMinor } of figures.taxes) {
    yield [`${currency} taxed at ${basisPoints}`, grossMinor]
    yield [`${currency} tax at ${basisPoints}`, taxMinor]
  }
  for (const tax of figures.addedTaxes ?? [])
    for (const figure of ['taxableMinor', 'exemptMinor', 'amountMinor'] as const)
      yield [`${currency} ${tax.account} at ${tax.rate} ${figure}`, tax[figure]]
  for (const name of plainFigures) yield [`${currency} ${name}`, figures[name] ?? 0]
}

const plainFigures = [
  'feesMinor',
  'discountsMinor',
  'roundingMinor',
  'heldMinor',
  'rebookedMinor',
  'stripeMinor',
  'vouchers',
  'reprints',
] as const

/** The amounts in a Z report section. The section's float does not appear in any posting or movement. */
export function* amountsReported(section: ShiftReportSection, floatMinor: number): NamedAmounts {
  const { currency, sellers, movements, expectedMinor = 0 } = section
  yield* amountsIn(section)
  for (const row of sellers) yield* tallyOf(`${currency} sold by ${row.username}`, row)
  for (const row of movements) yield* tallyOf(`${currency} ${row.kind}`, row)
  yield [`${currency} expected`, expectedMinor - floatMinor]
}

/** The amounts that a posting records for an order. */
export function* moneyPosted(posting: PostingFigures): NamedAmounts {
  for (const { method, amountMinor } of posting.money) yield [method, amountMinor]
  yield ['rounding', posting.roundingMinor]
  yield ['turnover', turnoverOf(posting)]
}

/**
 * Like `moneyPosted`, but calculated from the order. A charge that awaits a refund is still held by the venue, but does
 * not pay for anything.
 */
export function* moneyOf({ status, payments: every, refunds: all }: Order): NamedAmounts {
  const payments = every.filter(payment => !isElsewhere(payment))
  // A donated refund stays in the drawer, and counts as turnover even if the order was never sold.
  const donated = all.filter(refund => refund.method === 'donation')
  const refunds = all.filter(refund => !donated.includes(refund))
  const taken = payments.filter(payment => payment.status === 'captured' || payment.status === 'refund-due')
  for (const { method, amountMinor, roundingMinor = 0 } of taken) {
    yield [method, amountMinor + roundingMinor]
    yield ['rounding', roundingMinor]
  }
  for (const { method, amountMinor, roundingMinor = 0 } of refunds.filter(
    refund => refund.status !== 'due',
  )) {
    yield [method, -amountMinor - roundingMinor]
    yield ['rounding', -roundingMinor]
  }
  // A deposit taken by the venue's previous system counts as turnover in this system.
  const used = every.filter(
    payment => payment.status === 'captured' && (payment.isDeposit || !isElsewhere(payment)),
  )
  const wasSold = status === 'sold' || status === 'void'
  yield ['turnover', wasSold ? sumOf(used) - sumOf(refunds) : sumOf(donated)]
}
