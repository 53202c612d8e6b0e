import type { ReportName } from '#shared/domain/reports'
import type { Asked } from './rules/asked'
import type { NamedPeriod } from './rules/days'

/** How a report is drawn: `by` names its columns of what is told apart, `value` the one that is drawn. */
export interface ChartPlan {
  as: 'bars' | 'columns' | 'line' | 'heat'
  by: readonly string[]
  value: string
  /** The column that says what the value is a part of: bars stand in front of it, the longest first. */
  of?: string
}

/** What a report's own page adds to what stands in shared/domain/reports.ts. */
export interface ReportPage {
  /** In the navigation. */
  name: string
  group: 'today' | 'sales' | 'house' | 'corrections'
  chart?: ChartPlan
  /** Shown unless somebody chooses; `none` for what is told as it stands now, whenever it was sold. */
  period?: NamedPeriod | 'none'
  /** What the page says when it has no rows, where they are not sales. */
  none?: { title: string; body: string }
  /** It is about one event: without one, the page asks for it. */
  needsEvent?: true
  /** Above its table stands the house, every seat by when it was sold. */
  showsHouse?: true
  /** Beside the event stands the last one like it, or another that somebody chooses. */
  comparesEvents?: true
  /** Where a row leads: to another report, about what the row's columns say; or to the order that a column names. */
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

/** What is shown of a report unless somebody chooses. */
export const usualPeriod = ({ period }: ReportPage): NamedPeriod =>
  period === undefined ? '28-days' : period === 'none' ? 'everything' : period

export const pathOf = (report: ReportName) => `/reports/${report}`
