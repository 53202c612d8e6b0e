import { csvFile, csvText } from '../../base/csv'
import { localAt } from '../../base/local-time'
import { amountText } from '../../base/money'
import type { Purpose } from '../../customers/profile'
import type { HouseTerms } from '../contract'
import type { Entries, Entry, Kind } from '../entries'

type Cell = string | number | undefined
type Column<K extends Kind> = [heading: string, cell: (entry: Entry<K>, house: HouseTerms) => Cell]

const local = (instant: string | undefined, { timeZone }: HouseTerms) =>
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
    ['Start', (own, house) => local(own.start, house)],
    ['End', (own, house) => local(own.end, house)],
    ['Doors', (own, house) => local(own.doors, house)],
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
    ['Status', own => (own.isOnSale ? 'on sale' : 'draft')],
  ],
  'gift-cards': [
    ['Gift card code', own => own.code],
    ['Balance', own => amountText(own.balanceMinor, own.currency)],
    ['Currency', own => own.currency],
    ['Valid until', (own, house) => local(own.until, house)],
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
    ['Valid from', (own, house) => local(own.from, house)],
    ['Valid until', (own, house) => local(own.until, house)],
  ],
}

/** Entries as a CSV file that an import reads. */
export function csvOf({ kind, entries }: Entries, house: HouseTerms): string {
  const columns = columnsOf[kind] as Column<Kind>[]
  const rows = entries.map(entry => columns.map(([, cell]) => csvText(String(cell(entry, house) ?? ''))))
  return csvFile([columns.map(([heading]) => heading), ...rows], { decimalMark: '.' })
}
