import { folded } from '../../base/folded'
import type { SheetLine } from '../../files/sheet'
import { type ImportKind, kinds } from '../entries'
import { matchByWords } from './by-words'
import {
  areCounts,
  beginsWithTime,
  type ColumnMapping,
  type ColumnSamples,
  isClock,
  isDay,
  isMailAddress,
  isMoney,
  mostAre,
  plain,
  replacedBy,
  sampleRows,
  samplesOf,
} from './column-looks'
import { isDate, isWeekday } from './dates'
import {
  fieldsOf,
  headingsOf,
  type ImportField,
  neededFields,
  seatHeadings,
  singleFields,
  systems,
  tellingHeadings,
  ticketHeadings,
} from './fields'
import { refineCustomers } from './refined/customers'
import { refineEvents } from './refined/events'
import { refineGiftCards } from './refined/gift-cards'
import { matchDiscount, preferPricePaid, preferWholePayment } from './refined/ticket-sums'
import { refineTickets } from './refined/tickets'
import { refineVouchers } from './refined/vouchers'

export function fieldNamed(kind: ImportKind, heading: string): ImportField | undefined {
  const patterns: Record<string, RegExp> = headingsOf[kind]
  const text = heading.length < 80 && !heading.includes('@') ? plain(heading) : ''
  return fieldsOf(kind).find(field => patterns[field]?.test(text))
}

/** Only these fields can have a replacement column, because a heading such as `New customer` may just be a yes/no column. */
const replaceable: readonly string[] = [
  'start',
  'time',
  'row',
  'seat',
  'barcode',
  'email',
  'phone',
  'price',
  'location',
  'balance',
  'code',
] satisfies ImportField[]

export function replacingField(kind: ImportKind, heading: string): ImportField | undefined {
  const field = fieldNamed(kind, replacedBy(heading) ?? '')
  return field && replaceable.includes(field) ? field : undefined
}

export const knownHeadings = (cells: readonly string[]): number =>
  cells.filter(
    cell =>
      kinds.some(kind => fieldNamed(kind, cell)) ||
      [seatHeadings, ticketHeadings].some(pattern => pattern.test(plain(cell))),
  ).length

