import { inFigures, minorIn } from '../cells'
import {
  type ColumnMapping,
  type ColumnSamples,
  isSum,
  mostAre,
  plain,
  samplesOf,
  wordsIn,
} from '../column-looks'
import { headingsOf, paymentParts, sumHeadings } from '../fields'

const isDiscount = (cell: string) => isSum(inFigures(cell).replace(/%?( off)?$/i, ''))

/** If there is no other amount, a `Due` column before the payments column is the price, not the outstanding balance. */
export function refineDue(table: ColumnSamples, match: ColumnMapping): void {
  const at = table.headings.findIndex(heading => /^(amount|total)?(due|topay)$/.test(plain(heading)))
  const paidAt = match.findIndex(field => field === 'isPaid' || field === 'paidSum')
  const minorOf = (cell = '') => minorIn(cell, 'EUR') ?? 0
  const coversPayments = table.rows.every(({ cells }) => minorOf(cells[at]) >= minorOf(cells[paidAt]))
  if (
    at >= 0 &&
    at < paidAt &&
    coversPayments &&
    !match.some(field => field === 'price' || field === 'total')
  )
    match[at] = 'total'
}

/** Given a gross amount and a discount, the net amount is what the customer paid, unless it is net of tax or commission. */
export function refineDiscounted(table: ColumnSamples, match: ColumnMapping): void {
  const headings = table.headings.map(plain)
  const sumAt = match.indexOf('total')
  const discountAt = headings.findIndex(heading => headingsOf.tickets.discount.test(heading))
  if (
    discountAt < 0 ||
    !sumHeadings.test(headings[sumAt] ?? '') ||
    !mostAre(samplesOf(table, discountAt), isDiscount)
  )
    return
  const netAt = headings.findIndex(heading => /^net(to|amount|total|value|sales)?$/.test(heading))
  if (netAt < 0 || headings.some(heading => /^(vat|tax|commission|mwst)/.test(heading)))
    match[discountAt] = 'discount'
  else [match[sumAt], match[netAt]] = ['', 'total']
}

/**
 * Whether an amount may be what the agency passes on after commission. This requires a commission column, and is ruled
 * out if any row with commission shows the full price as its amount.
 */
export function isNetOfCommission(
  { headings, rows }: ColumnSamples,
  match: ColumnMapping,
  sumAt: number,
): boolean {
  const [priceAt, commissionAt] = [
    match.indexOf('price'),
    headings.findIndex(heading => /commission|provision/.test(plain(heading))),
  ]
  if (priceAt < 0 || commissionAt < 0 || /^gross/.test(plain(headings[sumAt] ?? ''))) return false
  return !rows.some(({ cells }) => {
    const [price = 0, sum = 0] = [priceAt, sumAt].map(n => minorIn(cells[n] ?? '', 'EUR') ?? 0)
    return /[1-9]/.test(cells[commissionAt] ?? '') && sum > 0 && sum % price === 0
  })
}

/** A discount is only read if the price column may be the price before discount. */
export function matchDiscount(table: ColumnSamples, match: ColumnMapping): void {
  if (!/^(?!.*paid)./.test(plain(table.headings[match.indexOf('price')] ?? ''))) return
  for (const [n, heading] of table.headings.entries())
    if (headingsOf.tickets.discount.test(plain(heading)) && mostAre(samplesOf(table, n), isDiscount))
      match[n] = 'discount'
}

const paidPrice = /^(?=.*\b(paid|sold|actual|final|charged|sale)\b)(?=.*\b(price|charged)\b)/

/** Uses the price paid if it is lower than the face value. If it is higher, it includes fees. */
export function preferPricePaid(table: ColumnSamples, match: ColumnMapping): void {
  const isPaid = (n: number) => paidPrice.test(wordsIn(table.headings[n] ?? ''))
  const at = match.findIndex((field, n) => field === 'price' && !isPaid(n))
  const isBeside = (n: number) => table.rows.every(({ cells }) => cells[at] || !cells[n])
  const isLower = (n: number) => {
    const pairs = table.rows.map(({ cells }) =>
      [n, at].map(column => minorIn(cells[column] ?? '', 'EUR') ?? NaN),
    )
    return (
      pairs.some(([paid = 0, face = 0]) => paid < face) && !pairs.some(([paid = 0, face = 0]) => paid > face)
    )
  }
  const paidAt = match.findIndex((field, n) => /^(price)?$/.test(field) && isPaid(n) && isLower(n))
  for (const [n, field] of match.entries())
    if (at >= 0 && field === 'price' && isPaid(n) && isBeside(n)) match[n] = ''
  if (at < 0 || paidAt < 0) return
  ;[match[at], match[paidAt]] = ['', 'price']
  for (const [n, field] of match.entries()) if (field === 'discount') match[n] = ''
}

/** If one column holds the total paid, the columns for part payments are ignored. */
export function preferWholePayment({ headings }: ColumnSamples, match: ColumnMapping): void {
  const parts = match.flatMap((field, n) =>
    field === 'paidSum' && paymentParts.test(wordsIn(headings[n] ?? '')) ? n : [],
  )
  if (match.some((field, n) => field === 'paidSum' && !parts.includes(n)))
    for (const n of parts) match[n] = ''
}

/** Prefers the ticket amount. If there is a discount, tax or fee, prefers the total, because a subtotal excludes them. */
export function preferTotal({ headings }: ColumnSamples, match: ColumnMapping): void {
  const sums = match.flatMap((field, n) => (field === 'total' ? n : []))
  const isAdjusted =
    match.includes('fee') || headings.some(heading => /^(discount|rabatt|vat|tax|mwst)/.test(plain(heading)))
  const [best] = [/^(line|row|ticket)/, ...(isAdjusted ? [/^(total|gesamt)/] : [])].flatMap(named =>
    sums.filter(n => named.test(plain(headings[n] ?? ''))),
  )
  for (const n of best === undefined ? [] : sums) if (n !== best) match[n] = ''
}
