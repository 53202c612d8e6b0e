import { sum } from '../../orders/worth'
import {
  areCounts,
  beginsWithTime,
  type Columns,
  isClock,
  isDay,
  isSalutation,
  isSum,
  type Match,
  mostAre,
  periodIn,
  plain,
  replacedBy,
  sampleRows,
  samplesOf,
  wordsIn,
} from './column-looks'
import { hasTime, isDate, isPeriod, timeIn } from './dates'
import {
  type Field,
  headingsOf,
  orderSumHeadings,
  paymentParts,
  showings,
  sumHeadings,
  ticketNumberHeadings,
} from './fields'
import { flagIn, minorIn } from './row'
import { stateIn } from './tickets/state'

/* For each kind of list, the cases in which a heading alone misleads. Each function changes `match`. */

export function refineCustomers(table: Columns, match: Match): void {
  const find = (fits: (heading: string, samples: string[], n: number) => boolean) =>
    table.headings.findIndex(
      (heading, n) => samplesOf(table, n).length > 0 && fits(plain(heading), samplesOf(table, n), n),
    )
  const isName = (cell: string) => /^\p{L}[\p{L}'’.,&-]*( [\p{L}'’.&-]+)+$/u.test(cell)
  const hasName = match.some(own => own === 'name' || own === 'firstName' || own === 'lastName')
  const better: [Field, number][] = [
    ['firstName', find(heading => /^initials?$/.test(heading) && match.includes('lastName'))],
    [
      'houseNumber',
      find(
        (heading, _, n) =>
          /^(no|nr|number|house)$/.test(heading) && [match[n - 1], match[n + 1]].includes('address'),
      ),
    ],
    ['county', find((heading, _, n) => heading === 'state' && match[n - 1] === 'city')],
    [
      'name',
      find(
        (heading, samples, n) =>
          !hasName && /^(contact)?$/.test(heading) && !match[n] && samples.every(isName),
      ),
    ],
    [
      'post',
      find((heading, samples) => heading === 'post' && mostAre(samples, cell => flagIn(cell) !== undefined)),
    ],
    // `Subscribed` may say when.
    ['newsletterAt', find((_, samples, n) => match[n] === 'newsletter' && samples.every(isDay))],
  ]
  for (const [field, at] of better) if (at >= 0 && !match.includes(field)) match[at] = field
  // `Email` and `Phone` may have the answers about them.
  for (const [n, field] of match.entries()) {
    const purpose = field === 'email' ? 'newsletter' : field === 'phone' && 'telephone'
    const samples = samplesOf(table, n)
    if (purpose && samples.some(cell => flagIn(cell) === 'yes') && samples.every(flagIn)) match[n] = purpose
  }
  // A mailing list is for letters, unless it is all that a list with e-mail addresses has.
  const listAt = find(heading => /^(on)?mailinglist$/.test(heading))
  const isByPost = !match.includes('email') || match.some((own, n) => own === 'newsletter' && n !== listAt)
  if (listAt >= 0 && isByPost && match.includes('address') && !match.includes('post')) match[listAt] = 'post'
}

/** Of several columns for one of these fields, the one with the best heading is read. Showings are all read. */
const bestHeadings: [Field<'events'>, RegExp[]][] = [
  ['name', [/title|titel/, /^(?!name$)/]],
  ['time', [showings, /perf|show|curtain/]],
  ['price', [/ticket|adult|full|standard/, /pri[cs]e|preis/, /^(?!cost$)/]],
]

export function refineEvents(table: Columns, match: Match): void {
  const headings = table.headings.map(plain)
  for (const [n, heading] of headings.entries()) {
    const samples = samplesOf(table, n)
    const isShowing =
      showings.test(heading) || (/^schools?$/.test(heading) && showings.test(headings[n + 1] ?? ''))
    if (isShowing && mostAre(samples, beginsWithTime)) match[n] = 'time'
    // `Time 2` may be that of `Date 2`, which is not read.
    if (/^time[2-9]$/.test(heading) && headings.includes(heading.replace('time', 'date'))) match[n] = ''
    // `Matinee` may have a time or a tick, and `Tickets` a price or a number.
    if (match[n] === 'time' && samples.length > 0 && samples.every(cell => /\D/.test(cell) && flagIn(cell)))
      match[n] = ''
    if (heading === 'tickets' && samples.some(cell => /[€£$]/.test(cell))) match[n] = 'price'
  }
  // A programme may count who came.
  for (const n of headCountIn(table).people) match[n] = ''
  for (const [field, ranks] of bestHeadings) {
    const rivals = match.flatMap((own, n) =>
      own === field && !replacedBy(table.headings[n] ?? '') && samplesOf(table, n).length > 0 ? n : [],
    )
    const best = ranks.find(rank => rivals.some(n => rank.test(headings[n] ?? '')))
    if (best === showings) continue
    const winner = rivals.find(n => best?.test(headings[n] ?? '')) ?? rivals[0]
    for (const n of rivals) if (n !== winner) match[n] = ''
  }
}

