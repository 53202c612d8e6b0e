import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Invocation } from '../../cli/command'
import { importShop } from '../../cli/transfer/ticketcd/import-shop'
import { type Entry, writeAll } from '../../cluster/bulk'
import { startCluster } from '../../testing/cluster'
import { ticketcdData } from '../../testing/ticketcd-data'
import { nodesOf, pairsOf } from './flags'
import { interleavedPairs, report } from './measure'

/** A little over 10,000 aggregates, with 3,900 purchases of three tickets on average. */
const size = { users: 1_950, events: 210 }

/**
 * `cli bench ticketcd`: the seconds from the file to the last key, with a hash for each password, beside writing the
 * same keys ready-made and unchecked. Runs on its own cluster.
 */
export async function benchTicketcd(invocation: Invocation): Promise<number> {
  const { flags, values, io } = invocation
  const count = pairsOf(values)
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const folder = await mkdtemp(join(tmpdir(), 'bench-ticketcd-'))
  const path = join(folder, 'data.json')
  const data = ticketcdData(size)
  const entries: Entry[] = []

  async function ours(): Promise<number> {
    const namespace = cluster.freshNamespace()
    const where = { ...flags, endpoints: cluster.endpoints, namespace }
    const startedAt = performance.now()
    const { result, lines } = await importShop.run(path, { ...invocation, flags: where, values: {} })
    const seconds = secondsSince(startedAt)
    if (result.written !== Object.keys(data).length) throw new Error(lines.join('\n'))
    if (entries.length === 0)
      for await (const { kvs } of cluster.connection(namespace).pages(''))
        for (const kv of kvs) entries.push(kv)
    return seconds
  }

  async function raw(): Promise<number> {
    if (entries.length === 0) await ours()
    const startedAt = performance.now()
    await writeAll({ connection: cluster.connection(), entries })
    return secondsSince(startedAt)
  }

  try {
    await writeFile(path, JSON.stringify(data, null, 2))
    const pairs = await interleavedPairs(count, {
      ours,
      raw,
      onPair: (pair, n) =>
        io.err(`${n + 1}/${count}: ${pair.ours.toFixed(2)} s beside ${pair.raw.toFixed(2)} s`),
    })
    const result = {
      ...report('ticketcd', pairs),
      aggregates: Object.keys(data).length,
      keys: entries.length,
    }
    const sentence = `${result.aggregates} aggregates come in within ${result.ours.median} s; their ${result.keys} keys alone take ${result.raw.median} s. Median of ${count} pairs.`
    io.out(flags.json ? JSON.stringify(result) : sentence)
    return 0
  } finally {
    await rm(folder, { recursive: true })
  }
}

const secondsSince = (startedAt: number) => (performance.now() - startedAt) / 1_000
