import { writeAll } from '../../../cluster/etcd/bulk'
import { createPopulation } from '../../../hosts/cli/populate/population'
import { completeSettings } from '../../../hosts/cli/populate/settings'
import { startCluster } from '../../testing/cluster'
import { countOf, nodesOf } from '../flags'
import { inTurns, type Run, type Setting } from '../harness'
import { startTerminals } from './terminals'

/** Short, so that the measurement itself adds few orders. */
const loadMs = 100
const warmUps = 5

/** The same length as a real password hash. Nobody signs in with it. */
const placeholderHash = `$argon2id$v=19$m=19456,t=2,p=1$${'A'.repeat(22)}$${'A'.repeat(43)}`

/** Tests whether sales get slower as orders accumulate. Each size has its own cluster, because namespaces share a store. */
export async function prepareSlope(setting: Setting): Promise<Run> {
  const many = countOf(setting.values, 'orders', 50_000, 100)
  const few = Math.round(many / 100)
  const sides = [await sellingAfter(few, setting), await sellingAfter(many, setting)]
  await inTurns(sides, warmUps)
  return async () => {
    const [fewMs = 0, manyMs = 0] = (await inTurns(sides, 1)).flat()
    return [
      { what: `a sale after ${few} orders, p50`, seen: fewMs, unit: 'ms' },
      { what: `a sale after ${many} orders, p50`, seen: manyMs, unit: 'ms' },
      { what: 'the second ÷ the first', seen: manyMs / fewMs, unit: '' },
    ]
  }
}

/** Starts a terminal in a venue with `purchases` orders. @returns a function that sells, and gives the median time */
async function sellingAfter(purchases: number, { values, running }: Setting) {
  const cluster = await startCluster({ nodes: nodesOf(values) })
  running.atEnd(async () => cluster[Symbol.asyncDispose]())
  const namespace = cluster.freshNamespace()
  const events = Math.max(10, Math.ceil(purchases / 2_500))
  const venue = {
    purchases,
    events,
    users: 1_000,
    seatedProbability: 0,
    ticketsMin: 10_000,
    ticketsMax: 20_000,
  }
  const population = createPopulation(completeSettings(venue, '2026-11-20'), placeholderHash)
  await writeAll({ connection: cluster.connection(namespace), entries: population.entries() })
  const terminals = await startTerminals(cluster, { count: 1, way: 'held', watching: false, namespace })
  running.atEnd(async () => terminals[Symbol.asyncDispose]())
  return async () => (await terminals.sell(loadMs)).p50Ms
}
