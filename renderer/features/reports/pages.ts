import type { ReportName } from '#shared/domain/reports'
import type { Asked } from './rules/asked'
import type { NamedPeriod } from './rules/days'

/** How a report is drawn: `by` names the category columns, `value` the column that is plotted. */
export interface ChartPlan {
  as: 'bars' | 'columns' | 'line' | 'heat'
  by: readonly string[]
  value: string
  /** The column with the total that the value is a part of. Bars are drawn over that total, the longest first. */
  of?: string
}

/** What a report's page adds to its definition in shared/domain/reports.ts. */
export interface ReportPage {
  /** In the navigation. */
  name: string
  group: 'today' | 'sales' | 'house' | 'corrections'
  chart?: ChartPlan
  /** The default period; `none` for a report of the current state, regardless of when tickets were sold. */
  period?: NamedPeriod | 'none'
  /** The message for an empty report whose rows are not sales. */
  none?: { title: string; body: string }
  /** It is about one event: without one, the page asks for it. */
  needsEvent?: true
  /** Shows a seat map above the table, coloured by when each seat was sold. */
  showsHouse?: true
  /** Compares the event with the last similar one, or with one that the user chooses. */
  comparesEvents?: true
  /** A row's link: to another report, filtered by the row's columns, or to the order that a column names. */
  leadsTo?: { report: ReportName; by: Partial<Record<keyof Asked | 'day', string>> } | { order: string }
}

/** Every report with a page of its own, in the order of the navigation. */
export const reportPages: Record<Exclude<ReportName, 'overview' | 'seats-packed'>, ReportPage> = {
  load: {
    name: 'Counter load',
    group: 'today',
    period: 'today',
    chart: { as: 'columns', by: ['hour'], value: 'orders' },
    leadsTo: { report: 'orders', by: { hour: 'hour' } },
  },
  'by-hour': {
    name: 'Busy hours',
    group: 'today',
    chart: { as: 'heat', by: ['hour'], value: 'tickets' },
    leadsTo: { report: 'orders', by: { weekday: 'weekday', hour: 'hour' } },
  },
  'by-event': {
    name: 'Events',
    group: 'sales',
    chart: { as: 'bars', by: ['event'], value: 'net' },
    leadsTo: { report: 'by-ticket-type', by: { eventId: 'eventId' } },
  },
  'by-event-type': {
    name: 'Event types',
    group: 'sales',
    chart: { as: 'bars', by: ['type'], value: 'net' },
    leadsTo: { report: 'by-event', by: { eventType: 'type' } },
  },
  'by-ticket-type': {
    name: 'Tickets and prices',
    group: 'sales',
    chart: { as: 'bars', by: ['event', 'ticket', 'price'], value: 'net' },
    leadsTo: { report: 'orders', by: { priceKey: 'priceKey' } },
  },
  'by-day': {
    name: 'Days',
    group: 'sales',
    chart: { as: 'line', by: ['day'], value: 'net' },
    leadsTo: { report: 'by-event', by: { day: 'day' } },
  },
  'by-seller': {
    name: 'Sellers',
    group: 'sales',
    chart: { as: 'bars', by: ['name'], value: 'net' },
    leadsTo: { report: 'orders', by: { seller: 'seller' } },
  },
  'by-terminal': {
    name: 'Tills',
    group: 'sales',
    chart: { as: 'bars', by: ['name'], value: 'net' },
    leadsTo: { report: 'orders', by: { terminalId: 'terminal' } },
  },
  'by-method': {
    name: 'Payment methods',
    group: 'sales',
    chart: { as: 'bars', by: ['method'], value: 'net' },
    leadsTo: { report: 'orders', by: { method: 'method' } },
  },
  orders: { name: 'Orders', group: 'sales', leadsTo: { order: 'orderId' } },
  occupancy: {
    name: 'Occupancy',
    group: 'house',
    period: 'none',
    chart: { as: 'bars', by: ['event'], value: 'full' },
    leadsTo: { report: 'pace', by: { eventId: 'eventId' } },
  },
  stock: {
    name: 'Left to sell',
    group: 'house',
    period: 'none',
    chart: { as: 'bars', by: ['event', 'starts', 'area'], value: 'left', of: 'capacity' },
    leadsTo: { report: 'seats', by: { eventId: 'eventId' } },
  },
  seats: { name: 'Seats', group: 'house', period: 'none', needsEvent: true, showsHouse: true },
  pace: {
    name: 'Pace',
    group: 'house',
    period: 'none',
    needsEvent: true,
    comparesEvents: true,
    chart: { as: 'line', by: ['days'], value: 'full' },
  },
  settlement: {
    name: 'Settlement',
    group: 'house',
    period: 'none',
    needsEvent: true,
    chart: { as: 'bars', by: ['ticket', 'price'], value: 'gross' },
  },
  statement: { name: 'Promoter’s statement', group: 'house', period: 'none' },
  'due-back': {
    name: 'Due back',
    group: 'corrections',
    period: 'none',
    leadsTo: { order: 'orderId' },
    none: {
      title: 'Nobody is owed money',
      body: 'Orders of cancelled events stand here until they are paid back.',
    },
  },
  corrections: { name: 'Refunds and comps', group: 'corrections' },
  abandoned: {
    name: 'Abandoned baskets',
    group: 'corrections',
    chart: { as: 'bars', by: ['event', 'step'], value: 'tickets' },
    none: {
      title: 'No basket came to nothing',
      body: 'One that is put back or runs out of time is told of here.',
    },
  },
}

/** A report's default period. */
export const usualPeriod = ({ period }: ReportPage): NamedPeriod =>
  period === undefined ? '28-days' : period === 'none' ? 'everything' : period

export const pathOf = (report: ReportName) => `/reports/${report}`
