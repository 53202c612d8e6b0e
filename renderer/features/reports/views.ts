import type { ComponentType } from 'react'
import { hasGiftAid } from '#shared/donors/gift-aid'
import { region } from '../../ui/text/language'
import { donorsText, receivablesText, viewsText } from '../../ui/text/later'
import { CustomersPage } from './audience/customers-page'
import { BookingsPage } from './books/bookings-page'
import { TaxPage } from './books/tax-page'
import { DayPage } from './day/day-page'
import { DonorsPage } from './donors/donors-page'
import { GiftAidPage } from './donors/gift-aid-page'
import type { ViewPage } from './open-page'
import { Overview } from './overview/overview'
import { PricesPage } from './prices/prices-page'
import { ProductionPage } from './production/production-page'
import { ReportPage } from './report-page'
import type { ReportSelection } from './rules/asked'
import { rowKindOf } from './rules/shown'
import { StatementPage } from './statement/statement-page'

/** An entry in the sidebar. */
export interface ReportView {
  name: string
  Component: ComponentType
  /** The view opens on the first. */
  pages: readonly [ViewPage, ...ViewPage[]]
  /** The label of the field that chooses among several pages. */
  choice?: string
  /** The view does not inherit filters from other views, because they could hide a debt, narrow a mailing or affect a payout. */
  opensUnfiltered?: true
  /** The view has only the date and currency filters, so it passes no other filters on to the next view. */
  isOfWholeVenue?: true
}

const { groups, names, pages: texts, groupBy, show } = viewsText
type PageName = keyof typeof texts

const page = (path: PageName): ViewPage => ({ path, text: texts[path] })

/** The two pages at one path: a row for each production, and a row for each of its dates. */
const byProductionAndDate = (path: PageName, summed: PageName): [ViewPage, ViewPage] => [
  { path, rows: 'productions', text: texts[summed] },
  { ...page(path), rows: 'dates' },
]

function single(only: ViewPage, Component: ComponentType = ReportPage): ReportView {
  return { name: only.text.title, Component, pages: [only] }
}

const sales: ReportView = {
  name: names.sales,
  Component: ReportPage,
  choice: groupBy,
  pages: [
    ...byProductionAndDate('by-event', 'by-production'),
    page('by-event-type'),
    page('by-ticket-type'),
    page('by-day'),
    page('by-hour'),
    page('by-channel'),
    page('by-seller'),
    page('by-method'),
    page('by-goods'),
  ],
}

const occupancy: ReportView = {
  name: names.occupancy,
  Component: ReportPage,
  choice: groupBy,
  pages: [...byProductionAndDate('occupancy', 'occupancy-by-production'), page('stock')],
}

const prices: ReportView = {
  name: names.prices,
  Component: PricesPage,
  choice: groupBy,
  pages: [page('prices'), page('price-types'), page('weekdays')],
}

const customers: ReportView = {
  name: names.customers,
  Component: CustomersPage,
  choice: show,
  pages: [page('audience'), page('not-back'), page('customers')],
  opensUnfiltered: true,
}

const attendance: ReportView = {
  name: names.attendance,
  Component: ReportPage,
  choice: show,
  pages: [...byProductionAndDate('attendance', 'attendance-by-production'), page('door-exceptions')],
}

const refunds: ReportView = {
  name: texts.corrections.title,
  Component: ReportPage,
  choice: show,
  pages: [page('corrections'), ...byProductionAndDate('due-back', 'due-by-production')],
}

const donations: ReportView = {
  ...single(page('donors')),
  choice: show,
  pages: [
    page('donors'),
    { path: 'donor-list', text: donorsText.list, Component: DonorsPage },
    ...(hasGiftAid(region) ? [{ path: 'gift-aid', text: donorsText.giftAid, Component: GiftAidPage }] : []),
  ],
}

/** The sidebar: the views under their headings. */
export const sidebar: Record<string, readonly ReportView[]> = {
  [groups.revenue]: [
    single(page('overview'), Overview),
    sales,
    single(page('orders')),
    donations,
    { ...single({ path: 'receivables', text: receivablesText.page }), opensUnfiltered: true },
  ],
  [groups.performances]: [occupancy, single(page('production'), ProductionPage), prices],
  [groups.audience]: [customers, single(page('first-visits')), attendance],
  [groups.accounting]: [
    single(page('day'), DayPage),
    refunds,
    { ...single(page('bookings'), BookingsPage), isOfWholeVenue: true },
    { ...single(page('tax'), TaxPage), isOfWholeVenue: true },
    { ...single(page('statement'), StatementPage), opensUnfiltered: true },
  ],
}

/** Reports that are not in the sidebar. Saved addresses and Search open them as plain tables. */
const unlisted = (['by-terminal', 'load', 'abandoned', 'seats', 'settlement'] as const).map(path =>
  single(page(path)),
)

export const views = [...Object.values(sidebar).flat(), ...unlisted]

/** Saved addresses whose content is now part of another page. */
const movedTo = new Map([
  ['pace', 'production'],
  ['hall-plan', 'prices'],
])

/** The view and page at `/reports/PATH`, or undefined if there is none. */
export function pageAt(given: string, asked: ReportSelection) {
  const path = movedTo.get(given) ?? given
  const rows = rowKindOf(asked)
  return views
    .flatMap(view => view.pages.map(page => ({ view, page })))
    .find(({ page }) => page.path === path && (page.rows ?? rows) === rows)
}
