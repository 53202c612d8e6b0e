import { expect, it } from 'vitest'
import type { Connection } from '../../../cluster/etcd/model'
import { put, remove } from '../../../cluster/etcd/txn'
import { startApp } from '../../../tools/testing/app'
import { cash, newSale, seats, startTerminal } from '../../../tools/testing/terminal'
import { openSmallVenue } from '../../../tools/testing/venue'
import { workerCluster } from '../../../tools/testing/worker-cluster'
import { CommandFailure } from '../command'
import { runCli } from '../run'
import { auditCommand } from '.'

/** Runs `cli audit` with these flags on the connection's namespace. */
async function audit(
  connection: Connection,
  flags: { json?: boolean; revision?: string; terminals?: boolean } = {},
  stop = false,
) {
  const { json = false, revision, terminals } = flags
  const out: string[] = []
  const err: string[] = []
  const { namespace } = connection
  const status = await auditCommand.run({
    flags: { endpoints: [...connection.endpoints], dataDir: '', namespace, json },
    values: { revision, terminals },
    positionals: [],
    io: { out: line => out.push(line), err: line => err.push(line) },
    signal: stop ? AbortSignal.abort() : new AbortController().signal,
  })
  return { status, out, err }
}

/** A small venue with one sale, of seat 3. */
async function withOneSale() {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const connection = cluster.connection(namespace)
  await openSmallVenue(connection)
  await using terminal = await startTerminal(cluster, { namespace })
  const { orderId } = newSale()
  const payments = cash(40_00)
  await terminal.selling.sellAtOnce(terminal.seller, {
    orderId,
    wanted: seats(3),
    expectedMinor: 40_00,
    payments,
  })
  return { connection, orderKey: `order:${orderId}` }
}

it('exits with 0 and reports success when every rule holds', async () => {
  const { connection } = await withOneSale()
  expect(await audit(connection)).toMatchObject({
    status: 0,
    out: [
      expect.stringContaining('1 order, 1 claim,'),
      'Payments less the refunds paid come to €40.00.',
      'All checks passed.',
    ],
    err: [],
  })
  const { status, out } = await audit(connection, { json: true })
  expect(status).toBe(0)
  expect(out.map(line => JSON.parse(line))).toEqual([
    { ok: true, revision: expect.any(Number), orders: 1, claims: 1, kept: { EUR: 40_00 }, violations: [] },
  ])
})

it('exits with 1 and lists the violations at the requested revision', async () => {
  const { connection, orderKey } = await withOneSale()
  const claim = 'claim:recital:hall:000003'
  const wrong = await connection.txn({ compare: [], success: [remove(claim)] })
  await connection.txn({ compare: [], success: [put('order:broken', '{}')] })

  const { status, out } = await audit(connection, { json: true, revision: String(wrong.revision) })
  expect(status).toBe(1)
  expect(out.map(line => JSON.parse(line))).toEqual([
    {
      ok: false,
      revision: wrong.revision,
      orders: 1,
      claims: 0,
      kept: { EUR: 40_00 },
      violations: [{ rule: 'owner-claim', keys: [orderKey, claim], detail: expect.stringContaining(claim) }],
    },
  ])
  const told = await audit(connection)
  expect(told.status).toBe(1)
  expect(told.out.join('\n')).toContain(
    'unreadable-value: Every value must be valid JSON in the format expected for its key.',
  )
})

it('compares what each running terminal shows with the cluster', async () => {
  const { connection } = await withOneSale()
  const { endpoints, namespace } = connection
  await using running = await startApp({ endpoints: [...endpoints] }, { namespace })
  const { terminalId } = await running.page().system.welcome()
  const { status, out } = await audit(connection, { terminals: true, json: true })
  expect(status).toBe(0)
  expect(JSON.parse(out.at(-1) ?? '')).toMatchObject({
    terminals: { same: [terminalId], differ: [], silent: [] },
  })
  expect((await audit(connection, { terminals: true })).out.at(-1)).toBe(
    `The data on ${terminalId} matches the cluster.`,
  )
})

it('refuses to compare terminals at a past revision', async () => {
  const { connection } = await withOneSale()
  const refused = audit(connection, { terminals: true, revision: '1' })
  await expect(refused).rejects.toMatchObject({ exitStatus: 2 })
})

it('finds no violations in populated data, including seated events and several tills', async () => {
  const cluster = await workerCluster()
  const common = ['--endpoints', cluster.endpoints.join(), '--namespace', cluster.freshNamespace(), '--json']
  const cli = async (...args: string[]) => {
    const out: string[] = []
    const io = { out: (line: string) => out.push(line), err: () => {} }
    expect(await runCli([...args, ...common], io, new AbortController().signal)).toBe(0)
    return JSON.parse(out.at(-1) ?? '')
  }
  const amounts = ['--events', '20', '--users', '50', '--purchases', '300', '--seated-probability', '0.5']
  await cli('populate', ...amounts)
  expect(await cli('audit')).toMatchObject({ ok: true, orders: 300, violations: [] })
})

it.each(['', '0', '-3', '1.5', 'new'])('refuses "%s" as a revision', async revision => {
  const connection = (await workerCluster()).connection()
  const refused = audit(connection, { revision })
  await expect(refused).rejects.toBeInstanceOf(CommandFailure)
  await expect(refused).rejects.toMatchObject({ exitStatus: 2 })
})

it('gives no result if it is interrupted before reading the whole keyspace', async () => {
  const { connection } = await withOneSale()
  await expect(audit(connection, { json: true }, true)).rejects.toMatchObject({ exitStatus: 1 })
})
