import { joined } from '../../base/folded'
import type { Line } from '../../files/sheet'
import { type Kind, kinds } from '../entries'
import { dayIn, hasTime, isDate, timeIn } from './dates'
import {
  type Field,
  fieldsOf,
  headingsOf,
  neededFields,
  orderSumHeadings,
  seatHeadings,
  singleFields,
  sumHeadings,
  systems,
  tellingHeadings,
  ticketHeadings,
  ticketNumberHeadings,
} from './fields'
import { flagIn } from './row'
import { stateIn } from './tickets/state'

/** The field of each column; an empty text for one that is not read. */
export type Match = (Field | '')[]

interface Columns {
  headings: readonly string[]
  rows: readonly Line[]
}

/** Such as in `Price (pence)` or `price_cents`. */
export const inCents = /[\s_([]+(in )?(pence|cents?|minor|p)[)\]]?$/i

/** Without a unit in brackets, such as `Price (EUR)`. */
export const plain = (heading: string) =>
  joined(
    heading
      .replace(inCents, '')
      .replace(/\s*[([].*|\s(in )?(EUR|GBP|USD|CHF|[€£$])$/, '')
      .replace('%', 'percent')
      .replace('#', 'no'),
  )

export function fieldNamed(kind: Kind, heading: string): Field | undefined {
  const patterns: Record<string, RegExp> = headingsOf[kind]
  const text = heading.length < 80 && !heading.includes('@') ? plain(heading) : ''
  return fieldsOf(kind).find(field => patterns[field]?.test(text))
}

export const knownHeadings = (cells: readonly string[]): number =>
  cells.filter(
    cell =>
      kinds.some(kind => fieldNamed(kind, cell)) ||
      [seatHeadings, ticketHeadings].some(own => own.test(plain(cell))),
  ).length

const sampleRows = 200

/** The first filled cells of a column. */
export const samplesOf = ({ rows }: Columns, column: number): string[] =>
  rows.slice(0, sampleRows).flatMap(({ cells }) => cells[column] || [])

const isDay = (cell: string) =>
  dayIn(cell, 'day-first') !== undefined || dayIn(cell, 'month-first') !== undefined

/** `12.50` may be a price, so only a heading can make it a time. */
const isClock = (cell: string) => timeIn(cell) !== undefined && !/^\d+\.\d\d$/.test(cell)

const isSalutation = (cell: string) => /^(mrs?|ms|mx|miss|dr|prof|rev|sir|fr|herr|frau)$/.test(joined(cell))

const areCounts = (cells: readonly string[]) =>
  cells.length > 0 && cells.every(cell => /^\d{1,3}$/.test(cell))

const isSum = (cell: string) => /^\W{0,4}\d[\d ,.']*\W{0,4}$/.test(cell) && !isDay(cell)

const isMailAddress = (cell: string) => /^\S+@\S+\.\S+$/.test(cell)

/** What a column's cells look like, for the fields that can be told by that. */
const looks: { [K in Kind]?: Partial<Record<Field<K>, (cell: string) => boolean>> } = {
  customers: {
    email: isMailAddress,
    phone: cell => /^(\+|\(?0)[\d\s()/-]{7,}$/.test(cell) && /\D/.test(cell) && !isDay(cell),
  },
  events: { start: isDay, time: isClock },
  tickets: { email: isMailAddress },
}

/** Matches by heading, and then by content: for a column without a known heading, and for one whose heading misleads. */
export function matchOf(table: Columns, kind: Kind): Match {
  const match: Match = table.headings.map(heading => fieldNamed(kind, heading) ?? '')
  const share = (column: number, fits: (cell: string) => boolean) => {
    const samples = samplesOf(table, column)
    return samples.filter(fits).length / samples.length
  }
  // `Performance` may be its name or its date.
  for (const [n, field] of match.entries())
    if (field === (kind === 'events' ? 'name' : 'event') && share(n, isDate) > 0.6) match[n] = 'start'
  for (const [field, fits] of Object.entries(looks[kind] ?? {}) as [Field, (cell: string) => boolean][]) {
    // `Address` may be the e-mail's, and `Start` only a time.
    const misled = field === 'email' ? 'address' : field === 'time' ? 'start' : undefined
    const isMisled = (own: string, n: number) =>
      own === misled && share(n, field === 'time' ? cell => Boolean(timeIn(cell)) : fits) > 0.6
    const isUnnamed = (own: string, n: number) =>
      own === '' &&
      !match.includes(field) &&
      !/running|duration|length|dauer/i.test(table.headings[n] ?? '') &&
      share(n, fits) > 0.6
    const at = match.findIndex(match.some(isMisled) ? isMisled : isUnnamed)
    if (at >= 0) match[at] = field
  }
  // One column may have an address in some rows, and a number in others.
  const contact = table.headings.findIndex(heading =>
    /^(contact|kontakt)(details|info)?$/.test(plain(heading)),
  )
  if (kind in looks && kind !== 'events' && contact >= 0 && !match[contact])
    match[contact] = share(contact, cell => /@|\d{3}/.test(cell)) > 0.6 ? 'email' : ''
  if (kind === 'customers') refineCustomers(table, match)
  if (kind === 'tickets') refineTickets(table, match)
  // Beside a first name, `Name` is the last.
  if (match.includes('firstName') && !match.includes('lastName') && match.includes('name')) {
    const [first, at] = [match.indexOf('firstName'), match.indexOf('name')]
    if (!table.rows.some(({ cells }) => cells[first] && cells[at]?.includes(cells[first])))
      match[at] = 'lastName'
  }
  return match
}

function refineCustomers(table: Columns, match: Match): void {
  const find = (fits: (heading: string, samples: string[], n: number) => boolean) =>
    table.headings.findIndex(
      (heading, n) => samplesOf(table, n).length > 0 && fits(plain(heading), samplesOf(table, n), n),
    )
  const isName = (cell: string) => /^\p{L}[\p{L}'’.,&-]*( [\p{L}'’.&-]+)+$/u.test(cell)
  const hasName = match.some(own => own === 'name' || own === 'firstName' || own === 'lastName')
  const better: [Field, number][] = [
    ['firstName', find(heading => /^initials?$/.test(heading))],
    ['name', find((heading, samples, n) => !hasName && !heading && !match[n] && samples.every(isName))],
    ['post', find((heading, samples) => heading === 'post' && samples.every(flagIn))],
    // `Subscribed` may say when.
    ['newsletterAt', find((_, samples, n) => match[n] === 'newsletter' && samples.every(isDay))],
  ]
  for (const [field, at] of better) if (at >= 0 && !match.includes(field)) match[at] = field
}

/** `Type` may be a price or a kind of transaction, and states stand under many headings. */
const isOfStates = (field: string, samples: readonly string[]) =>
  (field === 'priceName' || field === '') &&
  samples.some(cell => /^(sale|sold|paid|verkauf)$/i.test(cell)) &&
  samples.filter(stateIn).length > 0.6 * samples.length

/** Lists of tickets have many columns, and the same heading means different things in different systems. */
function refineTickets(table: Columns, match: Match): void {
  const headings = table.headings.map(plain)
  const mayBeUndiscounted = /^(?!.*paid)./.test(headings[match.indexOf('price')] ?? '')
  const isPurchasers = (n: number) => /^(purchaser|buyer|kaufer)/.test(headings[n] ?? '')
  for (const [n, field] of match.entries()) {
    const samples = samplesOf(table, n)
    const isSecond = !isPurchasers(n) && match.some((own, at) => own === field && isPurchasers(at))
    // pretix has the performance's name under `Date`, and a part of the address under `State`.
    if (field === 'start' && samples.length > 0 && !samples.some(isDate))
      match[n] = samples.every(timeIn)
        ? 'time'
        : samples.some(cell => /\d[./-]\d|^\d+$/.test(cell))
          ? field
          : 'event'
    else if (field === 'event' && samples.length > 0 && samples.every(isSalutation)) match[n] = ''
    // Beside the sum of its own row, a price is that before a discount.
    else if (field === 'price' && headings.some(own => /^(line|row)total/.test(own))) match[n] = ''
    else if (field === 'discount' && (!mayBeUndiscounted || !samples.every(isSum))) match[n] = ''
    else if (field === 'people' && !areCounts(samples)) match[n] = ''
    else if (field === 'priceName' && headings[n] === 'concession' && areCounts(samples)) match[n] = 'people'
    else if (field === 'isPaid' && samples.some(cell => isSum(cell) && cell.length > 1)) match[n] = 'paidSum'
    else if (field === 'soldAt' && !samples.some(isDay)) match[n] = ''
    else if (headings[n] === 'state' && headings.includes('status')) match[n] = ''
    else if (!field && /^access(ibility|needs|requirements)?$/.test(headings[n] ?? '')) match[n] = 'notes'
    else if (isOfStates(field, samples)) match[n] = 'status'
    else if (field === 'order' && match.indexOf(field) < n) match[n] = ''
    else if (isSecond) match[n] = ''
  }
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
      !/^time$|order|sale|sold|book|purchas|creat|updat|cancel|refund|paid|check|end|birth|valid|bestell|kauf/.test(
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
  const isTicketNumber = (heading: string, n: number) =>
    ticketNumberHeadings.test(heading) &&
    (heading !== 'id' || samplesOf(table, n).every(cell => cell.length >= 8))
  const number = headings.findIndex(isTicketNumber)
  if (number >= 0 && !match.includes('barcode')) match[number] = 'barcode'
}

/** The first field of each group that the match lacks. */
export const missingFields = (kind: Kind, match: Match): Field[] =>
  neededFields[kind].flatMap(group => (group.some(field => match.includes(field)) ? [] : (group[0] ?? [])))

export const systemOf = ({ headings }: Columns): string | undefined =>
  Object.entries(systems).find(([, sign]) => headings.some(heading => sign.test(plain(heading))))?.[0]

/** What a file is a list of. Seats are recognised, so that they do not pass for something else. */
export function kindOf(table: Columns): Kind | 'plan' | undefined {
  const count = (pattern: RegExp) => table.headings.filter(heading => pattern.test(plain(heading))).length
  const [best] = kinds
    .filter(kind => kind !== 'tickets')
    .map(kind => ({ kind, match: matchOf(table, kind) }))
    .filter(({ kind, match }) => missingFields(kind, match).length === 0)
    .map(({ kind, match }) => ({
      kind,
      match,
      score: new Set(match.filter(Boolean)).size + signsOf(table, kind, match),
    }))
    .sort((a, b) => b.score - a.score)
  // A list of tickets names a voucher in only some of its rows.
  const codes = best && samplesOf(table, best.match.indexOf('code')).length
  if (codes && codes > 0.8 * Math.min(table.rows.length, sampleRows)) return best.kind
  const sold = matchOf(table, 'tickets')
  const isSold =
    sold.includes('seat') &&
    (['event', 'start', 'email', 'lastName'] as const).some(own => sold.includes(own))
  const has = (...fields: Field<'tickets'>[]) => fields.some(own => sold.includes(own))
  const isBooked =
    has('event', 'seat') && has('name', 'lastName', 'email') && has('quantity', 'people', 'total', 'paidSum')
  const isDoorList = count(seatHeadings) === 1 && has('seat') && has('name') && has('price')
  if (count(ticketHeadings) > 0 || isSold || isBooked || isDoorList) return 'tickets'
  return count(seatHeadings) > 1 || (count(seatHeadings) > 0 && !best) ? 'plan' : best?.kind
}

/** A gift card's list names its owners too, so a balance outweighs the columns of a customer. */
function signsOf(table: Columns, kind: Kind, match: Match): number {
  const { headings } = table
  const says = (pattern: RegExp) => headings.some(heading => pattern.test(plain(heading)))
  const isDiscount =
    says(/^(discount|percent|promo|coupon|rabatt|prozent|setprice|amountoff|max|usage)/) ||
    match.some(
      (own, n) => /^(value|discount)$/.test(own) && samplesOf(table, n).some(cell => /%|off/i.test(cell)),
    )
  // People call a gift card a voucher. One that is taken for a discount could be used again and again.
  if (kind === 'gift-cards') return match.includes('balance') || says(/gift/) ? 11 : isDiscount ? 0 : 5
  if (kind === 'vouchers') return isDiscount ? 10 : 0
  return kind === 'customers' && match.includes('email') ? 1 : 0
}

/** The filled columns that are not read. One that `tells` may change what its rows mean. */
export function unreadColumns({ headings, rows }: Columns, match: Match) {
  return match.flatMap((field, n) => {
    const first = match.indexOf(field)
    const isPassedOver = ({ cells }: Line) =>
      cells[n] &&
      (!field || (singleFields.includes(field) && first < n && cells[first] && cells[first] !== cells[n]))
    const heading = headings[n] || `${n + 1}`
    return rows.some(isPassedOver) ? { heading, tells: tellingHeadings.test(plain(heading)) } : []
  })
}
