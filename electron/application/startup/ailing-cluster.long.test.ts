import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { Etcd3 } from 'etcd3'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { connect } from '../../cluster/etcd/connection'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { systemClock } from '../../platform/clock'
import { journalName } from '../../services/selling/journal'
import { keepPresence } from '../../terminal/presence'
import { makeKey, programAt, serveApi } from '../../tools/testing/api-venue'
import { startApp, type TestApp } from '../../tools/testing/app'
import { fillUp } from '../../tools/testing/full-store'
import { keptInMemory } from '../../tools/testing/kept'
import { quietLog } from '../../tools/testing/log'
import { admin } from '../../tools/testing/printing-till'
import { type SecuredNode, startSecuredNode } from '../../tools/testing/secured-node'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { createApp } from '.'

const namespace = 'ailing/'
const seatMinor = smallVenue.hall.adultMinor

let node: SecuredNode
let keys: Connection
let dataDir: string
beforeEach(async () => {
  node = await startSecuredNode({ quotaBytes: 8 * 1024 ** 2 })
  keys = connect({ endpoints: [node.endpoint], namespace, seed: '', log: quietLog })
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-ailing-'))
})
afterEach(async () => {
  keys.close()
  await node[Symbol.asyncDispose]()
  await rm(dataDir, { recursive: true, force: true })
})

const start = () => startApp({ endpoints: [node.endpoint] }, { namespace, dataDir })

/**
 * Reproduces the state of a till that was killed after its sale was committed but before the response arrived. Seat 0 is
 * sold, but the journal does not record the sale. The till also holds seat 1.
 */
async function leaveOpen() {
  await openSmallVenue(keys)
  const sale = newSale()
  {
    await using till = await start()
    const page = till.page()
    await page.session.setUp({ ...admin, operationId: newId() })
    await page.selling.hold({ ...sale, wanted: seats(0) })
    await page.selling.commit({ ...sale, payments: cash(seatMinor) })
    await page.selling.hold({ ...newSale(), wanted: seats(1) })
  }
  const lines = (await journal()).filter(({ t }) => t !== 'told')
  expect(lines.pop()).toMatchObject({ t: 'sold', orderId: sale.orderId })
  await writeFile(join(dataDir, journalName), lines.map(line => `${JSON.stringify(line)}\n`).join(''))
  return sale
}

async function journal() {
  const text = await readFile(join(dataDir, journalName), 'utf8')
  return text
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
}

/** Writes until etcd reports that it is full, then compacts the history, as etcd does automatically after an hour. */
async function fill() {
  const text = 'x'.repeat(500_000)
  const writing = async () => {
    for (;;) await keys.txn({ compare: [], success: [put('event', text)] })
  }
  await expect(writing()).rejects.toMatchObject({ reason: 'no-space' })
  const { revision } = await keys.txn({ compare: [], success: [remove('event')] })
  await keys.compact(revision)
}

/** Returns the feed's first item that satisfies `is`. */
async function shown<T>(feed: AsyncIterable<T>, is: (item: T) => boolean): Promise<T> {
  for await (const item of feed) if (is(item)) return item
  throw new Error('the feed ended')
}

async function signedIn(till: TestApp) {
  const page = till.page()
  await page.session.signIn({ username: admin.username, password: admin.password })
  return page
}

it('starts on a full cluster, reports it, and settles work left by its previous run as soon as there is space', async () => {
  const left = await leaveOpen()
  await fill()

  await using till = await start()
  const page = await signedIn(till)
  await shown(await page.system.status({}), ({ value }) => value.phase === 'full')
  await expect(page.selling.hold({ ...newSale(), wanted: seats(2) })).rejects.toMatchObject({
    code: 'STORAGE_FULL',
  })
  expect(await journal()).toHaveLength(1)

  await shown(await page.cluster.health({}), ({ nodes }) => nodes.length > 0)
  await page.cluster.begin({ task: 'make-room' })
  const { value } = await shown(await page.selling.baskets({}), ({ value }) => value.recovered.length > 0)
  expect(value.recovered.map(({ order }) => order.orderId)).toEqual([left.orderId])
  await shown(await page.system.status({}), ({ value }) => value.phase === 'selling')

  const next = newSale()
  await page.selling.hold({ ...next, wanted: seats(1) })
  await page.selling.commit({ ...next, payments: cash(seatMinor) })
  const sold = (await journal()).filter(({ t }) => t === 'sold').map(({ orderId }) => orderId)
  expect(sold).toEqual([left.orderId, next.orderId])
  expect((await auditKeyspace(keys)).violations).toEqual([])
})

