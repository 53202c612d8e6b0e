import { assert, beforeAll, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { gridPlan } from '#shared/testing/grid-plan'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { loadDemo } from '../../services/demo/venue'
import { heldBack, seatedArea } from '../../services/events/seated-area'
import {
  type Business,
  copyOf,
  openBusiness,
  type StoredKeyValues,
} from '../../tools/testing/corruptions/business'
import { corruptChain } from '../../tools/testing/corruptions/corrupt-chain'
import { corruptDrawers, harmlessToDrawers } from '../../tools/testing/corruptions/corrupt-drawers'
import { corruptGoods } from '../../tools/testing/corruptions/corrupt-goods'
import { corruptNumbers } from '../../tools/testing/corruptions/corrupt-numbers'
import { corruptOrders } from '../../tools/testing/corruptions/corrupt-orders'
import { corruptPlaces } from '../../tools/testing/corruptions/corrupt-places'
import { corruptStripe } from '../../tools/testing/corruptions/corrupt-stripe'
import { corruptTrail } from '../../tools/testing/corruptions/corrupt-trail'
import { corruptValues } from '../../tools/testing/corruptions/corrupt-values'
import { type Corruption, seatKey } from '../../tools/testing/corruptions/corruption'
import { type DrawerBusiness, openDrawerBusiness } from '../../tools/testing/corruptions/drawer-business'
import { harmless } from '../../tools/testing/corruptions/harmless'
import { publishPlan } from '../../tools/testing/halls'
import { quietLog as log } from '../../tools/testing/log'
import { cash, newSale, standing, startTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { auditKeyspace } from './audit-keyspace'
import { sentences } from './rules'

const corruptions = [
  ...corruptPlaces,
  ...corruptOrders,
  ...corruptNumbers,
  ...corruptChain,
  ...corruptGoods,
  ...corruptStripe,
  ...corruptTrail,
  ...corruptValues,
]

let business: Business
let withDrawers: DrawerBusiness
beforeAll(async () => {
  business = await openBusiness(await workerCluster())
  withDrawers = await openDrawerBusiness(await workerCluster())
})
const copy = async (of: StoredKeyValues = business) => copyOf(of, await workerCluster())

async function expectFound(of: StoredKeyValues, { plant, found }: Corruption): Promise<void> {
  const { connection, leaseId } = await copy(of)
  const success = typeof plant === 'function' ? await plant({ connection, leaseId }) : plant
  await connection.txn({ compare: [], success })
  const { violations } = await auditKeyspace(connection)
  expect(violations.map(({ rule, keys }) => [rule, ...keys].join(' ')).sort()).toEqual([...found].sort())
  for (const { detail } of violations) expect(detail).not.toBe('')
}

describe('an audit finds no violations in', () => {
  it('the data that terminals wrote while selling', async () => {
    const { connection } = await copy()
    expect(await auditKeyspace(connection)).toMatchObject({ orders: 4, claims: 10, violations: [] })
  })

  it('any revision of a venue in which two terminals are selling', async () => {
    const cluster = await workerCluster()
    const namespace = cluster.freshNamespace()
    const connection = cluster.connection(namespace)
    await openSmallVenue(connection)
    await using north = await startTerminal(cluster, { namespace, id: 'T01' })
    await using south = await startTerminal(cluster, { namespace, id: 'T02' })
    let selling = true
    const sell = async ({ selling, seller }: typeof north) => {
      for (let sale = 0; sale < 15; sale++) {
        const held = newSale()
        await selling.hold(seller, { ...held, wanted: standing(2) })
        if (sale % 3 === 0) await selling.release(held.basketId)
        else await selling.commit(seller, { ...held, payments: cash(2 * smallVenue.floor.adultMinor) })
      }
    }
    const sold = Promise.all([sell(north), sell(south)]).finally(() => {
      selling = false
    })
    const seen = new Set<number>()
    while (selling) {
      const { violations, orders } = await auditKeyspace(connection)
      expect(violations).toEqual([])
      seen.add(orders)
    }
    await sold
    expect(seen.size).toBeGreaterThan(1)
    expect(await auditKeyspace(connection)).toMatchObject({ orders: 20, claims: 40, violations: [] })
  })

  it('the demo, including sales made in it', async () => {
    const connection = (await workerCluster()).connection()
    await loadDemo({ connection, now: Date.now(), seed: 1, log })
    const { keys, orders, violations } = await auditKeyspace(connection)
    expect(violations).toEqual([])
    expect(orders).toBeGreaterThan(1_000)
    // More than one page was read.
    expect(keys).toBeGreaterThan(10_000)
  })

  it('a published hall, and the blocks that a performance inherits from its plan', async () => {
    const cluster = await workerCluster()
    const namespace = cluster.freshNamespace()
    const connection = cluster.connection(namespace)
    await openSmallVenue(connection)
    await using till = await startTerminal(cluster, { namespace })
    await publishPlan(till.halls, gridPlan({ rows: 1, seats: 3, change: () => ({ heldFor: 'press' }) }))
    const { eventId } = smallVenue
    const section = [...till.replica.state.sections.values()].find(({ value }) => value.areaId)?.value
    assert(section)
    const area = put(keyspace.area.key(eventId, 's1'), keyspace.area.encode(seatedArea(eventId, section)))
    await connection.txn({ compare: [], success: [area, ...heldBack(till.seller, eventId, section)] })
    expect(await auditKeyspace(connection)).toMatchObject({ claims: 3, violations: [] })
  })

  it.each(harmless)('%s', (_, plant) => expectFound(business, { plant: plant(business), found: [] }))

  it.each(harmlessToDrawers)('%s', (_, plant) =>
    expectFound(withDrawers, { plant: plant(withDrawers), found: [] }),
  )

  it('an empty keyspace', async () => {
    const connection = (await workerCluster()).connection()
    expect(await auditKeyspace(connection)).toMatchObject({ keys: 0, orders: 0, claims: 0, violations: [] })
  })
})

describe('an audit', () => {
  it.each(corruptions)('finds %s', (_, corrupt) => expectFound(business, corrupt(business)))

  it.each(corruptDrawers)('finds %s', (_, corrupt) => expectFound(withDrawers, corrupt(withDrawers)))

  it('has a test for every rule that can be broken on a real cluster', () => {
    const broken = [
      ...corruptions.map(([, corrupt]) => corrupt(business)),
      ...corruptDrawers.map(([, corrupt]) => corrupt(withDrawers)),
    ].flatMap(({ found }) => found.map(line => line.split(' ')[0]))
    // Two rules cannot be broken here: `lease-over`, because etcd deletes a lease together with its keys (see
    // leases.test.ts), and `terminal-counts`, because the counts are not in the keyspace (see
    // audit-command.etcd.test.ts).
    expect([...new Set([...broken, 'lease-over', 'terminal-counts'])].sort()).toEqual(
      [...sentences.keys()].sort(),
    )
  })

  it('reads either the current revision or a requested earlier one', async () => {
    const { connection } = await copy()
    const before = await auditKeyspace(connection)
    await connection.txn({ compare: [], success: [remove(seatKey(1))] })
    const now = await auditKeyspace(connection)
    expect(now).toMatchObject({ revision: before.revision + 1, claims: before.claims - 1 })
    expect(now.violations).toMatchObject([{ rule: 'owner-claim' }])
    expect(await auditKeyspace(connection, { revision: before.revision })).toEqual({
      ...before,
      seconds: expect.any(Number),
    })
  })

  it('accepts a basket at a past revision even if its lease has since expired', async () => {
    const { connection, leaseId } = await copy()
    const before = await auditKeyspace(connection)
    await connection.leases.revoke(leaseId)
    expect(await auditKeyspace(connection)).toMatchObject({ claims: before.claims - 2, violations: [] })
    expect(await auditKeyspace(connection, { revision: before.revision })).toEqual({
      ...before,
      seconds: expect.any(Number),
    })
  })

  it('reports that a revision is no longer available', async () => {
    const { connection } = await copy()
    const key = `user:${newId()}`
    const { revision } = await connection.txn({ compare: [], success: [put(key, '')] })
    await connection.txn({ compare: [], success: [remove(key)] })
    await connection.compact(revision + 1)
    const late = auditKeyspace(connection, { revision })
    await expect(late).rejects.toBeInstanceOf(ClusterFailure)
    await expect(late).rejects.toMatchObject({ reason: 'compacted' })
  })
})
