import { type DuckDBConnection, type DuckDBValue, JSDuckDBValueConverter } from '@duckdb/node-api'
import { businessDays, dayNumber, dayText } from '#shared/base/business-day'
import { instantAt, laterOnClock, localAt } from '#shared/base/local-time'
import type { ReportColumnKind } from '#shared/reports/column'
import type { ReportFilter, ReportPage, ReportQuestion } from '#shared/reports/contract'
import { columnsOf, type ReportName, type TableColumn } from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import type { Store } from '../store'
import type { VenueCalendar } from '../venue-days'
import { sharedAudienceRows } from './audience-queries'
import { giftsOwed, sharedBookRows } from './book-queries'
import { everyEvent } from './event-scope'
import { seatsQuery } from './occupancy-queries'
import { chosen, queries } from './queries'
import type { Found, ReportPart } from './shared-rows'
import { settlementQuery } from './statement-queries'

/**
 * Runs all the queries for one page at the store's current revision.
 * @param venue its calendar says which day it is, and its currency is used when there are no sales or events yet
 */
export function readReports(
  store: Store,
  questions: readonly ReportQuestion[],
  now: number,
  venue: Omit<VenueCalendar, 'name'> = {
    timeZone: 'UTC',
    momentOf: businessDays('UTC'),
    currency: undefined,
  },
): Promise<ReportPage[]> {
  const at = new Date(now).toISOString()
  return store.read(async reader => {
    const [loaded] = (await reader.runAndReadAll('SELECT revision FROM loaded')).getRows()
    const found = await reader.runAndReadAll(
      `SELECT currency FROM (SELECT currency, total_minor FROM orders UNION ALL SELECT currency, 0 FROM ${giftsOwed})
       GROUP BY currency ORDER BY sum(total_minor) DESC, count(*) DESC, currency`,
    )
    const stamp = { revision: Number(loaded?.[0] ?? 0), at }
    const currencies = found.getRows().map(([name]) => String(name))
    const pages: ReportPage[] = []
    for (const { names, filter } of questions) {
      const currency =
        filter.currency ??
        (await currencyOf(reader, filter)) ??
        currencies[0] ??
        (await usualCurrency(reader)) ??
        venue.currency ??
        'EUR'
      const parameters: Parameters = {
        productionId: null,
        eventId: null,
        ...filter,
        eventIds: JSON.stringify(filter.eventIds),
        against: JSON.stringify(filter.against ?? {}),
        cutOff: filter.isUpToNow ? sameMinuteOn(filter.until, now, venue) : null,
        currency,
        now: at,
        firstDay: venue.firstDay ?? 1,
        today: dayText(venue.momentOf(now).day),
      }
      const beginning = chosen(
        filter,
        currencies.some(name => name !== currency),
      )
      const read: ReportPage['reports'] = []
      const answers = new Map<string, Found>()
      for (const name of names) {
        const query = queries[name]
        const sql = `${beginning} ${typeof query === 'string' ? query : query(filter)}`
        const answer = answers.get(sql) ?? (await run(reader, sql, parameters))
        answers.set(sql, answer)
        read.push(reportOf(name, answer, filter))
      }
      pages.push({ ...stamp, currency, currencies, reports: read })
    }
    return pages
  })
}

/** The end of the minute at which the venue's clocks showed the current time on an earlier business day. */
function sameMinuteOn(day: string, now: number, { timeZone, momentOf }: Omit<VenueCalendar, 'name'>): string {
  const local = laterOnClock(localAt(now, timeZone), (dayNumber(day) - momentOf(now).day) * 86_400_000)
  return new Date((instantAt(local, timeZone) ?? now) + 60_000).toISOString()
}

/** The currency of the filter's production, if it names one. */
async function currencyOf(reader: DuckDBConnection, { productionId }: ReportFilter) {
  if (productionId === undefined) return undefined
  const found = await reader.runAndReadAll(
    'SELECT arg_min(currency, starts_at) FROM events WHERE production_id = $1',
    [productionId],
  )
  return found.getRows()[0]?.[0]?.toString()
}

