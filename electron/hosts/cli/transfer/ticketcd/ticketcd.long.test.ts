import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../../../checks/audit/audit-keyspace'
import { allUnder } from '../../../../cluster/etcd/all-under'
import type { Connection } from '../../../../cluster/etcd/model'
import { put } from '../../../../cluster/etcd/txn'
import { keyspace } from '../../../../data/keyspace'
import { systemClock } from '../../../../platform/clock'
import { childCommand } from '../../../../platform/processes/child-command'
import { isQuickHash } from '../../../../services/users/passwords'
import { createUsers } from '../../../../services/users/service'
import { answerOf } from '../../../../tools/testing/cli'
import type { TestCluster } from '../../../../tools/testing/cluster'
import { startFaultProxy } from '../../../../tools/testing/fault-proxy'
import { cash, newSale, startTerminal, type TestTerminal } from '../../../../tools/testing/terminal'
import { oldEventId, ticketcdData } from '../../../../tools/testing/ticketcd-data'
import { workerCluster } from '../../../../tools/testing/worker-cluster'

// biome-ignore lint/suspicious/noExplicitAny: the tests read the file as TickETCD does, without a schema
type Data = Record<string, any>

let cluster: TestCluster
let keys: Connection
let folder: string
beforeEach(async () => {
  cluster = await workerCluster()
  keys = cluster.connection(cluster.freshNamespace())
  folder = await mkdtemp(join(tmpdir(), 'ticketcd-'))
})
afterEach(async () => {
  await rm(folder, { recursive: true })
  await expectCleanAudit()
})

const expectCleanAudit = async () => expect((await auditKeyspace(keys)).violations).toEqual([])

async function run(args: string[], stop?: AbortController) {
  const where = ['--endpoints', cluster.endpoints.join(), '--namespace', keys.namespace]
  const { status, out, err } = await answerOf([...args, ...where, '--json'], stop)
  return { status, said: err.join('\n'), last: JSON.parse(out.at(-1) ?? 'null') }
}

async function imported(data: Data, flags: string[] = [], stop?: AbortController) {
  await writeFile(join(folder, 'in.json'), JSON.stringify(data, null, 2))
  return run(['import', join(folder, 'in.json'), '--as', 'ticketcd', ...flags], stop)
}

async function exported(): Promise<Data> {
  await run(['export', 'ticketcd', join(folder, 'out.json')])
  return JSON.parse(await readFile(join(folder, 'out.json'), 'utf8'))
}

const withoutPasswords = (data: Data): Data =>
  JSON.parse(JSON.stringify(data, (name, value) => (name === 'password' ? undefined : value)))

/** TickETCD's own revenue query, in cents: the sum of price times tickets sold, over every event of a type. */
function revenueIn(data: Data): Record<string, number> {
  const ofEvent = (id: string): number[] =>
    data['ticket:types'].map((type: string) => {
      const { price, total_quantity, current_quantity } = data[`ticket:${id}:${type}`]
      return price * (total_quantity - current_quantity)
    })
  const ofType = (type: string): number[] => data[`search:type:${type}`].flatMap(ofEvent)
  return Object.fromEntries(
    data['event:types'].map((type: string) => [type, Math.round(100 * ofType(type).reduce((a, b) => a + b))]),
  )
}

const revenue = async () =>
  Object.fromEntries((await run(['query', 'revenue'])).last.rows.map((row: Data) => [row.type, row.revenue]))

const till = () => startTerminal(cluster, { namespace: keys.namespace })

async function sellTwo({ selling, seller }: TestTerminal) {
  const sale = newSale()
  const wanted = [
    { pick: 'any' as const, eventId: oldEventId(1), count: 2, ticketType: 'blue', priceType: 'adult' },
  ]
  await selling.hold(seller, { ...sale, wanted })
  return (await selling.commit(seller, { ...sale, payments: cash(2 * 30_00) })).order
}

const small: Data = ticketcdData({ users: 6, events: 5 })
/** Large enough that its people and its orders each need several transactions. */
const large = ticketcdData({ users: 101, events: 40 })
const size = Object.keys(small).length