it('explains why a new till cannot join a full cluster, and joins automatically once there is space', async () => {
  await openSmallVenue(keys)
  await fill()
  const app = createApp({
    dataDir,
    endpoints: [node.endpoint],
    namespace,
    log: quietLog,
    version: '0.0.0-test',
  })
  onTestFinished(() => app.close())
  const page = createRouterClient(app.router, { context: app.openPage() })
  await shown(await page.system.status({}), ({ value }) => JSON.stringify(value).includes('storage is full'))

  await keys.care.defragment(node.endpoint)
  await app.ready
  expect(await keys.care.alarms()).toEqual([])
})

it('tells a cashier immediately that a payment failed on a full store, and sells that basket once there is space', async () => {
  await openSmallVenue(keys)
  await using till = await start()
  const page = till.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  await fill()
  const pay = () => page.selling.commit({ ...sale, payments: cash(seatMinor) })
  await expect(pay()).rejects.toMatchObject({ code: 'STORAGE_FULL' })

  await shown(await page.cluster.health({}), ({ nodes }) => nodes.length > 0)
  await page.cluster.begin({ task: 'make-room' })
  await shown(await page.cluster.health({}), ({ task }) => task?.phase === 'done')
  expect((await pay()).order.status).toBe('sold')
  expect((await auditKeyspace(keys)).violations).toEqual([])
})

it('gives a shop a definite failure when a full store accepts neither its order nor its hold', async () => {
  await openSmallVenue(keys)
  await using till = await start()
  const page = till.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  const shop = programAt(await serveApi(page), await makeKey(page, 'sell'))
  const ticket = { eventId: smallVenue.eventId, ticketType: smallVenue.floor.ticketType, priceType: 'adult' }
  const hold = (key = newId()) => shop('POST /holds', { tickets: [{ ...ticket, count: 1 }] }, key)
  const { holdId, totalMinor } = (await hold('first')).body
  await fill()
  const payments = [{ method: 'card', amountMinor: totalMinor, reference: 'paid' }]
  const answers = [await shop('POST /orders', { holdId, payments }), await hold()]
  expect(answers.map(({ body }) => body.code)).toEqual(['STORAGE_FULL', 'STORAGE_FULL'])
  expect((await hold('first')).body).toMatchObject({ holdId })
})

it('resumes sales automatically on a cluster that reports being full but has space', async () => {
  await openSmallVenue(keys)
  await using till = await start()
  const page = till.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  // This is the state of a node after restarting with a larger quota.
  await fillUp({ endpoints: [node.endpoint] })
  await expect.poll(() => keys.care.alarms(), { timeout: 40_000 }).toEqual([])
  await shown(await page.system.status({}), ({ value }) => value.phase === 'selling')
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  expect(await page.selling.commit({ ...sale, payments: cash(seatMinor) })).toMatchObject({
    order: { status: 'sold' },
  })
}, 60_000)

it('does not start from a copy of its folder while the original is running, even if neither can write its presence', async () => {
  // This clock runs fast, so a twenty-second wait takes one second.
  const clock = { ...systemClock, monotonic: () => 20 * systemClock.monotonic() }
  const own = { connection: keys, terminalId: 'T01', folder: 'till:/box-office', clock, log: quietLog }
  const original = await keepPresence({ ...own, lastLife: keptInMemory(), onBeat() {} })
  await fill()
  await expect(keepPresence({ ...own, lastLife: keptInMemory(), onBeat() {} })).rejects.toThrow(
    'cannot use copies of the same data folder',
  )
  await original.close()
})

it('starts on a cluster with corrupt data, and reports it', async () => {
  await leaveOpen()
  const client = new Etcd3({ hosts: node.endpoint })
  const [member] = await keys.care.members()
  const alarm = { alarm: 'Corrupt', memberID: BigInt(`0x${member?.memberId}`).toString() } as const
  await client.maintenance.alarm({ ...alarm, action: 'Activate' })

  await using till = await start()
  const page = await signedIn(till)
  await shown(await page.system.status({}), ({ value }) => value.phase === 'corrupt')

  await client.maintenance.alarm({ ...alarm, action: 'Deactivate' })
  client.close()
  await shown(await page.selling.baskets({}), ({ value }) => value.recovered.length === 1)
})
