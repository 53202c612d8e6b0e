import { stat } from 'node:fs/promises'
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { nodeDataPath } from '../../../cluster/etcd/local/node-arguments'
import { type Random, seededRandom } from '../../../services/demo/venue/random'
import { ensureBuilt } from '../../testing/built'
import type { Computer } from '../../testing/computers/computer'
import { lackedAt, openVenueAt, Site, untilThree } from '../../testing/computers/site'
import { until } from '../../testing/computers/until'
import { keepSelling } from './cashier'
import { type ComputerFaultContext, faults } from './faults'

interface ComputerChaosOptions {
  seed: number
  /** Every fault is injected once per round. Rounds continue until this many orders have been made. */
  orders: number
  /** The number of orders that the venue starts with. */
  purchases: number
  signal?: AbortSignal
  onProgress(sentence: string): void
}

/** Builds a three-computer venue while sales continue, then injects failures into whole computers and their connections. */
export async function runOnComputers({ seed, orders, purchases, signal, onProgress }: ComputerChaosOptions) {
  await ensureBuilt()
  using site = new Site()
  const random = seededRandom(seed, 'computers')
  const office = await openVenueAt(site.add('office'), 3)
  if (purchases > 0)
    await office.command(
      'populate',
      `--purchases=${purchases}`,
      `--events=${Math.ceil(purchases / 100)}`,
      `--seed=${seed}`,
    )
  const megabytes = Math.round(
    (await stat(join(nodeDataPath(join(office.dataDir, 'etcd', 'node-1')), 'member/snap/db'))).size / 1e6,
  )
  const audit = () => office.command<{ orders: number }>('audit')
  const before = (await audit()).orders - office.sold.length

  const seconds: Record<string, number[]> = {}
  function note(name: string, ms: number): void {
    seconds[name] = [...(seconds[name] ?? []), Math.round(ms / 100) / 10]
    onProgress(`${name}: ${seconds[name].at(-1)} s, at a load of ${loadavg()[0]?.toFixed(1)}`)
  }
  const all: [Computer, ...Computer[]] = [office]
  const sold = () => all.reduce((sum, { sold }) => sum + sold.length, 0)
  const over = new AbortController()
  const cashiers = [keepSelling(office, over.signal)]
  let struck = 0
  try {
    const begunAt = performance.now()
    for (const name of ['foyer', 'bar']) {
      // The second computer invites the third.
      const joined = await site.join(name, all.at(-1) ?? office)
      all.push(joined)
      cashiers.push(keepSelling(joined, over.signal))
    }
    await office.command('computers', '--votes', '3')
    note('from one computer to three votes', performance.now() - begunAt)
    do {
      for (const [name, fault] of random.shuffled(Object.entries(faults))) {
        signal?.throwIfAborted()
        note(name, await fault(await calmStage(all, random)))
        struck++
      }
    } while (sold() < orders)
    await calmStage(all, random)
  } finally {
    over.abort()
  }
  for (const finish of await Promise.all(cashiers)) await finish()
  const saleMs = await salesInTurns(await calmStage(all, random))
  const lost = (await lackedAt(...all)).length
  // The audit throws if a place is sold twice.
  const duplicated = (await audit()).orders - before - (sold() - lost)
  return {
    seed,
    orders: sold(),
    faults: struck,
    lost,
    duplicated,
    seconds,
    saleMs,
    megabytes,
    ok: lost === 0 && duplicated === 0,
  }
}

function calmStage(all: Computer[], random: Random): Promise<ComputerFaultContext> {
  return until('one computer leads', async () => {
    await Promise.all(all.map(one => one.sell()))
    const topologies = await Promise.all(all.map(untilThree))
    const leader = all.find((_, at) =>
      topologies[at]?.computers.some(({ isThis, node }) => isThis && node === 'leads'),
    )
    const follower = random.shuffled(all).find(one => one !== leader)
    return leader && follower && { all, leader, follower, random }
  })
}

/** The median time of a sale, both directly at the leader's node and at the same node through two node agents. */
async function salesInTurns({ leader, follower }: ComputerFaultContext) {
  const pairs: number[][] = []
  const timed = async (one: Computer, at = performance.now()) => one.sell().then(() => performance.now() - at)
  while (pairs.length < 201) pairs.push([await timed(leader), await timed(follower)])
  const medianOf = (side: number) => pairs.map(pair => pair[side] ?? 0).sort((a, b) => a - b)[100] ?? 0
  return { direct: medianOf(0), forwarded: medianOf(1) }
}