it('row 20: importing TickETCD’s JSON data gives the same revenue, and the export matches the input', async () => {
  const { status, said, last } = await imported(small)
  expect(status).toBe(0)
  expect(JSON.stringify(last)).toBe(
    `{"kind":"ticketcd","read":${size},"written":${size},"rejected":0,"users":6,"events":5,"ticketTypes":20,"purchases":12,"questions":[],"ok":true}`,
  )
  const report = (await run(['report', 'by-event-type'])).last.rows
  expect(Object.fromEntries(report.map((row: Data) => [row.type, row.net]))).toEqual(revenueIn(small))
  expect(await exported()).toEqual(withoutPasswords(small))
  expect(said + JSON.stringify(await allUnder(keys, ''))).not.toContain('secret-')
})

it('records an export in the audit trail, because it contains customer data', async () => {
  await exported()
  const records = (await allUnder(keys, keyspace.audit.prefix())).map(keyspace.audit.read)
  expect(records).toMatchObject([{ terminalId: 'CLI', action: 'customer-exported' }])
})

it('row 17: TickETCD’s four sample queries are saved: purchases, revenue, buying and search', async () => {
  await imported(small)
  const rowsOf = async (...args: string[]) => (await run(['query', ...args])).last.rows
  for (const person of ['fan 2', 'fan2', 'Fan2@example.org'])
    expect(await rowsOf('purchases', `person=${person}`)).toMatchObject([
      { person: 'Fan 2', event: 'Show 2', ticket: 'green', tickets: 3, paid: 3 * 40_01 },
      { person: 'Fan 2', event: 'Show 3', ticket: 'red', tickets: 3, paid: 3 * 50_02 },
    ])
  expect(await revenue()).toEqual(revenueIn(small))
  expect(await rowsOf('search', 'text=sho', 'type=magic', 'location=lisbon')).toMatchObject([
    { event: 'Show 3' },
  ])
  expect((await run(['query', 'search', "text=' OR", '--fail-if-empty'])).status).toBe(3)

  await using own = await till()
  await sellTwo(own)
  const left = small[`ticket:${oldEventId(1)}:blue`].current_quantity - 2
  const toBuy = await rowsOf('buy')
  expect(toBuy).toContainEqual(
    expect.objectContaining({ event: 'Show 1', part: 'blue', price: 30_00, free: left }),
  )
  expect(new Set(toBuy.map((row: Data) => row.event))).toEqual(new Set(['Show 1', 'Show 3']))
})

it('imported customers are dated from the import, so that their names are not automatically erased straight away', async () => {
  const before = new Date().toISOString()
  await imported(small)
  const people = (await allUnder(keys, 'user:')).map(keyspace.user.read)
  expect(people.filter(({ createdAt = '' }) => createdAt >= before)).toHaveLength(6)
})

it('an import preview needs no cluster, and writes nothing', async () => {
  const path = join(folder, 'in.json')
  await writeFile(path, JSON.stringify(small))
  const flags = ['--as', 'ticketcd', '--trial', '--json', '--data-dir', join(folder, 'data')]
  const { status, out } = await answerOf(['import', path, ...flags])
  expect([status, JSON.parse(out.join())]).toMatchObject([
    0,
    { read: size, written: 0, purchases: 12, ok: true },
  ])
  expect(await readdir(folder)).toEqual(['in.json'])
})

it('the remaining data is imported only on request, and the revenue still matches TickETCD’s', async () => {
  const { 'user:fan1': _, 'favourite:fan1': __, ...data } = small
  const refused = await imported(data)
  expect(refused).toMatchObject({ status: 1, last: { written: 0, rejected: 4, ok: false } })
  expect(refused.said).toMatch(/^Line \d+, purchase:fan1:\S+: There is no user "fan1"\./m)
  expect(await allUnder(keys, '')).toEqual([])

  expect(await imported(data, ['--allow-rejected'])).toMatchObject({
    status: 0,
    last: { written: size - 6, rejected: 4, purchases: 10, ok: true },
  })
  expect(await revenue()).toEqual(revenueIn(small))
})

