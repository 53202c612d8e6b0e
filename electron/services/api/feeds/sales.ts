import type { Asked } from '#shared/contract/api/index'
import type { ReportPage, ReportValue } from '#shared/contract/reports'
import { csvFile, csvText } from '#shared/domain/csv'
import { currencyDigits } from '#shared/domain/currencies'
import { type ReportColumnKind, reports } from '#shared/domain/reports'
import { Refusal } from '#shared/errors/refusals'
import type { Warehouse } from '../../../warehouse'

/** How long a call waits for the reporting copy, which is opened at its first use. */
const patienceMs = 30_000

/** A report of the sales up to `revision` as CSV, with the rows of every currency. */
export async function salesFeed(
  warehouse: Pick<Warehouse, 'read' | 'state' | 'changed'>,
  revision: number,
  { by, from = '1970-01-01', until = '2999-12-31', eventId }: Asked<'getSales'>,
): Promise<string> {
  const signal = AbortSignal.timeout(patienceMs)
  for (
    let copy = warehouse.state();
    copy.phase !== 'live' || copy.revision < revision;
    copy = warehouse.state()
  ) {
    if (copy.phase === 'failed' || signal.aborted) throw new Refusal('REPORTS_NOT_READY', {})
    await warehouse.changed(copy, signal)
  }
  const name = `by-${by}` as const
  const question = (currency?: string) => ({ names: [name], filter: { from, until, eventId, currency } })
  const [{ currencies = [] } = {}] = await warehouse.read([question()])
  return salesCsv(name, currencies.length > 0 ? await warehouse.read(currencies.map(question)) : [])
}

export function salesCsv(name: keyof typeof reports, pages: readonly ReportPage[]): string {
  const columns: [string, { kind: ReportColumnKind }][] = Object.entries(reports[name])
  const lines = pages.flatMap(({ currency, reports: [report] }) =>
    (report?.rows ?? []).map(row => [
      ...columns.map(([, { kind }], at) => cell(row[at], kind, currency)),
      currency,
    ]),
  )
  return csvFile([[...columns.map(([column]) => column), 'currency'], ...lines], { decimalMark: '.' })
}

function cell(value: ReportValue | undefined, kind: ReportColumnKind, currency: string): string {
  if (typeof value !== 'number') return csvText(value ?? '')
  const digits = currencyDigits(currency)
  return kind === 'money' ? (value / 10 ** digits).toFixed(digits) : String(value)
}
