import { Etcd3 } from 'etcd3'
import { type BulkEntry, writeAll } from '../../cluster/etcd/bulk'
import type { Invocation } from '../../hosts/cli/command'
import { startCluster, type TestCluster } from '../testing/cluster'
import { nodesOf, pairsOf } from './flags'
import { type BenchPair, compare, interleavedPairs, report } from './measure'
import { populationOf } from './population'

/** Enough keys to keep each way of writing busy for about half a second. */
const keysAtOnce = 25_600
const keysOneByOne = 256

/** Keys per second. `writing` uses prepared keys; `populating` generates them while it writes, as populate does. */
interface Rates {
  writing: number
  populating: number
}

/**
 * `cli bench import` compares the writer in `populate` with a bare client that puts the same keys one by one, as TickETCD
 * did. `ratio` compares only the writing, while `populating` also counts the time we take to generate the keys. Runs on
 * its own cluster.
 */
export async function benchImport({ flags, values, io }: Invocation): Promise<number> {
  const count = pairsOf(values)
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  const client = new Etcd3({ hosts: cluster.endpoints })
  let seed = 0
  try {
    const pairs = await interleavedPairs<Rates>(count, {
      async ours() {
        const drawn = [...entriesOf(++seed, keysAtOnce)]
        const writing = await writeRate(cluster, drawn)
        return { writing, populating: await writeRate(cluster, entriesOf(++seed, keysAtOnce)) }
      },
      async raw() {
        const writing = await putRate(client, cluster.freshNamespace(), [...entriesOf(++seed, keysOneByOne)])
        return { writing, populating: writing }
      },
      onPair: (pair, index) => io.err(`${index + 1}/${count}: ${sentence(pair)}`),
    })
    const writing = report(
      'import',
      pairs.map(({ ours, raw }) => ({ ours: ours.writing, raw: raw.writing })),
    )
    const populating = compare(pairs, rates => rates.populating)
    if (flags.json) io.out(JSON.stringify({ ...writing, populating }))
    else
      io.out(
        `populate writes ${writing.ratio} times as fast as one put after another (${writing.interval.join(' to ')}), ` +
          `${populating.ratio.median} times with the drawing of its keys; median of ${count} pairs.`,
      )
    return 0
  } finally {
    client.close()
  }
}

function sentence({ ours, raw }: BenchPair<Rates>): string {
  const [written, drawn, put] = [ours.writing, ours.populating, raw.writing].map(Math.round)
  return `${written} keys a second, ${drawn} drawn too, beside ${put}`
}

async function writeRate(cluster: TestCluster, entries: Iterable<BulkEntry>): Promise<number> {
  const connection = cluster.connection()
  await connection.get('connected')
  const startedAt = performance.now()
  const { written } = await writeAll({ connection, entries })
  const perSecond = rate(written, startedAt)
  connection.close()
  return perSecond
}

async function putRate(client: Etcd3, namespace: string, entries: readonly BulkEntry[]): Promise<number> {
  const startedAt = performance.now()
  for (const { key, value } of entries) await client.put(namespace + key).value(value)
  return rate(entries.length, startedAt)
}

const rate = (keys: number, startedAt: number) => (1_000 * keys) / (performance.now() - startedAt)

/** The first keys of a population, in populate's default proportions. */
function* entriesOf(seed: number, count: number): Generator<BulkEntry> {
  const population = populationOf({ seed, events: 200, users: 1_000, purchases: 4_000 })
  let left = count
  for (const entry of population.entries()) {
    if (left-- <= 0) return
    yield entry
  }
}
