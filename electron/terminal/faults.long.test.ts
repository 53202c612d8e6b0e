import { setTimeout as pause } from 'node:timers/promises'
import { Etcd3 } from 'etcd3'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalStatus } from '#shared/base/system-contract'
import { isRefusal } from '#shared/contract/refusals'
import { auditKeyspace } from '../checks/audit/audit-keyspace'
import { watchHealth } from '../cluster/etcd/health'
import { systemClock } from '../platform/clock'
import { startCluster, type TestCluster } from '../tools/testing/cluster'
import { type FaultProxy, startFaultProxy } from '../tools/testing/fault-proxy'
import { makeDisk, mayMount } from '../tools/testing/hanging-disk'
import { keptInMemory } from '../tools/testing/kept'
import { quietLog } from '../tools/testing/log'
import { eventually, promisedMs } from '../tools/testing/patience'
import { cash, standing, startTerminal } from '../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../tools/testing/venue'
import { keepPresence } from './presence'
import { createStatusBoard } from './status'
import { createVenueClock } from './venue-clock'

type ObservedPhase = TerminalStatus['phase']

/** A till that sells on this cluster and reports the status that its screens would show. */
async function openTill(cluster: TestCluster, endpoints = cluster.endpoints) {
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  await openSmallVenue(keys)
  const till = await startTerminal(cluster, { namespace, endpoints })
  const { connection, replica } = till
  const health = watchHealth({ connection, nameOf: endpoint => endpoint })
  const status = createStatusBoard(createVenueClock(systemClock))
  const shown = new Set<ObservedPhase>()
  const look = () => void shown.add(status.current.phase)
  const presence = await keepPresence({
    connection,
    terminalId: 'T01',
    folder: 'here',
    lastLife: keptInMemory(),
    clock: systemClock,
    log: quietLog,
    onBeat(beat) {
      status.beat(beat)
      look()
    },
  })
  status.attach({ health, replica, terminalId: 'T01' })
  health.onChange(look)
  const sold: string[] = []
  return {
    shown,
    /** Sells one ticket, retrying with the same id until the outcome is known, and starting again if the sale failed. */
    async sell() {
      const { adultMinor } = smallVenue.floor
      const sale = {
        orderId: newId(),
        wanted: standing(1),
        expectedMinor: adultMinor,
        payments: cash(adultMinor),
      }
      const once = () =>
        till.selling.sellAtOnce(till.seller, sale).catch((error: unknown) => {
          if (isRefusal(error) && error.code === 'ORDER_ABANDONED') sale.orderId = newId()
          throw error
        })
      await vi.waitFor(once, { timeout: 15_000, interval: 50 })
      sold.push(sale.orderId)
    },
    /** Waits until one of these phases is shown, and returns how long that took. */
    async shows(...phases: ObservedPhase[]): Promise<number> {
      const begun = performance.now()
      await vi.waitFor(() => expect(phases).toContain(status.current.phase), {
        timeout: 20_000,
        interval: 20,
      })
      return performance.now() - begun
    },
    async expectAllKept() {
      expect((await auditKeyspace(keys)).violations).toEqual([])
      for (const orderId of sold) expect(await keys.get(`order:${orderId}`)).toBeDefined()
    },
    async [Symbol.asyncDispose]() {
      status.close()
      health.close()
      await presence.close()
      await till[Symbol.asyncDispose]()
    },
  }
}

async function nodesByRole(cluster: TestCluster) {
  const members = await cluster.connection().members()
  const leader = members.find(member => member.answers && member.leader)?.endpoint
  const isLeader = ({ endpoint }: { endpoint: string }) => endpoint === leader
  const [leading] = cluster.nodes.filter(isLeader)
  const following = cluster.nodes.filter(node => !isLeader(node))
  if (!leading) throw new Error('Nobody leads')
  return { leading, following }
}

type Open = Awaited<ReturnType<typeof openTill>>