/** Columns such as `Adults` and `Children` are counts if a further column is their total. @returns those, and that one */
function headCountIn(table: Columns): { people: number[]; totalAt: number } {
  const headings = table.headings.map(plain)
  const people = headings.flatMap((heading, n) => (headingsOf.tickets.people.test(heading) ? n : []))
  const rows = table.rows.slice(0, sampleRows).filter(({ cells }) => people.some(n => cells[n]))
  const addsUp = (at: number) =>
    mostAre(
      rows.map(({ cells }) => `${sum(people.map(n => Number(cells[n] ?? 0))) - Number(cells[at] || NaN)}`),
      difference => difference === '0',
    )
  const totalAt = headings.findIndex((heading, n) => headingsOf.tickets.total.test(heading) && addsUp(n))
  return { people: totalAt < 0 ? [] : people, totalAt }
}

/** Unlike `free`, which is a sum. */
const isWord = (cell: string) => !/\d/.test(cell) && minorIn(cell, 'EUR') === undefined

/** `Type` may be a price or a kind of transaction, and states stand under many headings. */
const isOfStates = (field: string, samples: readonly string[]) =>
  (field === 'priceName' || field === '') &&
  samples.some(cell => /^(sale|sold|paid|verkauf)$/i.test(cell)) &&
  samples.filter(stateIn).length > 0.6 * samples.length

/** Lists of tickets have many columns, and the same heading means different things in different systems. */
export function refineTickets(table: Columns, match: Match): void {
  const headings = table.headings.map(plain)
  const isPurchasers = (n: number) => /^(purchaser|buyer|kaufer)/.test(headings[n] ?? '')
  for (const [n, field] of match.entries()) {
    const samples = samplesOf(table, n)
    const isSecond = !isPurchasers(n) && match.some((own, at) => own === field && isPurchasers(at))
    // pretix has the performance's name under `Date`, and a part of the address under `State`.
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
    // Beside the sum of its own row, a price is that before a discount.
    else if (field === 'price' && headings.some(own => /^(line|row)total/.test(own))) match[n] = ''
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
    else if (field === 'soldAt' && !samples.some(isDay)) match[n] = ''
    else if (headings[n] === 'state' && headings.includes('status')) match[n] = ''
    else if (!field && /^access(ibility|needs|requirements)?$/.test(headings[n] ?? '')) match[n] = 'notes'
    // `No.` may count the rows, or the tickets of each.
    else if (
      headings[n] === 'no' &&
      !match.includes('quantity') &&
      areCounts(samples) &&
      new Set(samples).size < samples.length
    )
      match[n] = 'quantity'
    else if (isOfStates(field, samples)) match[n] = 'status'
    else if (field === 'order' && match.indexOf(field) < n) match[n] = ''
    else if (isSecond) match[n] = ''
  }
  refineCounts(table, match)
  refineDue(table, match)
  // Beside the date of the performance, a plain `Date` and its `Time` are those of the sale.
  const saleAt = headings.findIndex(
    (heading, n) => match[n] === 'start' && /^(date(time)?|datum)$/.test(heading),
  )
  if (
    saleAt >= 0 &&
    match.some((own, n) => own === 'start' && n !== saleAt && samplesOf(table, n).some(isDate))
  ) {
    match[saleAt] = match.includes('soldAt') ? '' : 'soldAt'
    const hasOwnTime = match.some(
      (own, n) =>
        n !== saleAt + 1 && (own === 'time' || (own === 'start' && samplesOf(table, n).some(hasTime))),
    )
    if (match[saleAt + 1] === 'time' && hasOwnTime) match[saleAt + 1] = ''
  }
  // Without its date, a ticket could land on the wrong performance, so the content may tell it.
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
    if (at >= 0 && !match.some(own => own === 'price' || own === 'total' || own === 'paidSum'))
      match[at] = 'total'
  }
  if (!match.includes('price')) refineDiscounted(table, match)
  // An agency gives each guest a voucher. One that pays stands in only some rows.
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

/** Such as `1, 2, 1`. */
const countsWithinOrders = (cells: readonly string[]) =>
  cells.every(cell => /^\d\d?$/.test(cell)) && cells.filter(cell => cell === '1').length > 1

