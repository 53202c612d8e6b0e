import type { ComponentType } from 'react'
import { reportsText, runsText, visitorsText } from '../../ui/text/later'
import { BestCustomers } from './audience/best-customers'
import { Lists, NotBack } from './audience/lists'
import { BookingsPage } from './books/bookings-page'
import { TaxPage } from './books/tax-page'
import { DayPage } from './day/day-page'
import { Overview } from './overview/overview'
import type { PlainReport } from './pages'
import { PlanPage } from './prices/plan-page'
import { PriceTypesPage, WeekdaysPage, ZonesPage } from './prices/prices-page'
import { ProductionPage } from './production/production-page'
import { StatementPage } from './statement/statement-page'

/** A tab at `/reports/PATH`: either a report from pages.ts or a custom component. */
export type ReportViewSpec = {
  name: string
  /** Extra search keywords for the command palette. */
  words?: string
  /** The view does not inherit filters from other views, because they could silently narrow a mailing or affect a payout. */
  opensUnfiltered?: true
  /** The view has only the date and currency filters, so it passes no other filters on to the next view. */
  isOfWholeVenue?: true
} & ({ path: PlainReport; Component?: undefined } | { path: string; Component: ComponentType })

const names = reportsText.pages
const plain = (path: PlainReport): ReportViewSpec => ({ path, name: names[path] })

const views: Record<keyof typeof reportsText.topics, readonly [ReportViewSpec, ...ReportViewSpec[]]> = {
  sales: [
    { path: 'overview', name: reportsText.overview, Component: Overview },
    plain('by-event'),
    plain('by-event-type'),
    plain('by-day'),
    plain('by-goods'),
    plain('donors'),
    plain('orders'),
  ],

  production: [
    { path: 'production', name: runsText.views.run, words: runsText.words.run, Component: ProductionPage },
    plain('occupancy'),
    plain('stock'),
    plain('pace'),
    plain('seats'),
  ],

  prices: [
    { path: 'prices', name: runsText.views.zones, words: runsText.words.prices, Component: ZonesPage },
    { path: 'price-types', name: runsText.views.prices, Component: PriceTypesPage },
    { path: 'weekdays', name: runsText.views.weekdays, Component: WeekdaysPage },
    { path: 'hall-plan', name: runsText.views.plan, Component: PlanPage },
    plain('by-ticket-type'),
  ],

  audience: [
    { path: 'audience', name: visitorsText.views.best, Component: BestCustomers },
    plain('first-visits'),
    { path: 'not-back', name: visitorsText.views.away, Component: NotBack, opensUnfiltered: true },
    {
      path: 'customers',
      name: visitorsText.views.lists,
      words: visitorsText.listWords,
      Component: Lists,
      opensUnfiltered: true,
    },
    plain('attendance'),
    plain('door-exceptions'),
  ],

  counter: [
    plain('by-hour'),
    plain('load'),
    plain('by-seller'),
    plain('by-terminal'),
    plain('by-method'),
    plain('abandoned'),
  ],

  day: [{ path: 'day', name: names.day, Component: DayPage }, plain('corrections'), plain('due-back')],

  accountant: [
    {
      path: 'bookings',
      name: names.bookings,
      words: 'Xero QuickBooks Journal',
      Component: BookingsPage,
      isOfWholeVenue: true,
    },
    {
      path: 'tax',
      name: names.tax,
      words: 'VAT GST MwSt Umsatzsteuer',
      Component: TaxPage,
      isOfWholeVenue: true,
    },
  ],

  promoter: [
    { path: 'statement', name: names.statement, Component: StatementPage, opensUnfiltered: true },
    plain('settlement'),
  ],
}

/** The report pages, in navigation order. Each covers one topic and opens on its first view. */
export const topics = (Object.keys(views) as (keyof typeof views)[]).map(key => ({
  ...reportsText.topics[key],
  views: views[key],
}))
export type ReportTopic = (typeof topics)[number]
