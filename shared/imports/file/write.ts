import { csvFile, csvText } from '../../base/csv'
import { localAt } from '../../base/local-time'
import { amountText } from '../../base/money'
import type { Purpose } from '../../customers/profile'
import type { Entries, Entry, Kind } from '../entries'
import { priceHeading } from '../entries'
import type { VenueTerms } from '../venue-terms'
import { performanceOf, placeOf } from './tickets/names'

type Cell = string | number | undefined
type Column<K extends Kind> = [heading: string, cell: (entry: Entry<K>, venue: VenueTerms) => Cell]

const local = (instant: string | undefined, { timeZone }: VenueTerms) =>
  instant && localAt(Date.parse(instant), timeZone).replace('T', ' ')

const consentColumns = (heading: string, purpose: Purpose): Column<'customers'>[] => [
  [heading, ({ consents }) => consents?.[purpose] && (consents[purpose].isGiven ? 'yes' : 'no')],
  [`${heading} date`, ({ consents }) => consents?.[purpose]?.at],
  [`${heading} source`, ({ consents }) => consents?.[purpose]?.source],
]

/** The headings are English in every language, so that programs can rely on them. */
const columnsOf: { [K in Kind]: Column<K>[] } = {
  customers: [
    ['Customer ID', own => own.oldId],
    ['Name', own => own.name],
    ['E-mail', own => own.email],
    ['Telephone', own => own.phone],
    ['Address', own => own.address],
    ['Language', own => own.language],
    ['Access needs', own => own.accessNeeds],
    ['Notes', own => own.notes],
    ...consentColumns('Newsletter', 'newsletter'),
    ...consentColumns('Post consent', 'post'),
    ...consentColumns('Telephone consent', 'telephone'),
    ...consentColumns('Promoter consent', 'presenters'),
  ],
  events: [
    ['ID', own => own.oldId],
    ['Event', own => own.name],
    ['Production', own => own.production],
    ['Start', (own, venue) => local(own.start, venue)],
    ['End', (own, venue) => local(own.end, venue)],
    ['Doors', (own, venue) => local(own.doors, venue)],
    ['Location', own => own.location],
    ['Type', own => own.type],
    ['Promoter', own => own.presenter],
    ['Description', own => own.description],
    ['Capacity', own => own.capacity],
    [
      'Price',
      ({ priceMinor, currency }) => (priceMinor === undefined ? '' : amountText(priceMinor, currency)),
    ],
    ['Currency', own => own.currency],
    ['Status', own => (own.isOnSale ? 'on sale' : 'not on sale')],
  ],
  tickets: [
    ['Order', own => own.order.number],
    ['Barcode', own => own.tickets[0]?.code ?? own.tickets[0]?.partyCode],
    ['Event', (own, venue) => performanceOf(own, venue).name],
    ['Start', (own, venue) => local(performanceOf(own, venue).start, venue)],
    ...['Section', 'Row', 'Seat'].map(
      (heading, n): Column<'tickets'> => [heading, (own, venue) => placeOf(own, 0, venue)[n]],
    ),
    ['Price type', own => own.priceName],
    ['Price', own => amountText(own.tickets[0]?.priceMinor ?? 0, own.currency)],
    ['Currency', own => own.currency],
    ['Status', own => own.state],
    ['Sold at', (own, venue) => local(own.order.at, venue)],
    ['Subscription', own => own.season],
    ['Customer ID', own => own.order.buyer?.oldId],
    ['Name', own => own.order.buyer?.name],
    ['E-mail', own => own.order.buyer?.email],
    ['Telephone', own => own.order.buyer?.phone],
    ['Notes', own => own.order.notes],
    ['Deposit share', ({ order, currency }) => order.paidMinor && amountText(order.paidMinor, currency)],
    ['Scanned', own => (own.tickets[0]?.wasScanned ? 'yes' : '')],
  ],
  'gift-cards': [
    ['Gift card code', own => own.code],
    ['Balance', own => amountText(own.balanceMinor, own.currency)],
    ['Currency', own => own.currency],
    ['Valid until', (own, venue) => local(own.until, venue)],
  ],
  vouchers: [
    ['Voucher code', own => own.code],
    ['Name', own => own.name],
    ['Percent off', ({ discount }) => (discount.kind === 'percentage' ? discount.basisPoints / 100 : '')],
    [
      'Amount off',
      ({ discount }, { currency }) =>
        discount.kind === 'amount' ? `${amountText(discount.amountMinor, currency)} ${currency}` : '',
    ],
    [
      'Set price',
      ({ discount }, { currency }) =>
        discount.kind === 'set-price' ? amountText(discount.priceMinor, currency) : '',
    ],
    ['Uses left', own => own.maxUses],
    ['Valid from', (own, venue) => local(own.from, venue)],
    ['Valid until', (own, venue) => local(own.until, venue)],
  ],
}

/** A column for each such price that one of these performances has. */
const priceColumns = (
  entries: readonly Entry<'events'>[],
  field: 'partPrices' | 'otherPrices',
  heading: string,
): Column<'events'>[] =>
  [...new Set(entries.flatMap(own => own[field]?.map(priceHeading) ?? []))].map(name => [
    `${heading}: ${name}`,
    entry => {
      const price = entry[field]?.find(own => priceHeading(own) === name)
      return price && amountText(price.priceMinor, entry.currency)
    },
  ])

/** An agency fills in the barcode and the buyer of what it sells. */
export const notInQuota = [
  'Status',
  'Sold at',
  'Subscription',
  'Customer ID',
  'Notes',
  'Deposit share',
  'Scanned',
]

/** Entries as a CSV file that an import reads. An entry of tickets has one ticket here. */
export function csvOf(found: Entries, venue: VenueTerms, without: readonly string[] = []): string {
  const { kind, entries } = found
  const further =
    found.kind === 'events'
      ? [
          ...priceColumns(found.entries, 'partPrices', 'Price for'),
          ...priceColumns(found.entries, 'otherPrices', 'Further price'),
        ]
      : []
  const columns = ([...columnsOf[kind], ...further] as Column<Kind>[]).filter(
    ([heading]) => !without.includes(heading),
  )
  const rows = entries.map(entry => columns.map(([, cell]) => csvText(String(cell(entry, venue) ?? ''))))
  return csvFile([columns.map(([heading]) => heading), ...rows], { decimalMark: '.' })
}
