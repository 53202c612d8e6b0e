import { DuckDBInstance } from '@duckdb/node-api'
import { type ReportName, reportNames } from '#shared/reports/reports'
import { readReport } from '../../../data/warehouse/reports/read'
import { openStore } from '../../../data/warehouse/store'
import { percentile } from '../latencies'

/** How long one report takes, in milliseconds. */
export interface ReportTime {
  name: ReportName
  p50Ms: number
  p95Ms: number
}

/**
 * Duplicates a copy's sales onto the same weekdays of earlier weeks, until it has at least `count` tickets.
 * @param file the store's file, which must not be open
 * @returns how many tickets the copy has
 */
export async function repeatSales(file: string, count: number): Promise<number> {
  const database = await DuckDBInstance.create(file)
  const writer = await database.connect()
  const countOf = async () =>
    Number((await writer.runAndReadAll('SELECT count(*) FROM tickets')).getRows()[0]?.[0])
  const times = Math.ceil(count / (await countOf()))
  for (const table of ['tickets', 'payments', 'orders'])
    await writer.run(`
      INSERT INTO ${table} SELECT * EXCLUDE (n) REPLACE (order_id || '-' || n AS order_id, day - (7 * n)::INTEGER AS day)
      FROM ${table}, range(1, ${times}) AS weeks(n)`)
  await writer.run('CHECKPOINT')
  const tickets = await countOf()
  writer.closeSync()
  database.closeSync()
  return tickets
}

const ofOneEvent: readonly ReportName[] = ['settlement', 'pace', 'seats', 'seats-packed', 'by-order']

/** Runs every report over the full date range, `times` times in a row. */
export async function measureEachReport(
  file: string,
  venueTime: string,
  times: number,
): Promise<ReportTime[]> {
  const store = await openStore(file, venueTime)
  const always = { from: '0001-01-01', until: '9999-12-31' }
  try {
    const [most] = await readReport(store, 'by-event', always)
    const eventId = String(most?.[0])
    const taken = new Map<ReportName, number[]>(reportNames.map(name => [name, []]))
    for (let n = -1; n < times; n++)
      for (const name of reportNames) {
        const filter = ofOneEvent.includes(name) || name.startsWith('run-') ? { ...always, eventId } : always
        const from = performance.now()
        await readReport(store, name, filter)
        // The first round is not counted, because it loads the file.
        if (n >= 0) taken.get(name)?.push(performance.now() - from)
      }
    return [...taken].map(([name, ms]) => ({ name, p50Ms: percentile(ms, 0.5), p95Ms: percentile(ms, 0.95) }))
  } finally {
    store.close()
  }
}