async function usualCurrency(reader: DuckDBConnection): Promise<string | undefined> {
  const found = await reader.runAndReadAll('SELECT mode(currency ORDER BY currency) FROM events')
  return found.getRows()[0]?.[0]?.toString()
}

type Parameters = Record<string, string | number | boolean | null | undefined>

/** The rows of one report, with columns in the order given in shared/reports/reports. */
export async function readReport(
  store: Store,
  name: ReportName,
  filter: ReportFilter,
): Promise<ReportValue[][]> {
  const [page] = await readReports(store, [{ names: [name], filter }], Date.now())
  return page?.reports[0]?.rows ?? []
}

const eventQueries = { seats: seatsQuery, settlement: settlementQuery }
export type EventReportName = keyof typeof eventQueries

/**
 * The rows that a report on a single event has for each event, keyed by event id. One query for all events costs no more
 * than a few for one event each, because most of their time goes into planning.
 */
export function readForEveryEvent(
  store: Store,
  name: EventReportName,
  filter: { from: string; until: string; currency: string },
): Promise<Map<string, ReportValue[][]>> {
  return store.read(async reader => {
    const sql = `${chosen(filter, true)} ${eventQueries[name](everyEvent)}`
    const byEvent = new Map<string, ReportValue[][]>()
    const found = await run(reader, sql, filter)
    for (const [at, row] of reportOf(name, found, filter).rows.entries()) {
      const eventId = String(found.value(at, row.length))
      const rows = byEvent.get(eventId) ?? []
      byEvent.set(eventId, rows)
      rows.push(row)
    }
    return byEvent
  })
}

async function run(reader: DuckDBConnection, sql: string, parameters: Parameters): Promise<Found> {
  const used = Object.entries(parameters).flatMap(([parameter, value]) =>
    new RegExp(`\\$${parameter}\\b`).test(sql) ? [[parameter, value ?? null] as const] : [],
  )
  const result = await reader.runAndReadAll(sql, Object.fromEntries(used))
  const [count, types] = [result.currentRowCount, result.columnTypes()]
  const columns = types.map(
    type => (value: DuckDBValue) => JSDuckDBValueConverter(value, type, JSDuckDBValueConverter),
  )
  const value = (row: number, column: number) => columns[column]?.(result.value(column, row))
  const rows = (most = count) =>
    Array.from({ length: Math.min(most, count) }, (_, row) => types.map((_, column) => value(row, column)))
  return { count, value, rows }
}

const sharedRows = { ...sharedAudienceRows, ...sharedBookRows }

function reportOf(name: ReportName, found: Found, filter: ReportFilter): ReportPage['reports'][number] {
  const columns = columnsOf(name)
  const plainRow = (row: unknown[]) => columns.map(({ at, kind }) => plain(row[at], kind))
  const { rows, whole } = sharedRows[name]?.(found, filter) ?? firstRows(found, columns, filter)
  return {
    name,
    rows: rows.map(plainRow),
    ...(whole && { whole: { ...whole, totals: whole.totals.map(plainRow) } }),
  }
}

function firstRows(found: Found, columns: readonly TableColumn[], { mostRows }: ReportFilter): ReportPart {
  const { count } = found
  const rows = found.rows(mostRows)
  if (rows.length === count) return { rows }
  const totalOf = ({ at }: TableColumn) => {
    let total = 0
    for (let row = 0; row < count; row++) total += Number(found.value(row, at))
    return total
  }
  return {
    rows,
    whole: { count, totals: [columns.map(column => (column.isSummed ? totalOf(column) : null))] },
  }
}

function plain(value: unknown, kind: ReportColumnKind): ReportValue {
  if (value === null || value === undefined) return null
  if (value instanceof Date) return kind === 'day' ? value.toISOString().slice(0, 10) : value.toISOString()
  return kind === 'text' ? String(value) : Number(value)
}
