import { inFigures, minorIn } from '../cells'
import { type ColumnSamples, isSum, type ColumnMapping, mostAre, plain, samplesOf, wordsIn } from '../column-looks'
import { headingsOf, paymentParts, sumHeadings } from '../fields'

const isDiscount = (cell: string) => isSum(inFigures(cell).replace(/%?( off)?$/i, ''))

/** Without another sum, `Due` before the column of payments is the price, and not what is left of it. */
export function refineDue(table: ColumnSamples, match: ColumnMapping): void {
  const at = table.headings.findIndex(heading => /^(amount|total)?(due|topay)$/.test(plain(heading)))
  const paidAt = match.findIndex(field => field === 'isPaid' || field === 'paidSum')
  const minorOf = (cell = '') => minorIn(cell, 'EUR') ?? 0
  const coversPayments = table.rows.every(({ cells }) => minorOf(cells[at]) >= minorOf(cells[paidAt]))
  if (at >= 0 && at < paidAt && coversPayments && !match.some(field => field === 'price' || field === 'total'))
    match[at] = 'total'
}

/** Beside a gross sum and a discount, the net sum is what the guest has paid, unless it is net of tax or a commission. */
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

/** Beside a commission, a sum may be what the agency pays on. It is not, if a row with a commission has its whole price there. */
export function isNetOfCommission({ headings, rows }: ColumnSamples, match: ColumnMapping, sumAt: number): boolean {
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

/** A discount is read only beside a price that may be the one before it. */
export function matchDiscount(table: ColumnSamples, match: ColumnMapping): void {
  if (!/^(?!.*paid)./.test(plain(table.headings[match.indexOf('price')] ?? ''))) return
  for (const [n, heading] of table.headings.entries())
    if (headingsOf.tickets.discount.test(plain(heading)) && mostAre(samplesOf(table, n), isDiscount))
      match[n] = 'discount'
}

const paidPrice = /^(?=.*\b(paid|sold|actual|final|charged|sale)\b)(?=.*\b(price|charged)\b)/

/** Beside a ticket's face value, a lower price that the guest has paid is the one that counts. A higher one has fees in it. */
export function preferPricePaid(table: ColumnSamples, match: ColumnMapping): void {
  const isPaid = (n: number) => paidPrice.test(wordsIn(table.headings[n] ?? ''))
  const at = match.findIndex((field, n) => field === 'price' && !isPaid(n))
  const isBeside = (n: number) => table.rows.every(({ cells }) => cells[at] || !cells[n])
  const isLower = (n: number) => {
    const pairs = table.rows.map(({ cells }) => [n, at].map(column => minorIn(cells[column] ?? '', 'EUR') ?? NaN))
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

/** Beside a column for all that was paid, those for its parts are not read. */
export function preferWholePayment({ headings }: ColumnSamples, match: ColumnMapping): void {
  const parts = match.flatMap((field, n) =>
    field === 'paidSum' && paymentParts.test(wordsIn(headings[n] ?? '')) ? n : [],
  )
  if (match.some((field, n) => field === 'paidSum' && !parts.includes(n)))
    for (const n of parts) match[n] = ''
}

/** Of several sums, that of the tickets counts. Beside a discount, a tax or a fee it is the total, because a subtotal lacks those. */
export function preferTotal({ headings }: ColumnSamples, match: ColumnMapping): void {
  const sums = match.flatMap((field, n) => (field === 'total' ? n : []))
  const isAdjusted =
    match.includes('fee') || headings.some(heading => /^(discount|rabatt|vat|tax|mwst)/.test(plain(heading)))
  const [best] = [/^(line|row|ticket)/, ...(isAdjusted ? [/^(total|gesamt)/] : [])].flatMap(named =>
    sums.filter(n => named.test(plain(headings[n] ?? ''))),
  )
  for (const n of best === undefined ? [] : sums) if (n !== best) match[n] = ''
}