it('imported money is excluded from cash, shifts and tax, and a future date does not count as today', async () => {
  const key = `purchase:fan0:${oldEventId(0)}`
  const data = { ...small, [key]: [{ ...small[key][0], date: '01-01-2099, 10:00:00' }] }
  await imported(data)
  const orders = (await allUnder(keys, 'order:')).map(({ value }) => JSON.parse(value))
  expect(new Set(orders.map(order => order.payments[0].method))).toEqual(new Set(['other']))
  expect(orders.filter(order => order.shift || order.taxes.length > 0)).toEqual([])
  const latestMs = Math.max(...orders.map(order => Date.parse(order.settledAt)))
  expect(Date.now() - latestMs).toBeGreaterThanOrEqual(86_400_000)
  expect((await run(['check-figures'])).last).toMatchObject({ ok: true, orders: 12 })
  expect((await exported())[key]).toEqual(data[key])
})

it('an imported admin becomes a customer who signs in by email, and the venue can still create its first admin', async () => {
  await imported(large)
  await using own = await till()
  const hashOf = async (username: string) =>
    JSON.parse((await keys.get(`user:${username}`))?.value ?? '').passwordHash
  const { username } = JSON.parse((await keys.get(keyspace.email.key('fan0@example.org')))?.value ?? '')
  expect(isQuickHash(await hashOf(username))).toBe(true)
  await own.customers.checkPassword('Fan0@example.org', 'secret-0')
  expect(await hashOf(username)).toContain('$m=19456,t=2,')
  expect(await own.customers.checkPassword('fan0@example.org', 'secret-0')).toMatchObject({ name: 'Fan 0' })
  expect(own.replica.state.staff.size).toBe(0)

  const users = createUsers({ ...own, clock: systemClock })
  const account = (name: string) => ({
    operationId: newId(),
    username: name,
    name,
    password: 'a new password',
  })
  const { user: first } = await users.setUp(account('ines'))
  await expect(users.setUp(account('second'))).rejects.toMatchObject({ code: 'ALREADY_SET_UP' })
  await users.create(first, { ...account('fan0'), role: 'admin' })
  expect((await users.signIn('fan0', 'a new password')).user.role).toBe('admin')
})

it('a second import creates no duplicates, adds new records, and lists those it cannot add', async () => {
  await imported(small)
  const own = await exported()
  const before = await allUnder(keys, '')
  expect(await imported(small)).toMatchObject({ status: 0, last: { written: 0, ok: true } })
  expect(await imported(own)).toMatchObject({ status: 0, last: { written: 0, ok: true } })
  expect(await allUnder(keys, '')).toEqual(before)

  const { 'user:fan0': fan } = small
  const later = {
    ...ticketcdData({ users: 7, events: 5 }),
    'user:fan0': { ...fan, email: 'x' },
    'user:twin': fan,
  }
  const { last } = await imported(later, ['--allow-rejected'])
  expect(last.questions.map(({ id, key }: Data) => `${id} ${key.split(':')[1]}`).sort()).toEqual([
    'address fan0',
    'address twin',
    ...['fan0', 'fan0', 'fan6', 'fan6'].map(name => `known-event ${name}`),
  ])
  expect([(await allUnder(keys, 'user:')).length, (await allUnder(keys, 'order:')).length]).toEqual([9, 12])
})

it('a purchase too large for one transaction is split into several orders', async () => {
  const { 'user:fan0': fan, [`event:${oldEventId(0)}`]: event } = small
  await imported({
    'user:Zoë:1': fan,
    'event:big': { ...event, current_quantity: 0 },
    'ticket:big:rosé <b>': { total_quantity: '4500', current_quantity: '0', price: '1.5' },
    'purchase:Zoë:1:big': [{ date: '2024-03-13', tickets: [{ type: 'rosé <b>', quantity: '4500' }] }],
  })
  expect((await exported())['purchase:Zoë:1:big']).toEqual(
    [2_000, 2_000, 500].map(quantity => ({ date: '2024-03-13', tickets: [{ type: 'rosé <b>', quantity }] })),
  )
})

