import { loadavg } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { writtenOf } from '#shared/imports/fates'
import { matchOf } from '#shared/imports/file/columns'
import { openTable } from '#shared/imports/file/table'
import { understand } from '#shared/imports/file/understand'
import { bringInParts } from '#shared/imports/in-parts'
import type { Invocation } from '../../hosts/cli/command'
import { createImports } from '../../services/imports/lists/service'
import { sellStanding } from '../testing/buying'
import { startCluster, type TestCluster } from '../testing/cluster'
import { startTerminal } from '../testing/terminal'
import { openSmallVenue } from '../testing/venue'
import { nodesOf } from './flags'

const sizes = { customers: [10_000, 100_000], tickets: [2_000, 20_000] }
type MigrationListKind = keyof typeof sizes
const saleEveryMs = 250

const rowsOf = {
  customers: {
    headings: 'Customer ID,First name,Last name,Email,Phone,Street,Postcode,Town,Newsletter',
    row: (n: number) =>
      `${n},Ada,Finch${n},ada${n}@example.org,030 ${5_000_000 + n},${n} Quay,24103,Kiel,yes`,
  },
  // Past performances of 500 tickets, in orders of two.
  tickets: {
    headings: 'Order,Barcode,Event,Date,Price,Name,Email',
    row: (n: number) =>
      `${n >> 1},B${n},Play ${Math.floor(n / 500)},2020-02-01 19:30,21.00,Ada Finch${n >> 1},ada${n >> 1}@example.org`,
  },
}

const fileOf = (kind: MigrationListKind, rows: number) =>
  [rowsOf[kind].headings, ...Array.from({ length: rows }, (_, n) => rowsOf[kind].row(n))].join('\n')

/** `cli bench move-in` times reading and writing customer and ticket lists while the same till is selling. */
export async function benchMoveIn({ flags, values, io }: Invocation): Promise<number> {
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const load = loadavg()[0]?.toFixed(1)
  const runs = []
  for (const kind of ['customers', 'tickets'] as const)
    for (const rows of sizes[kind]) runs.push(await moveIn(cluster, kind, rows))
  if (flags.json) io.out(JSON.stringify({ bench: 'move-in', runs, load }))
  else
    for (const run of runs)
      io.out(
        `${run.written} ${run.kind}: ${run.ms} ms; the slowest sale meanwhile ${run.slowestSaleMs} ms; load ${load}.`,
      )
  return runs.every(run => run.written === run.rows) ? 0 : 1
}

async function moveIn(cluster: TestCluster, kind: MigrationListKind, rows: number) {
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace), 2_000)
  await using till = await startTerminal(cluster, { namespace })
  const imports = createImports(till)
  const bytes = Buffer.from(fileOf(kind, rows))
  const { venue } = await imports.list({})

  const startedAt = performance.now()
  const table = openTable(bytes)
  const choices = { kind, answers: {}, fileName: 'old.csv', venue, nowMs: Date.now() } as const
  const { found } = understand(table, { ...choices, match: matchOf(table, kind) })
  let isDone = false
  let slowestSaleMs = 0
  async function sell() {
    while (!isDone) {
      const beganAt = performance.now()
      await sellStanding(till, 1)
      slowestSaleMs = Math.max(slowestSaleMs, Math.round(performance.now() - beganAt))
      await delay(saleEveryMs)
    }
  }
  const selling = sell()
  const bringing = { fileName: 'old.csv', isTrial: false, goesOn: () => true }
  const { fates } = await bringInParts(found, {
    ...bringing,
    bring: part => imports.bring(till.seller, part),
  }).finally(() => {
    isDone = true
  })
  const ms = Math.round(performance.now() - startedAt)
  await selling
  return { kind, rows, written: writtenOf(fates), ms, slowestSaleMs }
}