/** Checks that when these nodes fail, the till is barely affected and never reports that it cannot sell. */
async function goesOnWithout(
  { cluster, till }: { cluster: TestCluster; till: Open },
  failing: TestCluster['nodes'],
  signal: 'SIGKILL' | 'SIGSTOP',
) {
  await till.sell()
  for (const node of failing) node.signal(signal)
  const begun = performance.now()
  await till.sell()
  expect(performance.now() - begun).toBeLessThan(promisedMs(4_000))
  for (let n = 0; n < 5; n++) await till.sell()
  await till.shows('selling')
  expect(till.shown).not.toContain('no-quorum')
  if (signal === 'SIGSTOP') for (const node of failing) node.signal('SIGCONT')
  await till.sell()
  await till.expectAllKept()
  const witness = cluster.connection()
  await eventually(async () => expect((await witness.members()).every(({ answers }) => answers)).toBe(true))
}

describe('a till keeps selling', () => {
  let cluster: TestCluster
  let till: Open
  beforeAll(async () => {
    cluster = await startCluster({ nodes: 3 })
    till = await openTill(cluster)
  }, 30_000)
  afterAll(async () => {
    await till[Symbol.asyncDispose]()
    await cluster[Symbol.asyncDispose]()
  })

  it.each([
    ['the leader of three is killed', 'leading', 'SIGKILL'],
    ['a follower of three is killed', 'following', 'SIGKILL'],
    ['the leader of three freezes', 'leading', 'SIGSTOP'],
  ] as const)('when %s', { timeout: 60_000 }, async (_, role, signal) => {
    const [failing] = [(await nodesByRole(cluster))[role]].flat()
    if (!failing) throw new Error('There is no such node')
    await goesOnWithout({ cluster, till }, [failing], signal)
  })
})

it('row 1: a till keeps selling when two of five nodes freeze or are killed, including the leader', {
  timeout: 60_000,
}, async () => {
  await using cluster = await startCluster({ nodes: 5 })
  await using till = await openTill(cluster)
  for (const signal of ['SIGSTOP', 'SIGKILL'] as const) {
    const { leading, following } = await nodesByRole(cluster)
    await goesOnWithout({ cluster, till }, [leading, ...following.slice(0, 1)], signal)
  }
})

/** A proxy in front of each node. */
async function startWays(cluster: TestCluster) {
  const ways = await Promise.all(cluster.endpoints.map(endpoint => startFaultProxy(endpoint)))
  return {
    ways,
    [Symbol.asyncDispose]: async () => {
      for (const way of ways) await way.close()
    },
  }
}

describe('a till stops with the correct status within three seconds, and resumes automatically', () => {
  const stopped: [
    string,
    ObservedPhase,
    (cluster: TestCluster, ways: FaultProxy[]) => Promise<() => unknown>,
  ][] = [
    [
      'two of three nodes freeze',
      'no-quorum',
      async cluster => {
        const frozen = cluster.nodes.slice(0, 2)
        for (const node of frozen) node.signal('SIGSTOP')
        return () => frozen.map(node => node.signal('SIGCONT'))
      },
    ],
    [
      'its network is cut',
      'no-quorum',
      async (_, ways) => {
        for (const way of ways) {
          way.refuse()
          way.cut()
        }
        return () => Promise.all(ways.map(way => way.resume()))
      },
    ],
    [
      'its network swallows everything',
      'no-quorum',
      async (_, ways) => {
        for (const way of ways) way.stall()
        return () => Promise.all(ways.map(way => way.resume()))
      },
    ],
    [
      'the cluster is full',
      'full',
      async cluster => {
        const client = new Etcd3({ hosts: cluster.endpoints })
        await client.maintenance.alarm({ action: 'Activate', alarm: 'Nospace' })
        return async () => {
          await client.maintenance.alarm({ action: 'Deactivate', alarm: 'Nospace' })
          client.close()
        }
      },
    ],
  ]
  let cluster: TestCluster
  let through: Awaited<ReturnType<typeof startWays>>
  let till: Open
  beforeAll(async () => {
    cluster = await startCluster({ nodes: 3 })
    through = await startWays(cluster)
    till = await openTill(
      cluster,
      through.ways.map(way => way.address),
    )
  }, 30_000)
  afterAll(async () => {
    await till[Symbol.asyncDispose]()
    await through[Symbol.asyncDispose]()
    await cluster[Symbol.asyncDispose]()
  })

  it.each(stopped)('when %s', { timeout: 60_000 }, async (_, phase, fail) => {
    await till.shows('selling')
    await till.sell()
    const mend = await fail(cluster, through.ways)
    expect(await till.shows(phase)).toBeLessThan(promisedMs(3_000))
    await mend()
    await till.shows('selling')
    await till.sell()
    await till.expectAllKept()
  })
})