/** Aborts a command after this many transactions. */
function after(transactions: number): AbortController {
  const stop = new AbortController()
  let left = transactions
  Object.defineProperty(stop.signal, 'aborted', { get: () => left-- <= 0 })
  return stop
}

/** The keys that the undo should have removed. */
const leftOver = async () =>
  (await allUnder(keys, '')).filter(
    ({ key }) => !/^(config|venue|import|step):|^(audit|ledger):CLI/.test(key),
  )

/** Repeatedly interrupts and reruns a command until it completes. @returns the number of interruptions */
async function inPieces(flags: string[], transactions: number): Promise<number> {
  for (let stops = 0; ; stops++) {
    const { status, said } = await imported(large, flags, after(transactions + stops))
    if (status === 0) return stops
    expect(said).toContain('Run the same command again')
    await expectCleanAudit()
  }
}

it('an import or its undo can be interrupted at any point, and the same command resumes it', async () => {
  expect(await inPieces([], 2)).toBeGreaterThan(2)
  expect(await exported()).toEqual(withoutPasswords(large))
  await imported(large, ['--take-back'], after(5))
  await imported(large)
  expect(await exported()).toEqual(withoutPasswords(large))

  const { username } = JSON.parse((await keys.get(keyspace.email.key('fan0@example.org')))?.value ?? '')
  const told = keyspace.inbox.encode({ eventId: oldEventId(1), at: new Date().toISOString(), text: 'Soon.' })
  const toldAll = keyspace.told.encode({ at: new Date().toISOString(), people: 1 })
  const id = `soon.${oldEventId(1)}.1`
  await keys.txn({
    compare: [],
    success: [put(keyspace.inbox.key(username, id), told), put(keyspace.told.key(id), toldAll)],
  })
  expect(await inPieces(['--take-back'], 3)).toBeGreaterThan(1)
  expect(await leftOver()).toEqual([])
  expect((await imported(small)).said).toContain('Import TCD2 is complete')
})

/** Kills the import process while it is sending the transaction that contains order 190 of 202. */
async function killedImport(): Promise<void> {
  await using proxy = await startFaultProxy(cluster.endpoints[0] ?? '')
  const path = join(folder, 'in.json')
  await writeFile(path, JSON.stringify(large))
  const command = childCommand('command', join(import.meta.dirname, '../../../..'))
  const flags = ['--as', 'ticketcd', '--endpoints', proxy.address, '--namespace', keys.namespace]
  const child = spawn(process.execPath, [...command, 'import', path, ...flags], { stdio: 'ignore' })
  void proxy.stallAt(/TCD1-00019\d/).then(() => child.kill('SIGKILL'))
  expect(await once(child, 'exit')).toEqual([null, 'SIGKILL'])
  const { length } = await allUnder(keys, 'order:')
  expect(length).toBeGreaterThan(0)
  expect(length).toBeLessThan(190)
  await expectCleanAudit()
}

it('an import killed mid-transaction puts nothing on sale, and the same command completes it', async () => {
  await killedImport()
  const events = (await allUnder(keys, 'event:')).map(keyspace.event.read)
  expect(new Set(events.map(({ status }) => status))).toEqual(new Set(['draft']))
  expect((await imported(large)).said).toContain('Import TCD1 is complete')
  expect(await exported()).toEqual(withoutPasswords(large))
})

it('an import killed mid-transaction can be undone', async () => {
  await killedImport()
  expect((await run(['import', 'TCD1', '--as', 'ticketcd', '--take-back'])).status).toBe(0)
  expect(await leftOver()).toEqual([])
})

it('an import cannot be undone once one of its tickets is sold, and the message names the order', async () => {
  await imported(small)
  await using own = await till()
  const { number } = await sellTwo(own)
  const { status, said } = await run(['import', 'TCD1', '--as', 'ticketcd', '--take-back'])
  expect(status).toBe(1)
  expect(said).toContain(`depends on it:\nOrder ${number} is for one of its events`)
  expect(await allUnder(keys, 'order:')).toHaveLength(13)
})
