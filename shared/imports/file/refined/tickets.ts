import { flagIn, minorIn } from '../cells'
import {
  areCounts,
  type ColumnMapping,
  type ColumnSamples,
  isClock,
  isDay,
  isMoney,
  isSalutation,
  isSum,
  plain,
  sampleRows,
  samplesOf,
  wordsIn,
} from '../column-looks'
import { hasTime, isDate, timeIn } from '../dates'
import { orderSumHeadings, sumHeadings, ticketNumberHeadings } from '../fields'
import { isPlainWay, stateIn } from '../tickets/state'
import { headCountIn } from './head-count'
import { isNetOfCommission, preferTotal, refineDiscounted, refineDue } from './ticket-sums'

/** `free` is treated as an amount, not a word. */
const isWord = (cell: string) => !/\d/.test(cell) && minorIn(cell, 'EUR') === undefined

/** `Type` may be a price type or a transaction type, and statuses appear under many headings. */
const isOfStates = (field: string, samples: readonly string[]) =>
  (field === 'priceName' || field === '') &&
  samples.some(cell => /^(sale|sold|paid|verkauf)$/i.test(cell)) &&
  samples.filter(stateIn).length > 0.6 * samples.length

/** `Method` may be the payment method or the delivery method. */
const isOfWays = (heading: string, samples: readonly string[]) =>
  /^(method|how(paid)?|tender(type)?|mop|via)$/.test(heading) &&
  samples.some(cell => isPlainWay(cell) && !/^(online|web)$/i.test(cell))

/** A column of amounts for something other than tickets, such as `Delivery` or `Programmes`. */
const isOfExtras = (heading: string, samples: readonly string[]) =>
  /^(delivery|shipping|versand|(interval )?drinks|programmes?|ice creams?|merch\w*|raffle|extras|parking)$/.test(
    wordsIn(heading),
  ) &&
  samples.every(isSum) &&
  samples.some(isMoney)