it('a till keeps every sale when all nodes are killed simultaneously, as in a power cut', {
  timeout: 60_000,
}, async () => {
  await using cluster = await startCluster({ nodes: 3 })
  await using till = await openTill(cluster)
  for (let round = 0; round < 3; round++) {
    await till.sell()
    for (const node of cluster.nodes) node.signal('SIGKILL')
    await till.sell()
    await eventually(() => expect(cluster.nodes.every(({ pid }) => pid !== undefined)).toBe(true))
  }
  await till.shows('selling')
  await till.expectAllKept()
})

it('a till sells over a slow link', { timeout: 60_000 }, async () => {
  await using cluster = await startCluster({ nodes: 1 })
  await using through = await startWays(cluster)
  await using till = await openTill(
    cluster,
    through.ways.map(way => way.address),
  )
  for (const way of through.ways) way.delayAnswers(400)
  const begun = performance.now()
  for (let n = 0; n < 3; n++) await till.sell()
  expect(performance.now() - begun).toBeGreaterThan(3 * 400)
  await till.shows('selling')
  await till.expectAllKept()
})

describe.skipIf(!mayMount)('a disk that hangs (requires root)', () => {
  it('causes only a brief pause when one node is on it, even the leader', { timeout: 60_000 }, async () => {
    await using disk = makeDisk()
    await using cluster = await startCluster({ nodes: 3, prepare: disk.takes(['node-1']) })
    await using till = await openTill(cluster)
    const [first] = cluster.nodes
    const care = cluster.connection().care
    const member = (await care.members()).find(({ name }) => name === first?.name)
    await care.moveLeader(member?.memberId ?? '')
    await till.sell()
    await disk.whileFrozen(async () => {
      const begun = performance.now()
      await till.sell()
      expect(performance.now() - begun).toBeLessThan(promisedMs(6_000))
      expect((await nodesByRole(cluster)).leading.name).not.toBe('node-1')
      await till.shows('selling')
    })
    await till.sell()
    await till.expectAllKept()
  })

  it('stops sales within three seconds when all nodes are on it, although they all respond', {
    timeout: 60_000,
  }, async () => {
    await using disk = makeDisk()
    await using cluster = await startCluster({
      nodes: 3,
      prepare: disk.takes(['node-1', 'node-2', 'node-3']),
    })
    await using till = await openTill(cluster)
    await till.sell()
    await disk.whileFrozen(async () => expect(await till.shows('no-quorum')).toBeLessThan(promisedMs(3_000)))
    await till.shows('selling')
    await till.sell()
    await till.expectAllKept()
  })
})

it.skipIf(!mayMount)(
  'a till sells, slowly, when the disk of all nodes stalls repeatedly (requires root)',
  { timeout: 60_000 },
  async () => {
    await using disk = makeDisk()
    await using cluster = await startCluster({
      nodes: 3,
      prepare: disk.takes(['node-1', 'node-2', 'node-3']),
    })
    await using till = await openTill(cluster)
    const over = new AbortController()
    const stalling = (async () => {
      while (!over.signal.aborted) {
        await disk.whileFrozen(() => pause(200))
        await pause(50)
      }
    })()
    try {
      const begun = performance.now()
      for (let n = 0; n < 15; n++) await till.sell()
      expect(performance.now() - begun).toBeGreaterThan(500)
      expect(till.shown).not.toContain('no-quorum')
    } finally {
      over.abort()
      await stalling
    }
    await till.shows('selling')
    await till.expectAllKept()
  },
)
