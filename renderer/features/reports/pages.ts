import type { ComponentType } from 'react'
import type { ReportName } from '#shared/reports/reports'
import { reportsText, visitorsText } from '../../ui/text/later'
import { receivablesSpec } from './receivables/spec'
import { listAddress, type ReportSelection } from './rules/asked'
import type { NamedPeriod } from './rules/days'
import type { ReportRow } from './rules/table'

/** Defines how a report is charted. `by` names the category columns, and `value` names the column to plot. */
export interface ChartPlan {
  as: 'bars' | 'columns'
  by: readonly string[]
  value: string
  /** The column that holds the total of which the value is a part. Bars are drawn on top of the total, longest first. */
  of?: string
  /** Sorts the bars longest first, regardless of the table's order. */
  isRanked?: true
}

/** The page settings that supplement a report's definition in shared/reports/reports.ts. */
export interface ReportPageSpec {
  /** The report to show, if different from the one in the URL. */
  shows?: ReportName
  /** The report that groups the dates by production. The page shows it first. */
  byProduction?: ReportName
  chart?: ChartPlan
  /** Headline figures above the table. */
  Totals?: ComponentType<{ rows: readonly ReportRow[]; currency: string }>
  /** The default period; `none` for a report of the current state, regardless of when tickets were sold. */
  period?: NamedPeriod | 'none'
  /** The message for an empty report whose rows are not sales. */
  none?: { title: string; body: string }
  /** The figures are venue-wide and cannot be filtered by production. */
  isOfVenue?: true
  /** The report needs an event, and the page prompts for one if none is selected. */
  needsEvent?: true
  /** Lists only the latest rows. The earlier rows are summed in a final, unnamed row. */
  isCut?: true
  /** The report can be filtered by ticket type. */
  choosesTicket?: true
  /** Where a row links to: either another report, filtered by the row's values, or the order named in a column. */
  leadsTo?:
    | { report: ReportName | 'production'; by: Partial<Record<keyof ReportSelection | 'day', string>> }
    | { order: string }
    | ((row: ReportRow, asked: ReportSelection) => string)
}

const planned = <Name extends ReportName>(pages: Record<Name, ReportPageSpec>) => pages

/** The reports that are shown on the generic page. views.ts defines where each one appears. */
export const reportPages = planned({
  'by-hour': {
    chart: { as: 'bars', by: ['weekday', 'hour'], value: 'tickets', isRanked: true },
    none: reportsText.none.busyHours,
    leadsTo: { report: 'orders', by: { weekday: 'weekday', hour: 'hour' } },
  },
  'by-event': {
    chart: { as: 'bars', by: ['event', 'starts'], value: 'net' },
    byProduction: 'by-production',
    leadsTo: { report: 'by-ticket-type', by: { eventId: 'eventId' } },
  },
  'by-event-type': {
    chart: { as: 'bars', by: ['type'], value: 'net' },
    leadsTo: { report: 'by-event', by: { eventType: 'type' } },
  },
  'by-ticket-type': {
    chart: { as: 'bars', by: ['event', 'starts', 'ticket', 'price'], value: 'net' },
    byProduction: 'tickets-by-production',
    leadsTo: { report: 'orders', by: { eventId: 'eventId', priceKey: 'priceKey' } },
  },
  'by-day': {
    chart: { as: 'columns', by: ['day'], value: 'net' },
    leadsTo: { report: 'by-event', by: { day: 'day' } },
  },
  'by-seller': {
    chart: { as: 'bars', by: ['name'], value: 'net' },
    leadsTo: { report: 'orders', by: { seller: 'seller' } },
  },
  'by-channel': {
    chart: { as: 'bars', by: ['name'], value: 'net' },
    leadsTo: { report: 'by-event', by: { channel: 'channel' } },
  },
  'by-method': {
    shows: 'received',
    chart: { as: 'bars', by: ['method'], value: 'net' },
    leadsTo: { report: 'orders', by: { method: 'method' } },
  },
  'by-goods': {
    none: reportsText.none.goods,
    chart: { as: 'bars', by: ['what'], value: 'net' },
    leadsTo: { report: 'orders', by: { extra: 'what' } },
  },
  donors: { isOfVenue: true, none: reportsText.none.donors, leadsTo: { order: 'orderId' } },
  orders: { isCut: true, leadsTo: { order: 'orderId' } },
  occupancy: {
    byProduction: 'occupancy-by-production',
    none: reportsText.none.coming,
    period: 'none',
    chart: { as: 'bars', by: ['event', 'starts'], value: 'full' },
    leadsTo: { report: 'production', by: { eventId: 'eventId' } },
  },
  stock: {
    byProduction: 'stock-by-production',
    none: reportsText.none.coming,
    period: 'none',
    choosesTicket: true,
    chart: { as: 'bars', by: ['event', 'starts', 'area'], value: 'available', of: 'capacity' },
    leadsTo: { report: 'orders', by: { eventId: 'eventId' } },
  },
  'first-visits': {
    period: 'none',
    none: visitorsText.nobody,
    chart: { as: 'bars', by: ['production', 'opened'], value: 'first', of: 'customers' },
    leadsTo: ([id], asked): string =>
      listAddress(
        '/reports/customers',
        { ...asked, period: 'everything', productionId: String(id) },
        { visit: 'first' },
      ),
  },
  attendance: {
    byProduction: 'attendance-by-production',
    period: 'none',
    none: reportsText.none.attendance,
    chart: { as: 'bars', by: ['event', 'starts'], value: 'came', of: 'sold' },
    leadsTo: { report: 'door-exceptions', by: { eventId: 'eventId' } },
  },
  'due-back': {
    shows: 'due-by-date',
    byProduction: 'due-by-production',
    period: 'none',
    leadsTo: { order: 'orderId' },
    none: reportsText.none.dueBack,
  },
  receivables: receivablesSpec,
  corrections: {},
  'door-exceptions': {
    period: 'none',
    none: reportsText.none.doorExceptions,
    leadsTo: { order: 'orderId' },
  },
  'by-terminal': { leadsTo: { report: 'orders', by: { terminalId: 'terminal' } } },
  load: { period: 'today', leadsTo: { report: 'orders', by: { hour: 'hour' } } },
  abandoned: { byProduction: 'abandoned-by-production', none: reportsText.none.abandoned },
  seats: { period: 'none', needsEvent: true },
  settlement: {
    period: 'none',
    needsEvent: true,
    leadsTo: { report: 'orders', by: { priceKey: 'priceKey' } },
  },
})

export type PlainReport = keyof typeof reportPages

/** A report's default period. */
export const usualPeriod = ({ period }: ReportPageSpec): NamedPeriod =>
  period === undefined ? '28-days' : period === 'none' ? 'everything' : period

export const pathOf = (view: string) => `/reports/${view}`