/** Lists of tickets have many columns, and the same heading means different things in different systems. */
export function refineTickets(table: ColumnSamples, match: ColumnMapping): void {
  const headings = table.headings.map(plain)
  const isPurchasers = (n: number) => /^(purchaser|buyer|kaufer)/.test(headings[n] ?? '')
  for (const [n, field] of match.entries()) {
    const samples = samplesOf(table, n)
    const isSecond =
      !isPurchasers(n) && match.some((candidate, at) => candidate === field && isPurchasers(at))
    // pretix puts the performance name under `Date`, and part of the address under `State`.
    if (
      field === 'start' &&
      samples.length > 0 &&
      !samples.some(cell => isDate(cell.replace(/[ (]+(mat|eve)\w*\)?$/i, '')))
    )
      match[n] = samples.every(timeIn)
        ? 'time'
        : samples.some(cell => /\d[./-]\d|^\d+$/.test(cell))
          ? field
          : 'event'
    else if (field === 'event' && samples.length > 0 && samples.every(isSalutation)) match[n] = ''
    else if (headings[n] === 'stuck' && areCounts(samples)) match[n] = 'quantity'
    // If there is a line total, the price column holds the price before discount.
    else if (field === 'price' && headings.some(heading => /^(line|row)total/.test(heading))) match[n] = ''
    else if (
      field === 'price' &&
      match.includes('total') &&
      /\b(ex|excl?\w*|net|before)\b/i.test(table.headings[n] ?? '')
    )
      match[n] = ''
    else if (field === 'total' && isNetOfCommission(table, match, n)) match[n] = ''
    else if (field === 'discount') match[n] = ''
    else if (field === 'people' && (!areCounts(samples) || /^\D*[€£$]\D*$/.test(table.headings[n] ?? '')))
      match[n] = ''
    else if (field === 'priceName' && headings[n] === 'concession' && areCounts(samples)) match[n] = 'people'
    else if (
      field === 'isPaid' &&
      samples.some(cell => isSum(cell) && cell.length > 1) &&
      !samples.some(isWord)
    )
      match[n] = 'paidSum'
    else if (field === 'refunded' && samples.some(cell => (/\p{L}/u.test(cell) ? flagIn(cell) : isDay(cell))))
      match[n] = 'isCancelled'
    else if (
      field === 'soldAt' &&
      !samples.some(cell => isDay(cell) || (/\p{L}/u.test(cell) && isDate(cell)))
    )
      match[n] = ''
    else if (headings[n] === 'state' && headings.includes('status')) match[n] = ''
    else if (!field && /^access(ibility|needs|requirements)?$/.test(headings[n] ?? '')) match[n] = 'notes'
    // `No.` may be a row number or a ticket count.
    else if (
      headings[n] === 'no' &&
      !match.includes('quantity') &&
      areCounts(samples) &&
      new Set(samples).size < samples.length
    )
      match[n] = 'quantity'
    else if (isOfStates(field, samples)) match[n] = 'status'
    else if (!field && !match.includes('paidBy') && isOfWays(headings[n] ?? '', samples)) match[n] = 'paidBy'
    else if (!field && /^refunds?$/.test(headings[n] ?? '') && samples.every(isSum) && samples.some(isMoney))
      match[n] = 'refunded'
    else if (!field && isOfExtras(table.headings[n] ?? '', samples)) match[n] = 'fee'
    else if (field === 'order' && match.indexOf(field) < n) match[n] = ''
    else if (isSecond) match[n] = ''
  }
  refineCounts(table, match)
  refineDue(table, match)
  preferTotal(table, match)
  // If the performance date has its own column, a plain `Date` and its `Time` refer to the sale.
  const saleAt = headings.findIndex(
    (heading, n) => match[n] === 'start' && /^(date(time)?|datum)$/.test(heading),
  )
  if (
    saleAt >= 0 &&
    match.some((field, n) => field === 'start' && n !== saleAt && samplesOf(table, n).some(isDate))
  ) {
    match[saleAt] = match.includes('soldAt') ? '' : 'soldAt'
    const hasOwnTime = match.some(
      (field, n) =>
        n !== saleAt + 1 && (field === 'time' || (field === 'start' && samplesOf(table, n).some(hasTime))),
    )
    if (match[saleAt + 1] === 'time' && hasOwnTime) match[saleAt + 1] = ''
  }
  // Without a date, a ticket could end up on the wrong performance, so also detect the column by its content.
  for (const [field, fits] of [
    ['start', isDay],
    ['time', isClock],
  ] as const) {
    const isIt = (heading: string, n: number) =>
      !match[n] &&
      !/^time$|order|sale|sold|book|purchas|creat|updat|cancel|refund|paid|check|end|until|due|expir|deadline|original|birth|valid|bestell|kauf/.test(
        heading,
      ) &&
      samplesOf(table, n).length > 0 &&
      samplesOf(table, n).every(fits)
    if (!match.includes(field) && headings.some(isIt)) match[headings.findIndex(isIt)] = field
  }
  for (const named of [sumHeadings, orderSumHeadings]) {
    const at = headings.findIndex(heading => named.test(heading))
    if (at >= 0 && !match.some(field => field === 'price' || field === 'total' || field === 'paidSum'))
      match[at] = 'total'
  }
  if (!match.includes('price')) refineDiscounted(table, match)
  // An agency gives every customer a voucher that identifies the order. Vouchers used as payment appear in only some
  // rows.
  const voucherAt = headings.findIndex(
    (heading, n) =>
      /^voucher(no|number|ref)?$/.test(heading) &&
      !match[n] &&
      new Set(samplesOf(table, n)).size === Math.min(table.rows.length, sampleRows),
  )
  if (voucherAt >= 0 && !match.includes('order')) match[voucherAt] = 'order'
  const isTicketNumber = (heading: string, n: number) =>
    ticketNumberHeadings.test(heading) &&
    !countsWithinOrders(samplesOf(table, n)) &&
    (heading !== 'id' || samplesOf(table, n).every(cell => cell.length >= 8))
  const number = headings.findIndex(isTicketNumber)
  if (number >= 0 && !match.includes('barcode')) match[number] = 'barcode'
}

/** Detects numbering that restarts in each order, such as `1, 2, 1`. */
const countsWithinOrders = (cells: readonly string[]) =>
  cells.every(cell => /^\d\d?$/.test(cell)) && cells.filter(cell => cell === '1').length > 1

/** The ticket count may be under `Total`. It may also be under `Seats`, if dividing each amount by it gives the same price. */
function refineCounts(table: ColumnSamples, match: ColumnMapping): void {
  if (match.includes('quantity')) return
  const { totalAt } = headCountIn(table)
  const seatsAt = table.headings.findIndex(heading => /^(seats|platze)$/.test(plain(heading)))
  const sumAt = match.findIndex(field => field === 'total' || field === 'paidSum')
  const prices = table.rows
    .slice(0, sampleRows)
    .flatMap(({ cells }) => (minorIn(cells[sumAt] ?? '', 'EUR') ?? 0) / Number(cells[seatsAt]) || [])
  const counts = samplesOf(table, seatsAt)
  if (totalAt >= 0) match[totalAt] = 'quantity'
  else if (areCounts(counts) && new Set(counts).size > 1 && prices.length > 1 && new Set(prices).size === 1) {
    match[seatsAt] = 'quantity'
    if (match.includes('row')) match[match.indexOf('row')] = ''
  }
}
