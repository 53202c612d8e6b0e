import { beforeAll, describe, expect, it, vi } from 'vitest'
import { withSlots } from '#shared/selling/occupancy'
import { connect } from '../../cluster/etcd/connection'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { seededRandom } from '../../services/demo/venue/random'
import { caughtUp } from '../../tools/testing/caught-up'
import type { TestCluster } from '../../tools/testing/cluster'
import { startFaultProxy } from '../../tools/testing/fault-proxy'
import { quietLog } from '../../tools/testing/log'
import { seed, soaking } from '../../tools/testing/seed'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { keyspace, slotPart } from '../keyspace'
import { keptKinds } from './first-reading'
import { createReplica } from './index'
import { apply } from './projections'
import { emptyState, nothingTouched, type ReplicaState } from './state'
import { inventoryView, summarise } from './views'

const { eventId, floor, hall } = smallVenue
const now = () => Date.now()

let cluster: TestCluster
beforeAll(async () => {
  cluster = await workerCluster()
})

/** Everything in a state that the screens could show, in a comparable form. */
function shown(state: ReplicaState) {
  return {
    venues: [...state.inventories.keys()]
      .sort()
      .map(id => [id, inventoryView(state, id), summarise(state.inventories.get(id), now())]),
    baskets: [...state.baskets].sort(),
    staff: [...state.staff].sort(),
    settings: [...state.settings].sort(),
    unreadable: [...state.unreadable.keys()].sort(),
  }
}

/** The state produced by a fresh read at `revision`. */
async function freshState(connection: Connection, revision: number): Promise<ReplicaState> {
  const state = emptyState()
  for (const prefix of keptKinds)
    for await (const page of connection.pages(prefix, { revision }))
      for (const kv of page.kvs)
        apply(state, { type: 'put', key: kv.key, kv, revision: kv.modRevision }, nothingTouched())
  return state
}

