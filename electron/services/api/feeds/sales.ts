import type { ApiInput } from '#shared/api/http/index'
import { dayNumber, dayText } from '#shared/base/business-day'
import { csvFile, csvLines, csvText } from '#shared/base/csv'
import { localAt } from '#shared/base/local-time'
import { amountText } from '#shared/base/money'
import { Refusal } from '#shared/contract/refusals'
import type { ReportColumnKind } from '#shared/reports/column'
import type { ReportFilter, ReportPage } from '#shared/reports/contract'
import { columnsOf, type ReportName } from '#shared/reports/reports'
import type { ReportValue } from '#shared/reports/value'
import type { Warehouse } from '../../../data/warehouse'

type SalesFeedWarehouse = Pick<Warehouse, 'read' | 'state' | 'changed'>

/** How long a call waits for the reporting copy, which is opened on first use. */
const patienceMs = 30_000
/** Orders are read in date ranges of about this many tickets each, so that the cashier's calls can run in between. */
const ticketsAtOnce = 5_000

/** A report of the sales up to `revision` as CSV, with the rows of every currency. */
export async function salesFeed(
  warehouse: SalesFeedWarehouse,
  { revision, timeZone }: { revision: number; timeZone: string },
  { by, decimals, from = '1970-01-01', until = '2999-12-31', eventId }: ApiInput<'getSales'>,
): Promise<string> {
  await reached(warehouse, revision)
  const name = `by-${by}` as const
  const format = { decimalMark: decimals === 'comma' ? ',' : '.', timeZone }
  const read = async (report: ReportName, filter: ReportFilter) =>
    (await warehouse.read([{ names: [report], filter: { ...filter, eventId } }]))[0]

  let text = csvFile([fileColumnsOf(name).map(({ key }) => key)], format)
  for (const currency of (await read('overview', { from, until }))?.currencies ?? []) {
    const days = by === 'order' ? rowsOf(await read('by-day', { from, until, currency })) : []
    for (const period of periodsOf({ from, until }, days))
      text += salesLines(name, { currency, rows: rowsOf(await read(name, { ...period, currency })) }, format)
  }
  return text
}

const rowsOf = (page: ReportPage | undefined) => page?.reports[0]?.rows ?? []

/** @throws Refusal `REPORTS_NOT_READY` */
async function reached(warehouse: SalesFeedWarehouse, revision: number): Promise<void> {
  const signal = AbortSignal.timeout(patienceMs)
  for (
    let copy = warehouse.state();
    copy.phase !== 'live' || copy.revision < revision;
    copy = warehouse.state()
  ) {
    if (copy.phase === 'failed' || signal.aborted) throw new Refusal('REPORTS_NOT_READY', {})
    await warehouse.changed(copy, signal)
  }
}

type SalesFeedPeriod = Pick<ReportFilter, 'from' | 'until'>

/** Splits a period into shorter ones with no gaps. @param days the period's rows from the `by-day` report */
export function periodsOf(
  { from, until }: SalesFeedPeriod,
  days: readonly ReportValue[][],
): SalesFeedPeriod[] {
  const starts = [from]
  let tickets = 0
  for (const [day, ofDay] of days) {
    if (tickets >= ticketsAtOnce) {
      starts.push(String(day))
      tickets = 0
    }
    tickets += Math.abs(Number(ofDay))
  }
  const ends = [...starts.slice(1).map(next => dayText(dayNumber(next) - 1)), until]
  return starts.map((start, n) => ({ from: start, until: ends[n] ?? until }))
}

interface FileColumn {
  key: string
  kind: ReportColumnKind | 'currency' | 'local' | 'percent'
  /** The index of the column's value in a report row. */
  at: number
}

/**
 * The currency comes right after the report's last figure. Newer columns are appended, so that existing columns keep
 * their positions. The last columns repeat timestamps and shares in human-readable form.
 */
function fileColumnsOf(name: ReportName): FileColumn[] {
  const own: FileColumn[] = columnsOf(name)
  const readable = own.flatMap(({ key, kind, at }): FileColumn[] => {
    if (kind === 'instant') return [{ key: `${key}Local`, kind: 'local', at }]
    return kind === 'share' ? [{ key: `${key}Percent`, kind: 'percent', at }] : []
  })
  const lastFigure = own.findLastIndex(({ kind }) => kind === 'money' || kind === 'share')
  return [...own.toSpliced(lastFigure + 1, 0, { key: 'currency', kind: 'currency', at: 0 }), ...readable]
}

/** The rows of a report in one currency, as lines of CSV. */
export function salesLines(
  name: ReportName,
  { currency, rows }: { currency: string; rows: readonly ReportValue[][] },
  format: { decimalMark: string; timeZone: string },
): string {
  const figure = (value: number, kind: FileColumn['kind']) =>
    kind === 'money'
      ? amountText(value, currency)
      : kind === 'percent'
        ? (value * 100).toFixed(1)
        : String(value)
  const cell = (value: ReportValue | undefined, kind: FileColumn['kind']) => {
    if (kind === 'currency') return currency
    if (typeof value === 'number') return figure(value, kind).replace('.', format.decimalMark)
    if (value && kind === 'local') return localAt(Date.parse(value), format.timeZone).replace('T', ' ')
    return csvText(value ?? '')
  }
  const columns = fileColumnsOf(name)
  return csvLines(
    rows.map(row => columns.map(({ at, kind }) => cell(row[at], kind))),
    format,
  )
}
