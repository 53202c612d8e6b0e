import { businessDays } from '#shared/base/business-day'
import type { ReportFilter } from '#shared/reports/contract'
import { type ReportName, reports } from '#shared/reports/reports'
import { startLoader } from '../../data/warehouse/loader'
import { readReport } from '../../data/warehouse/reports/read'
import { openStore } from '../../data/warehouse/store'
import { caughtUp } from './caught-up'
import { quietLog } from './log'
import { startTerminal, type TestTerminal } from './terminal'
import { openSmallVenue } from './venue'
import { workerCluster } from './worker-cluster'

/** The small venue with one till, and a reporting copy of its sales. */
export interface ReportingVenue extends AsyncDisposable {
  till: TestTerminal
  /** Waits until all earlier sales are in the reports. */
  caughtUp(): Promise<void>
  /** A report's rows as objects keyed by column name. Covers today's sales unless overridden by `filter`. */
  read(name: ReportName, filter?: Partial<ReportFilter>): Promise<Record<string, unknown>[]>
}

export async function openReportingVenue(): Promise<ReportingVenue> {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const connection = cluster.connection(namespace)
  await openSmallVenue(connection)
  const till = await startTerminal(cluster, { namespace })
  const store = await openStore(':memory:', 'UTC')
  const loader = await startLoader({
    connection,
    store,
    momentOf: businessDays('UTC', '00:00'),
    log: quietLog,
    onState: () => {},
  })
  const today = () => new Date().toISOString().slice(0, 10)
  // Midnight may pass while a test file runs.
  const openedOn = today()
  return {
    till,
    caughtUp: () => caughtUp(connection, loader),
    async read(name, filter) {
      const rows = await readReport(store, name, { from: openedOn, until: today(), ...filter })
      const columns = Object.keys(reports[name])
      return rows.map(row => Object.fromEntries(columns.map((column, at) => [column, row[at]])))
    },
    async [Symbol.asyncDispose]() {
      await loader.close()
      store.close()
      await till[Symbol.asyncDispose]()
    },
  }
}