/** Tests that recognise certain fields by the content of their cells. */
const looks: { [K in ImportKind]?: Partial<Record<ImportField<K>, (cell: string) => boolean>> } = {
  customers: {
    email: isMailAddress,
    phone: cell => /^(\+|\(?0)[\d\s()/-]{7,}$/.test(cell) && /\D/.test(cell) && !isDay(cell),
  },
  events: { start: isDay, time: isClock },
  tickets: { email: isMailAddress },
}

/** Matches columns by heading, then by content if a heading is unknown or misleading. */
export function matchOf(table: ColumnSamples, kind: ImportKind): ColumnMapping {
  const match: ColumnMapping = table.headings.map(
    heading => fieldNamed(kind, heading) ?? replacingField(kind, heading) ?? '',
  )
  const share = (column: number, fits: (cell: string) => boolean) => {
    const samples = samplesOf(table, column)
    return samples.filter(fits).length / samples.length
  }
  // A `Performance` column may hold the name or the date.
  for (const [n, field] of match.entries())
    if (field === (kind === 'events' ? 'name' : 'event') && share(n, isDate) > 0.6) match[n] = 'start'
  for (const [field, fits] of Object.entries(looks[kind] ?? {}) as [
    ImportField,
    (cell: string) => boolean,
  ][]) {
    // `Address` may be an email address, and `Start` may be just a time.
    const misled = field === 'email' ? 'address' : field === 'time' ? 'start' : undefined
    const isMisled = (matched: string, n: number) =>
      matched === misled &&
      !/date|datum/i.test(table.headings[n] ?? '') &&
      share(n, field === 'time' ? beginsWithTime : fits) > 0.6
    const isUnnamed = (matched: string, n: number) =>
      matched === '' &&
      !match.includes(field) &&
      !/running|duration|length|dauer/i.test(table.headings[n] ?? '') &&
      !isWeekday(table.headings[n] ?? '') &&
      share(n, fits) > 0.6
    const at = match.findIndex(match.some(isMisled) ? isMisled : isUnnamed)
    if (at >= 0) match[at] = field
  }
  // One column may hold an email address in some rows and a phone number in others.
  const contact = table.headings.findIndex(heading =>
    /^(contact|kontakt)(details|info)?$/.test(plain(heading)),
  )
  if (kind in looks && kind !== 'events' && contact >= 0 && !match[contact])
    match[contact] = share(contact, cell => /@|\d{3}/.test(cell)) > 0.6 ? 'email' : ''
  if (kind === 'customers') refineCustomers(table, match)
  if (kind === 'events') refineEvents(table, match)
  if (kind === 'tickets') refineTickets(table, match)
  matchByWords(table, kind, match, heading => fieldNamed(kind, heading))
  if (kind === 'tickets') {
    matchDiscount(table, match)
    preferPricePaid(table, match)
    preferWholePayment(table, match)
  }
  if (kind === 'vouchers') refineVouchers(table, match)
  if (kind === 'gift-cards') refineGiftCards(table, match)
  // If another column holds the first or last name, `Name` holds the other one, unless it contains the full name.
  const [part, otherPart] = match.includes('firstName')
    ? (['firstName', 'lastName'] as const)
    : (['lastName', 'firstName'] as const)
  const [partAt, nameAt] = [match.indexOf(part), match.indexOf('name')]
  const hasPart = ({ cells }: SheetLine) =>
    cells[partAt] && folded(cells[nameAt] ?? '').includes(folded(cells[partAt]))
  if (partAt >= 0 && nameAt >= 0 && !match.includes(otherPart) && !table.rows.some(hasPart))
    match[nameAt] = otherPart
  return match
}

/** The first field of each required group that has no matching column. */
export const missingFields = (kind: ImportKind, match: ColumnMapping): ImportField[] =>
  neededFields[kind].flatMap(group => (group.some(field => match.includes(field)) ? [] : (group[0] ?? [])))

export const systemOf = ({ headings }: ColumnSamples): string | undefined =>
  Object.entries(systems).find(([, sign]) => headings.some(heading => sign.test(plain(heading))))?.[0]

/** Detects what kind of list a file is. Seat lists are recognised so that they are not mistaken for something else. */
export function kindOf(table: ColumnSamples): ImportKind | 'plan' | undefined {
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
  const sold = matchOf(table, 'tickets')
  // A ticket list has a voucher in only some of its rows.
  const codes = best && samplesOf(table, best.match.indexOf('code')).length
  const isOrdered = (['order', 'event', 'start'] as const).every(field => sold.includes(field))
  if (codes && !sold.includes('seat') && !isOrdered && codes > 0.8 * Math.min(table.rows.length, sampleRows))
    return best.kind
  const has = (...fields: ImportField<'tickets'>[]) => fields.some(field => sold.includes(field))
  // In a programme, `Seats` is the capacity.
  const hasCapacity = best?.kind === 'events' && best.match[sold.indexOf('seat')] === 'capacity'
  if (
    hasCapacity &&
    !has('row', 'order', 'barcode', 'lastName', 'email') &&
    !sold.some((field, n) => field === 'name' && best.match.indexOf('name') !== n) &&
    areCounts(samplesOf(table, sold.indexOf('seat')))
  )
    return 'events'
  if (best?.kind === 'events' && sharesPerformances(table, sold)) return 'tickets'
  if (best?.kind === 'events' && missingFields('tickets', sold).length > 0) return 'events'
  // In an agency's summary, the quantities are tickets sold.
  if (
    best?.kind === 'events' &&
    has('quantity') &&
    (has('priceName') || count(/^(allocat(ed|ion)|returned)$/) > 0)
  )
    return 'tickets'
  const isSold =
    sold.includes('seat') &&
    (['event', 'start', 'email', 'lastName'] as const).some(field => sold.includes(field))
  const isBooked =
    has('event', 'seat', 'people') &&
    has('name', 'lastName', 'email') &&
    has('quantity', 'people', 'total', 'paidSum')
  const isGuestList =
    has('name', 'lastName') &&
    has('quantity') &&
    has('total', 'price', 'paidSum') &&
    best?.kind === 'customers'
  const isDoorList = count(seatHeadings) === 1 && has('seat') && has('name') && has('price')
  if (count(ticketHeadings) > 0 || isSold || isBooked || isDoorList || isGuestList) return 'tickets'
  return count(seatHeadings) > 1 || (count(seatHeadings) > 0 && !best) ? 'plan' : best?.kind
}

/** Whether most performances appear with more than one name, as they do in a customer list but not in a programme. */
function sharesPerformances({ rows }: ColumnSamples, sold: ColumnMapping): boolean {
  const distinct = (...fields: string[]) =>
    new Set(
      rows
        .slice(0, sampleRows)
        .map(({ cells }) => cells.filter((_, n) => fields.includes(sold[n] ?? '')).join()),
    ).size
  const performance = ['event', 'start', 'time']
  const isOfGuests = sold.includes('event') || sold.includes('quantity')
  return isOfGuests && distinct(...performance, 'name', 'lastName') >= 2 * distinct(...performance)
}

/** A gift card list also names the owners, so a balance column outweighs the customer columns. */
function signsOf(table: ColumnSamples, kind: ImportKind, match: ColumnMapping): number {
  const { headings } = table
  const says = (pattern: RegExp) => headings.some(heading => pattern.test(plain(heading)))
  const isDiscount =
    says(/^(discount|offer|percent|promo|coupon|rabatt|prozent|setprice|amountoff|max|usage)/) ||
    headings.some(
      (heading, n) =>
        headingsOf.vouchers.mode.test(plain(heading)) &&
        samplesOf(table, n).some(cell => /percent|prozent|%|discount/i.test(cell)),
    ) ||
    match.some(
      (field, n) =>
        /^(value|discount)$/.test(field) && mostAre(samplesOf(table, n), cell => /%|off/i.test(cell)),
    )
  const hasPercentages = headings.some(
    (heading, n) =>
      fieldNamed('vouchers', heading) === 'discount' &&
      mostAre(samplesOf(table, n), cell => cell.includes('%')),
  )
  if (kind === 'gift-cards' && hasPercentages) return 0
  // People often call a gift card a voucher. If it were mistaken for a discount, it could be reused indefinitely.
  if (kind === 'gift-cards') return match.includes('balance') || says(/gift/) ? 11 : isDiscount ? 0 : 5
  if (kind === 'vouchers') return isDiscount ? 10 : 0
  // A bookings diary names the hirers of the hall.
  if (kind === 'events') return match.includes('time') && match.includes('price') ? 1.5 : 0
  return kind === 'customers' && match.includes('email') ? 1 : 0
}

/** The non-empty columns that are not read. `tells` is set if a column could change the meaning of a row. */
export function unreadColumns({ headings, rows }: ColumnSamples, match: ColumnMapping) {
  return match.flatMap((field, n) => {
    const first = match.indexOf(field)
    const isPassedOver = ({ cells }: SheetLine) =>
      cells[n] &&
      (!field || (singleFields.includes(field) && first < n && cells[first] && cells[first] !== cells[n]))
    const heading = headings[n] || `${n + 1}`
    return rows.some(isPassedOver)
      ? {
          heading,
          hasSums: mostAre(samplesOf({ headings, rows }, n), isMoney),
          tells:
            tellingHeadings.test(plain(heading)) &&
            !(match.includes('balance') && /^lastused/.test(plain(heading))),
        }
      : []
  })
}
