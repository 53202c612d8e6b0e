import { type ReportFilter, reportFilter } from '#shared/reports/contract'
import type { Connection } from '../../cluster/etcd/model'
import { venueDays } from '../../data/warehouse/venue-days'
import { CommandFailure, type Invocation } from './command'

const dayMs = 86_400_000

/** The flag for each filter field, and the value that it expects. */
const filterFlags = [
  ['from', 'from', 'a day such as 2026-11-20'],
  ['until', 'until', 'a day such as 2026-11-20'],
  ['productionId', 'production', 'a production id from "report by-production"'],
  ['eventId', 'event', 'an event id, such as salt-road-1'],
  ['eventType', 'type', 'an event type, such as Concert'],
  ['currency', 'currency', 'a code such as EUR'],
] as const

/** The report filter fields that were set by flags. */
export function givenFilter({ values }: Invocation): Partial<ReportFilter> {
  const given: Partial<ReportFilter> = {}
  for (const [field, flag, takes] of filterFlags) {
    if (values[flag] === undefined) continue
    const { data } = reportFilter.shape[field].safeParse(values[flag])
    if (data === undefined) throw new CommandFailure(`--${flag} takes ${takes}, not "${values[flag]}".`, 2)
    given[field] = data
  }
  const { from, until } = given
  if (from && until && from > until) throw new CommandFailure(`--from ${from} is after --until ${until}.`, 2)
  return given
}

/** Fills in the filter's date range, which defaults to the period from the first sale to today. */
export async function withDays(connection: Connection, given: Partial<ReportFilter>): Promise<ReportFilter> {
  const filter = { from: '1970-01-01', until: await today(connection), ...given }
  if (filter.from > filter.until)
    throw new CommandFailure(
      `--from ${filter.from} is after today's business day, ${filter.until}. Add --until.`,
      2,
    )
  return filter
}

/** The venue's current business day. In Auckland in the morning, this is a day ahead of the UTC date. */
async function today(connection: Connection): Promise<string> {
  const { momentOf } = await venueDays(connection)
  return new Date(momentOf(Date.now()).day * dayMs).toISOString().slice(0, 10)
}
