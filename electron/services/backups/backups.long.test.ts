import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createRouterClient } from '@orpc/server'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { BackupsState } from '#shared/backups/contract'
import type { MissingSales } from '#shared/backups/lost-sale'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { type App, createApp } from '../../application/startup'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { connect } from '../../cluster/etcd/connection'
import type { Connection } from '../../cluster/etcd/model'
import { startApp, type TestApp } from '../../tools/testing/app'
import { quietLog as log } from '../../tools/testing/log'
import { enrolOlderTill } from '../../tools/testing/older-till'
import { soaking } from '../../tools/testing/seed'
import { cash, newSale, seats } from '../../tools/testing/terminal'
import { openSmallVenue } from '../../tools/testing/venue'

const password = 'correct horse'
const namespace = 'house/'

/** A till that runs the cluster, a second till that uses it, and a direct connection to the keys. */
let dataDir: string
let folder: string
let north: App
let south: TestApp
let chief: TerminalClient
let clerk: TerminalClient
let keys: Connection

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'box-office-own-'))
  north = createApp({ dataDir, namespace, log, version: '0.0.0-test', nodes: 1 })
  await north.ready
  const endpoints = [...(await north.endpoints)]
  keys = connect({ endpoints, namespace, seed: 'test', log })
  await openSmallVenue(keys)
  chief = createRouterClient(north.router, { context: north.openPage() })
  // The venue stays below format version 5, so only the sales journals are used for recovery.
  await enrolOlderTill(keys, 'T00')
  await expect.poll(async () => (await chief.system.welcome()).awaitedFormats).toContain('changes')
  await chief.session.setUp({ operationId: newId(), username: 'chief', name: 'Chief', password })
  folder = join(dataDir, 'backups')
  south = await startApp({ endpoints }, { namespace })
  clerk = await signedIn(south)
}, 60_000)

async function signedIn(till: TestApp): Promise<TerminalClient> {
  const page = till.page()
  await page.session.signIn({ username: 'chief', password })
  return page
}

afterEach(async () => {
  await south[Symbol.asyncDispose]()
  keys.close()
  await north.close()
  await rm(dataDir, { recursive: true, force: true })
})

/** The takings in the first till's reports, once the reports have caught up with the cluster. */
async function takenMinor(): Promise<unknown> {
  const { revision } = await keys.range('', '\0')
  for await (const copy of await chief.reports.state())
    if (copy.phase === 'live' && copy.revision >= revision) break
  const filter = { from: '2020-01-01', until: '2099-12-31' }
  const [page] = await chief.reports.read([{ names: ['by-event'], filter }])
  return page?.reports[0]?.rows[0]?.[5]
}

/** The first state for which `found` returns a value. */
async function stateWith<T>(
  page: TerminalClient,
  found: (state: BackupsState) => T | false | undefined,
): Promise<T> {
  for await (const state of await page.backups.state()) {
    const result = found(state)
    if (result !== undefined && result !== false) return result
  }
  throw new Error('the states ended')
}
/** Like `stateWith`, for the feed of missing sales. */
async function missingWith(page: TerminalClient, isIt: (missing: MissingSales) => boolean) {
  for await (const missing of await page.backups.missing()) if (isIt(missing)) return missing
  throw new Error('nobody told any more')
}
const checksOf = async (page: TerminalClient) => {
  const { findings } = await page.readiness.look({})
  const about = (name: string) => findings.find(finding => finding.about === name)
  return { missing: about('missing'), tills: about('tills') }
}
/** Allow for a busy machine. */
const soon = { timeout: 40_000 }
const idle = (state: BackupsState) => (state.task ? undefined : state)

async function sell(page: TerminalClient, slot: number) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(slot) })
  return pay(page, sale)
}

async function pay(page: TerminalClient, sale: ReturnType<typeof newSale>) {
  const sold = await page.selling.commit({ ...sale, payments: cash(40_00) })
  return sold.order
}

