import type { ReportQuestion } from '#shared/reports/contract'
import { columnsOf, type ReportName } from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import { type EventReportName, readForEveryEvent, readReports } from '../../data/warehouse/reports/read'
import type { Store } from '../../data/warehouse/store'
import { readDay } from '../../data/warehouse/summary/workbook'
import { FigureTable } from './figure-table'

/** Selects the reports for one currency. `day` selects that day's summary and the liabilities at the end of the day. */
export interface Scope {
  currency: string
  day?: string
}

interface ReportCheckSpec {
  /** The columns that identify a row. Rows with the same values are summed. */
  by?: string[]
  /** The report is on a single event, so its rows are keyed by event. */
  isOfEvent?: true
  /** Compare only the rows that both sides have, because the report lists only the latest orders or upcoming events. */
  isPartial?: true
}

/** How each report is compared, or null if it cannot be calculated from orders alone. */
export const checks: Record<ReportName, ReportCheckSpec | null> = {
  overview: {},
  'by-day': { by: ['day'] },
  'by-order': { by: ['day'] },
  'by-hour': { by: ['weekday', 'hour'] },
  'by-seller': { by: ['seller'] },
  'by-channel': { by: ['channel'] },
  'by-terminal': { by: ['terminal'] },
  'by-event': { by: ['eventId'] },
  'by-event-type': {},
  performances: null,
  'by-production': { by: ['productionId'] },
  'tickets-by-production': { by: ['productionId', 'priceKey'] },
  'occupancy-by-production': null,
  'stock-by-production': null,
  'attendance-by-production': null,
  'abandoned-by-production': null,
  'due-by-production': {},
  'due-by-date': { by: ['orderId'] },
  received: { by: ['method'] },
  'by-time': { by: ['hour'] },
  'with-comps': { by: ['eventId'] },
  'by-ticket-type': { by: ['priceKey'] },
  'by-method': { by: ['method'] },
  load: { by: ['hour'] },
  corrections: { by: ['what'], isPartial: true },
  orders: { by: ['orderId'], isPartial: true },
  occupancy: { by: ['eventId'], isPartial: true },
  stock: { by: ['eventId'], isPartial: true },
  seats: { isOfEvent: true },
  settlement: { isOfEvent: true },
  statement: { by: ['eventId'] },
  'statement-dates': { by: ['eventId'] },
  'statement-sales': { by: ['price', 'each'] },
  'statement-cards': { by: ['eventId'] },
  'statement-holds': null,
  'due-back': { by: ['orderId'] },
  'by-goods': { by: ['what'] },
  donors: null,
  'by-shift': null,
  'cash-without-shift': null,
  'card-payments': null,
  'stripe-by-till': null,
  bookings: { by: ['day', 'account', 'basisPoints'] },
  journal: { by: ['day', 'account', 'basisPoints'] },
  tax: { by: ['basisPoints'] },
  'added-tax': { by: ['name', 'rate'] },
  'closed-months': null,
  owed: { by: ['account'] },
  safe: null,
  receivables: { by: ['orderId'] },
  advance: null,
  abandoned: null,
  customers: { by: ['customerId'] },
  audience: {},
  'first-visits': { by: ['productionId'] },
  attendance: null,
  'door-exceptions': null,
  pace: null,
  runs: null,
  upcoming: null,
  'run-dates': { by: ['eventId'] },
  // A day gets a row even if its only transaction was the payment of a debt. That row repeats the totals.
  'run-pace': { by: ['productionId', 'day'], isPartial: true },
  'run-zones': { by: ['zone'] },
  'run-prices': { by: ['priceName'] },
  'run-weekdays': { by: ['playsOn'] },
  'run-seats': null,
  'seats-packed': null,
}
const checkedNames = (Object.keys(checks) as ReportName[]).filter(name => checks[name])

/** A report's rows. `eventId` is set for a report on a single event. */
export interface ReportedRows {
  name: ReportName
  rows: readonly ReportValue[][]
  eventId?: string
}

/** The reports of a scope, or only `report`. The reports on a single event are read for each of `eventIds`. */
export interface WantedReports extends Scope {
  report?: ReportName
  eventIds: readonly string[]
}

export async function reported(
  store: Store,
  { currency, day, report, eventIds }: WantedReports,
): Promise<ReportedRows[]> {
  const read = (questions: readonly ReportQuestion[]) => readReports(store, questions, Date.now())
  if (day) {
    const summary = (await readDay(read, day)).filter(page => page.currency === currency)
    const owed = await read([{ names: ['owed'], filter: { from: day, until: day, currency } }])
    return [...summary, ...owed].flatMap(page => page.reports)
  }
  const filter = { from: '1970-01-01', until: '9999-12-31', currency }
  const names = report ? [report] : checkedNames
  const ofEvents: [ReportName, Map<string, ReportValue[][]>][] = []
  for (const name of names.filter(isOfEvent))
    ofEvents.push([name, await readForEveryEvent(store, name, filter)])
  const pages = await read([{ names: names.filter(name => !isOfEvent(name)), filter }])
  return [
    ...eventIds.flatMap(eventId =>
      ofEvents.map(([name, rows]) => ({ name, eventId, rows: rows.get(eventId) ?? [] })),
    ),
    ...pages.flatMap(page => page.reports),
  ]
}

const isOfEvent = (name: ReportName): name is EventReportName => checks[name]?.isOfEvent === true

/** The figures that the reports show in the columns that `expected` has. */
export function figuresIn(reports: readonly ReportedRows[], expected: FigureTable): FigureTable {
  const figures = new FigureTable()
  for (const { name, rows, eventId } of reports) {
    const columns = columnsOf(name)
    const naming = columns.filter(({ key }) => checks[name]?.by?.includes(key))
    const compared = columns.filter(({ key }) => expected.hasColumn(name, key))
    for (const row of rows) {
      const amounts: Record<string, number> = {}
      for (const { key, at } of compared) amounts[key] = Number(row[at])
      figures.add(name, eventId ?? naming.map(({ at }) => row[at]).join(' '), amounts)
    }
  }
  return figures
}