describe('the replica', () => {
  it('times out when waiting for a revision that never arrives', async () => {
    const namespace = cluster.freshNamespace()
    const connection = cluster.connection(namespace)
    await openSmallVenue(connection)
    const replica = createReplica({ connection, log: quietLog, now })
    await replica.ready
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    try {
      const late = replica.reached(Number.MAX_SAFE_INTEGER)
      vi.advanceTimersByTime(60_000)
      await expect(late).rejects.toMatchObject({ kind: 'unavailable' })
    } finally {
      vi.useRealTimers()
      replica.close()
    }
  })

  it('equals a fresh read at the same revision after many disconnections', async () => {
    const namespace = cluster.freshNamespace()
    const direct = cluster.connection(namespace)
    await openSmallVenue(direct)
    await using proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
    const connection = connect({ endpoints: [proxy.address], namespace, seed: 'T01', log: quietLog })
    const replica = createReplica({ connection, log: quietLog, now })
    await replica.ready

    const pictures: number[] = []
    replica.onChange((_, revision) => pictures.push(revision))
    const random = seededRandom(seed).next
    for (let cut = 0; cut < (soaking ? 200 : 30); cut++) {
      await Promise.all(Array.from({ length: 3 }, () => scribble(direct, random)))
      proxy.cut()
      // Now and then, let the replica catch up before the next disconnection.
      if (cut % 10 === 0) await caughtUp(direct, replica)
    }
    await caughtUp(direct, replica)
    expect(shown(replica.state)).toEqual(shown(await freshState(direct, replica.state.revision)))
    expect(pictures).toEqual([...pictures].sort((a, b) => a - b))
    replica.close()
    connection.close()
  }, 120_000)

  it('row 39: the availability feed’s snapshot plus its changes equal a fresh snapshot', async () => {
    const connection = cluster.connection()
    await openSmallVenue(connection)
    const replica = createReplica({ connection, log: quietLog, now })
    await replica.ready
    const follow = () => replica.inventory(eventId)?.follow(undefined, undefined)
    const floorOf = async (items: ReturnType<typeof follow>) => {
      const item = (await items?.next())?.value
      if (item?.kind !== 'snapshot') throw new Error('A feed begins with a snapshot')
      return item.value?.areas.find(({ area }) => area.areaId === floor.areaId)?.states ?? ''
    }
    const sell = (slot: number) => put(claimKey(slot), saleBy('T02'))
    await connection.txn({ compare: [], success: [sell(0), sell(1)] })
    await caughtUp(connection, replica)

    const items = follow()
    let states = await floorOf(items)
    expect(states).toBe('ss'.padEnd(200, '.'))
    for (const success of [[sell(4)], [remove(claimKey(0)), sell(2)]]) {
      await connection.txn({ compare: [], success })
      const item = (await items?.next())?.value
      if (item?.kind !== 'change') throw new Error('A sale comes as a change')
      const slots = item.value.slots?.[floor.areaId] ?? []
      states = withSlots(
        states,
        slots.map(([slot, state]) => [slot, state]),
      )
      expect(await floorOf(follow())).toBe(states)
    }
    expect(states).toBe('.ss.s'.padEnd(200, '.'))
    expect(summarise(replica.state.inventories.get(eventId), now())).toMatchObject({ sold: 3, left: 217 })
    replica.close()
  })

  it('reports an unreadable value by its key, keeps its slot taken, and otherwise keeps working', async () => {
    const connection = cluster.connection()
    await openSmallVenue(connection)
    const replica = createReplica({ connection, log: quietLog, now })
    await replica.ready
    // The replica does not keep orders, but still reports a broken one.
    const orderKey = keyspace.order.key('o1')
    const broken = [claimKey(5), keyspace.ticketType.key(eventId, hall.ticketType), orderKey, 'nonsense:1']
    await connection.txn({ compare: [], success: broken.map(key => put(key, '{"v":1,"half')) })
    await caughtUp(connection, replica)
    expect([...replica.state.unreadable.keys()].sort()).toEqual([...broken].sort())
    expect(
      inventoryView(replica.state, eventId)?.areas.find(({ area }) => area.areaId === floor.areaId)
        ?.states[5],
    ).toBe('b')
    // The hall's 20 seats cannot be sold while their ticket type is unreadable.
    expect(summarise(replica.state.inventories.get(eventId), now())?.left).toBe(199)
    await connection.txn({ compare: [], success: broken.map(remove) })
    await caughtUp(connection, replica)
    expect(replica.state.unreadable.size).toBe(0)
    replica.close()
  })

  it('never contains a password hash', async () => {
    const connection = cluster.connection()
    const value = {
      username: 'mira',
      name: 'Mira',
      role: 'cashier' as const,
      state: 'active' as const,
      passwordHash: '$argon2id$secret',
    }
    await connection.txn({
      compare: [],
      success: [put(keyspace.user.key('mira'), keyspace.user.encode(value))],
    })
    const replica = createReplica({ connection, log: quietLog, now })
    await replica.ready
    expect(replica.state.staff.get('mira')?.name).toBe('Mira')
    expect(JSON.stringify([...replica.state.staff])).not.toContain('secret')
    replica.close()
  })
})

const claimKey = (slot: number) => keyspace.claim.key(eventId, floor.areaId, slotPart(slot))
const saleBy = (terminalId: string) =>
  keyspace.claim.encode({
    state: 'sale',
    orderId: 'o1',
    terminalId,
    sellerName: 'S',
    ticketType: 'floor',
    priceType: 'adult',
  })

/** Makes one random change of the kind that sales and edits make. */
async function scribble(connection: Connection, random: () => number): Promise<void> {
  const slot = Math.floor(random() * 200)
  const dice = random()
  if (dice < 0.5) await connection.txn({ compare: [], success: [put(claimKey(slot), saleBy('T02'))] })
  else if (dice < 0.9) await connection.txn({ compare: [], success: [remove(claimKey(slot))] })
  else if (dice < 0.95) await openSmallVenue(connection, 200 + Math.floor(random() * 3))
  else await connection.txn({ compare: [], success: [put(`venue:v${slot}`, 'not a venue')] })
}
