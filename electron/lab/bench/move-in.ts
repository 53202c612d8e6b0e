import { loadavg } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { matchOf } from '#shared/imports/file/columns'
import { openTable } from '#shared/imports/file/table'
import { understand } from '#shared/imports/file/understand'
import { bringInParts, writtenOf } from '#shared/imports/in-parts'
import type { Invocation } from '../../cli/command'
import { createImports } from '../../services/imports/lists/service'
import { sellStanding } from '../../testing/buying'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { openSmallHouse } from '../../testing/house'
import { startTerminal } from '../../testing/terminal'
import { nodesOf } from './flags'

const sizes = [10_000, 100_000]
const saleEveryMs = 250

const fileOf = (rows: number) =>
  [
    'Customer ID,First name,Last name,Email,Phone,Street,Postcode,Town,Newsletter',
    ...Array.from(
      { length: rows },
      (_, n) => `${n},Ada,Finch${n},ada${n}@example.org,030 ${5_000_000 + n},${n} Quay,24103,Kiel,yes`,
    ),
  ].join('\n')

/** `cli bench move-in`: the time to read and write a list of customers, while the same till sells. */
export async function benchMoveIn({ flags, values, io }: Invocation): Promise<number> {
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const load = loadavg()[0]?.toFixed(1)
  const runs = []
  for (const rows of sizes) runs.push(await moveIn(cluster, rows))
  if (flags.json) io.out(JSON.stringify({ bench: 'move-in', runs, load }))
  else
    for (const run of runs)
      io.out(
        `${run.written} customers: ${run.ms} ms; the slowest sale meanwhile ${run.slowestSaleMs} ms; load ${load}.`,
      )
  return runs.every((run, n) => run.written === sizes[n]) ? 0 : 1
}

async function moveIn(cluster: TestCluster, rows: number) {
  const namespace = cluster.freshNamespace()
  await openSmallHouse(cluster.connection(namespace), 2_000)
  await using till = await startTerminal(cluster, { namespace })
  const imports = createImports(till)
  const bytes = Buffer.from(fileOf(rows))
  const { house } = await imports.list({})

  const startedAt = performance.now()
  const table = openTable(bytes)
  const choices = { kind: 'customers', answers: {}, fileName: 'old.csv', house, nowMs: Date.now() } as const
  const { found } = understand(table, { ...choices, match: matchOf(table, 'customers') })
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
  return { written: writtenOf(fates), ms, slowestSaleMs }
}