/** The number of a row's tickets may stand under `Total`, or under `Seats` if each sum is so many times one price. */
function refineCounts(table: Columns, match: Match): void {
  if (match.includes('quantity')) return
  const { totalAt } = headCountIn(table)
  const seatsAt = table.headings.findIndex(heading => /^(seats|platze)$/.test(plain(heading)))
  const sumAt = match.findIndex(own => own === 'total' || own === 'paidSum')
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

/** Without another sum, `Due` before the column of payments is the price, and not what is left of it. */
function refineDue(table: Columns, match: Match): void {
  const at = table.headings.findIndex(heading => /^(amount|total)?(due|topay)$/.test(plain(heading)))
  const paidAt = match.findIndex(own => own === 'isPaid' || own === 'paidSum')
  const minorOf = (cell = '') => minorIn(cell, 'EUR') ?? 0
  const coversPayments = table.rows.every(({ cells }) => minorOf(cells[at]) >= minorOf(cells[paidAt]))
  if (at >= 0 && at < paidAt && coversPayments && !match.some(own => own === 'price' || own === 'total'))
    match[at] = 'total'
}

/** Beside a gross sum and a discount, the net sum is what the guest has paid, unless it is net of tax or a commission. */
function refineDiscounted(table: Columns, match: Match): void {
  const headings = table.headings.map(plain)
  const sumAt = match.indexOf('total')
  const discountAt = headings.findIndex(heading => headingsOf.tickets.discount.test(heading))
  if (
    discountAt < 0 ||
    !sumHeadings.test(headings[sumAt] ?? '') ||
    !mostAre(samplesOf(table, discountAt), isSum)
  )
    return
  const netAt = headings.findIndex(heading => /^net(to|amount|total|value|sales)?$/.test(heading))
  if (netAt < 0 || headings.some(heading => /^(vat|tax|commission|mwst)/.test(heading)))
    match[discountAt] = 'discount'
  else [match[sumAt], match[netAt]] = ['', 'total']
}

/** A discount is read only beside a price that may be the one before it. */
export function matchDiscount(table: Columns, match: Match): void {
  if (!/^(?!.*paid)./.test(plain(table.headings[match.indexOf('price')] ?? ''))) return
  for (const [n, heading] of table.headings.entries())
    if (headingsOf.tickets.discount.test(plain(heading)) && mostAre(samplesOf(table, n), isSum))
      match[n] = 'discount'
}

const paidPrice = /^(?=.*\b(paid|sold|actual|final|charged|sale)\b)(?=.*\b(price|charged)\b)/

/** Beside a ticket's face value, a lower price that the guest has paid is the one that counts. */
export function preferPricePaid(table: Columns, match: Match): void {
  const at = match.indexOf('price')
  const isLower = (n: number) => {
    const pairs = table.rows.map(({ cells }) => [n, at].map(own => minorIn(cells[own] ?? '', 'EUR') ?? NaN))
    return (
      pairs.some(([paid = 0, face = 0]) => paid < face) && !pairs.some(([paid = 0, face = 0]) => paid > face)
    )
  }
  const paidAt = table.headings.findIndex(
    (heading, n) =>
      n !== at && /^(price)?$/.test(match[n] ?? '') && paidPrice.test(wordsIn(heading)) && isLower(n),
  )
  if (at < 0 || paidAt < 0 || paidPrice.test(wordsIn(table.headings[at] ?? ''))) return
  ;[match[at], match[paidAt]] = ['', 'price']
  for (const [n, field] of match.entries()) if (field === 'discount') match[n] = ''
}

export function refineGiftCards(table: Columns, match: Match): void {
  const headings = table.headings.map(plain)
  for (const [n, field] of match.entries()) {
    const samples = samplesOf(table, n)
    // `To` may be whom it is for, `No.` may count the rows, and `Sold` may be its value.
    if (headings[n] === 'to' && !samples.some(cell => /\d/.test(cell))) match[n] = ''
    if (/^(no|nr|number)$/.test(headings[n] ?? '') && match.lastIndexOf('code') > n) match[n] = ''
    if (field === 'issuedAt' && !match.includes('value') && mostAre(samples, isSum)) match[n] = 'value'
  }
  // The day of issue is read only where a card's end counts from it.
  const hasPeriods = match.includes('until')
    ? match.some((field, n) => field === 'until' && samplesOf(table, n).some(isPeriod))
    : periodIn(table.titles ?? [])
  for (const [n, field] of match.entries())
    if (field === 'issuedAt' && !(hasPeriods && samplesOf(table, n).some(isDay))) match[n] = ''
}

/** Beside a column for all that was paid, those for its parts are not read. */
export function preferWholePayment({ headings }: Columns, match: Match): void {
  const parts = match.flatMap((field, n) =>
    field === 'paidSum' && paymentParts.test(wordsIn(headings[n] ?? '')) ? n : [],
  )
  if (match.some((field, n) => field === 'paidSum' && !parts.includes(n)))
    for (const n of parts) match[n] = ''
}