it('backs up, restores while another till is connected, and lists what each till had sold since', async () => {
  const { orderId } = await sell(chief, 1)
  await sell(clerk, 2)
  const open = newSale()
  await clerk.selling.hold({ ...open, wanted: seats(4) })
  await chief.backups.backUp()
  const backup = await stateWith(chief, ({ backups: [first], task }) =>
    task ? undefined : first?.found && first,
  )
  expect(backup.found).toMatchObject({ orders: 2, violations: 0 })
  // Every till learns of the backup.
  const verified = await stateWith(clerk, ({ lastVerified }) => lastVerified)
  expect(verified).toMatchObject({ takenAt: backup.takenAt, terminalId: 'T01', bytes: backup.bytes })

  const lost = [await sell(chief, 3), await pay(clerk, open), await sell(clerk, 6)]
  await chief.orders.void({ operationId: newId(), orderId, reason: 'The wrong day' })
  // A customer returns a ticket at another till.
  const returned = String(lost[2]?.orderId)
  await chief.orders.void({ operationId: newId(), orderId: returned, reason: 'Cannot come' })
  // A till that enrols after the backup and is off during the restore.
  const { name } = backup
  const endpoints = [...(await north.endpoints)]
  const lateDir = await mkdtemp(join(dataDir, 'late-'))
  const late = await startApp({ endpoints }, { namespace, dataDir: lateDir })
  const lateSale = await sell(await signedIn(late), 7)
  expect(lateSale.number).toBe('T03-000001')
  await late[Symbol.asyncDispose]()
  expect(await takenMinor()).toBe(240_00)
  await expect(clerk.rescue.restore({ folder, name })).rejects.toMatchObject({ code: 'NOT_OWN_CLUSTER' })
  await expect(chief.rescue.restore({ folder, name: 'another' })).rejects.toMatchObject({ code: 'NOT_FOUND' })

  await chief.rescue.restore({ folder, name })
  const restored = await stateWith(chief, ({ restored, problem }) => restored ?? problem)
  expect(restored).toMatchObject({ by: 'chief', takenAt: backup.takenAt })
  expect(await readdir(String(restored.aside))).toContain('node-1')

  await stateWith(clerk, ({ lostSales }) => lostSales.length >= 3)
  // Cashiers see the lost sales and which till to wait for, since the places that the till sold appear to be available.
  const told = await missingWith(clerk, ({ sales, tills }) => sales.length === 3 && tills.length === 1)
  expect(told.tills).toEqual([{ terminalId: 'T03', name: 'T03' }])
  expect(await checksOf(clerk)).toMatchObject({
    missing: { is: 'mind' },
    tills: { is: 'mind', names: ['T03'] },
  })
  const faster = await sell(clerk, 7)
  // An admin writes the till off, but it comes back anyway.
  await chief.backups.giveUpTill({ operationId: newId(), terminalId: 'T03' })
  await missingWith(clerk, ({ tills }) => tills.length === 0)
  expect(await checksOf(clerk)).toMatchObject({ tills: { is: 'mind', names: ['T03'], state: 'given-up' } })
  // The till that was off starts with its old id and reports its sales.
  await using again = await startApp({ endpoints }, { namespace, dataDir: lateDir })
  const listed = await stateWith(clerk, ({ lostSales }) => lostSales.length === 4 && lostSales)
  await missingWith(clerk, ({ tills, toReenter }) => tills.length === 0 && !toReenter)
  const numbers = [lost[0], lost[1], lateSale].map(order => order?.number)
  expect(listed.flatMap(({ action, number }) => (action ? [] : [number])).sort()).toEqual(numbers)
  expect(listed.find(({ action }) => action)).toMatchObject({ orderId, action: 'void', terminalId: 'T01' })

  // The reporting copy is rebuilt automatically.
  expect(await takenMinor()).toBe(120_00)

  // All tills keep selling, and no number is issued twice. The lost sales keep their places.
  await expect(sell(clerk, 3)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
  const sold = [faster, await sell(chief, 5), await sell(await signedIn(again), 8)]
  expect(sold.map(({ number }) => number)).toEqual(['T02-000004', 'T01-000003', 'T03-000002'])
  const receipts = sold.map(({ payments }) => payments[0]?.receipt)
  expect(receipts).toEqual(['T02-R000004', 'T01-R000005', 'T03-R000002'])

  // A paid order is recovered unchanged, unless its places have since been taken.
  const bringBack = async (number: string | undefined) => {
    const sale = listed.find(one => one.number === number)
    if (!sale) throw new Error(`${number} is listed`)
    const { terminalId, lostId } = sale
    await chief.backups.bringBack({ operationId: newId(), terminalId, lostId })
  }
  await expect(bringBack(lateSale.number)).rejects.toMatchObject({
    code: 'NOT_BROUGHT_BACK',
    data: { why: 'taken', places: ['Row A, seat 8'] },
  })
  await bringBack(lost[0]?.number)
  await bringBack(lost[1]?.number)
  const { rows } = await chief.orders.find({ of: { by: 'text', text: lost[0]?.number ?? '' } })
  expect(rows).toMatchObject([{ orderId: lost[0]?.orderId, status: 'sold' }])
  const recent = await chief.orders.find({ of: { by: 'recent', at: 'all' } })
  expect(recent.rows.slice(0, 2).map(({ number }) => number)).toEqual([lost[1]?.number, lost[0]?.number])
  expect(await takenMinor()).toBe(280_00)
  expect(await auditKeyspace(keys)).toMatchObject({ orders: 7, claims: 7, violations: [] })

  const [first] = listed.filter(({ action }) => action)
  if (!first) throw new Error('a step is listed')
  const { terminalId, lostId } = first
  await chief.backups.settleLost({ operationId: newId(), terminalId, lostId })
  await stateWith(clerk, ({ lostSales }) =>
    lostSales.some(({ settled }) => settled?.by === 'chief' && !settled.broughtBack),
  )

  // The restore can be undone, because the previous state was backed up too.
  const before = (await stateWith(chief, idle)).backups.find(({ takenAt }) => takenAt > backup.takenAt)
  await chief.rescue.restore({ folder, name: before?.name ?? '' })
  await stateWith(chief, state => state.restored?.takenAt === before?.takenAt)
  expect(await auditKeyspace(keys)).toMatchObject({ orders: 6, violations: [] })
}, 120_000)

it('restores only when no other till is changing the cluster, and blocks others until it is done', async () => {
  await chief.backups.backUp()
  const { name } = await stateWith(chief, ({ backups: [first], task }) => !task && first)
  const waits = { task: 'add-member', peerUrl: 'http://127.0.0.8:2380' } as const
  await clerk.cluster.begin(waits)
  const busy = (terminalId: string, task: string) => ({
    code: 'CLUSTER_BUSY',
    data: { other: { username: 'chief', terminalId, task } },
  })
  await expect(chief.rescue.restore({ folder, name })).rejects.toMatchObject(busy('T02', 'add-member'))
  await clerk.cluster.callOff({})

  // The lock on cluster tasks is released shortly after the wait ends.
  await expect
    .poll(() => chief.rescue.restore({ folder, name }).then(() => 'begun', String), soon)
    .toBe('begun')
  await expect(clerk.cluster.begin({ task: 'compact' })).rejects.toMatchObject(busy('T01', 'restore'))
  await expect(chief.cluster.begin({ task: 'compact' })).rejects.toMatchObject({ code: 'CLUSTER_BUSY' })
  await expect(chief.rescue.restore({ folder, name })).rejects.toMatchObject({ code: 'CLUSTER_BUSY' })
  expect(
    await stateWith(chief, ({ restored, problem, task }) => !task && (problem ?? restored)),
  ).toMatchObject({
    by: 'chief',
  })
  // The lock on cluster tasks that was stored in the backup also expires soon.
  await expect
    .poll(() => clerk.cluster.begin({ task: 'compact' }).then(() => 'begun', String), soon)
    .toBe('begun')
}, 120_000)

if (soaking)
  it('restores an unreachable cluster', async () => {
    await chief.backups.backUp()
    const { name } = await stateWith(chief, ({ backups: [first], task }) => !task && first)
    const { nodes } = JSON.parse(await readFile(join(dataDir, 'etcd', 'processes.json'), 'utf8'))
    process.kill(nodes[0].pid, 'SIGSTOP')
    await chief.rescue.restore({ folder, name })
    expect(
      await stateWith(chief, ({ restored, problem, task }) => !task && (problem ?? restored)),
    ).toMatchObject({
      by: 'chief',
    })
  }, 120_000)
