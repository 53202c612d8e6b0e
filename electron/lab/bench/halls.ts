import { loadavg } from 'node:os'
import { newId } from '#shared/base/ids'
import { gridPlan } from '#shared/testing/grid-plan'
import type { Invocation } from '../../cli/command'
import { startCluster, type TestCluster } from '../../testing/cluster'
import { publishPlan } from '../../testing/halls'
import { openSmallHouse } from '../../testing/house'
import { asProposed, putOnSale, saleOf } from '../../testing/moving'
import { startTerminal, type TestTerminal } from '../../testing/terminal'
import { nodesOf, pairsOf } from './flags'
import { interleavedPairs, report } from './measure'
import { recorded, type Sent } from './recorded'

/** Prepares a till, and returns the work that is timed. */
type Scene = (till: TestTerminal) => Promise<() => Promise<unknown>>

const hall = { rows: 50, seats: 20 }
const soldSeats = 500

/** A hall of 1,000 seats whose first 500 are sold in pairs. The new plan lacks its first `rows`. */
const losing =
  (rows: number): Scene =>
  async till => {
    const { selling, moves, seller, halls } = till
    const eventId = 'hamlet'
    await putOnSale(till, eventId, await publishPlan(halls, gridPlan(hall)))
    await till.caughtUp()
    for (let slot = 0; slot < soldSeats; slot += 2)
      await selling.sellAtOnce(seller, saleOf(eventId, [slot, slot + 1]))
    const change = ({ seatId }: { seatId: string }) =>
      Number(seatId.split('-')[1]) <= rows ? null : undefined
    const asked = { eventId, plan: await publishPlan(halls, gridPlan({ ...hall, change })) }
    return async () => {
      const choices = asProposed(await moves.preview({ ...asked, choices: [] }))
      await moves.move(seller, { ...asked, choices, operationId: newId() })
    }
  }

/** `cli bench move`: proposing new seats and moving, when 40 of 500 sold seats vanish, and when all do. */
export const benchMove = (invocation: Invocation) =>
  run(invocation, [
    {
      name: 'move-40',
      says: 'Proposing and moving, 40 of 500 sold seats vanish',
      goalMs: 2_000,
      scene: losing(2),
    },
    {
      name: 'move-500',
      says: 'Proposing and moving, all 500 sold seats vanish',
      goalMs: 2_000,
      scene: losing(25),
    },
  ])

/** `cli bench publish`: saving and publishing a new plan. */
export function benchPublish(invocation: Invocation) {
  const plan = gridPlan({ sections: 50, rows: 25, seats: 40 })
  const scene: Scene = async till => () => publishPlan(till.halls, plan)
  return run(invocation, [
    { name: 'publish', says: 'Saving and publishing 50,000 seats', goalMs: 3_000, scene },
  ])
}

async function run(
  { flags, values, io }: Invocation,
  cases: readonly { name: string; says: string; goalMs: number; scene: Scene }[],
): Promise<number> {
  await using cluster = await startCluster({ nodes: nodesOf(values) })
  for (const { name, says, goalMs, scene } of cases) {
    let sent: Sent[] = []
    const pairs = await interleavedPairs(pairsOf(values), {
      async ours() {
        const played = await play(cluster, scene)
        sent = played.sent
        return played.ms
      },
      raw: () => replay(cluster, sent),
    })
    const told = { ...report(name, pairs), transactions: sent.length, goalMs, load: loadavg()[0] }
    const { ours, raw } = told
    io.out(
      flags.json
        ? JSON.stringify(told)
        : `${says}: ${ours.median} ms (${ours.low} to ${ours.high}; the goal is ${goalMs}), ` +
            `its ${sent.length} raw transactions ${raw.median} ms; load ${told.load}.`,
    )
  }
  return 0
}

/** Plays a scene in a house of its own. */
async function play(cluster: TestCluster, scene: Scene): Promise<{ ms: number; sent: Sent[] }> {
  const namespace = cluster.freshNamespace()
  const { connection, take } = recorded(cluster.connection(namespace))
  await openSmallHouse(connection)
  await using till = await startTerminal({ connection: () => connection }, { namespace })
  const work = await scene(till)
  take()
  return { ms: await msOf(work), sent: take() }
}

/** Sends the same writes into an empty namespace. */
async function replay(cluster: TestCluster, sent: readonly Sent[]): Promise<number> {
  const connection = cluster.connection()
  await connection.get('connected')
  const ms = await msOf(async () => {
    for (const { txn } of sent) await connection.txn({ compare: [], success: txn.success })
  })
  connection.close()
  return ms
}

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const startedAt = performance.now()
  await work()
  return performance.now() - startedAt
}
