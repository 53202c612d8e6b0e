import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { seatMinor, sellSeats, startPrintingTill } from '../../tools/testing/printing-till'
import { workerCluster } from '../../tools/testing/worker-cluster'

it.each([1, 9])('shows an order in an unknown state (v: %i) as "other", and never overwrites it', async v => {
  await using till = await startPrintingTill({ printsTickets: false })
  const { page } = till
  const keys = (await workerCluster()).connection(till.namespace)
  await sellSeats(page, 0)
  const { order } = await sellSeats(page, 1)
  const { orderId, number } = order
  const key = keyspace.order.key(orderId)
  const text = JSON.stringify({
    v,
    ...order,
    status: 'disputed',
    lines: order.lines.map(line => ({ ...line, seatKind: 'sofa' })),
    payments: order.payments.map(payment => ({ ...payment, method: 'cheque' })),
  })
  await keys.txn({ compare: [], success: [put(key, text)] })

  const { rows } = await page.orders.find({ of: { by: 'text', text: number } })
  expect(rows).toMatchObject([{ number, status: 'other', totalMinor: seatMinor }])
  await expect(page.orders.void({ orderId, operationId: newId() })).rejects.toMatchObject({
    code: 'UPDATE_NEEDED',
  })
  await expect(page.paper.pdf({ orderId, what: 'tickets' })).rejects.toMatchObject({ code: 'ORDER_IS' })
  expect(await page.paper.pdf({ orderId, what: 'receipt' })).toMatchObject({
    fileName: expect.stringContaining('T01-'),
  })
  await expect(sellSeats(page, 1)).rejects.toMatchObject({ code: 'SEAT_TAKEN' })

  for await (const { phase } of await page.reports.state()) if (phase === 'live') break
  const copied = await page.reports.query({ sql: 'SELECT status FROM orders ORDER BY number' })
  expect(copied.rows).toEqual([['sold'], ['other']])
  const paid = await page.reports.query({
    sql: 'SELECT method, amount_minor::INTEGER FROM payments ORDER BY 1',
  })
  expect(paid.rows).toEqual([
    ['cash', seatMinor],
    ['other', seatMinor],
  ])
  expect(await auditKeyspace(keys)).toMatchObject({
    kept: { EUR: 2 * seatMinor },
    violations: [{ keys: [key], detail: expect.stringContaining('this release does not recognise') }],
  })
  expect((await keys.get(key))?.value).toBe(text)
})

it('keeps selling alongside a version 9 value of every kind, and reports its own version', async () => {
  await using till = await startPrintingTill({ printsTickets: false })
  const keys = (await workerCluster()).connection(till.namespace)
  const { config: _settings, ...kinds } = keyspace
  const later = Object.values(kinds).flatMap(kind =>
    [1, 2, 3, 4].map(parts => kind.name + ':000009'.repeat(parts)).filter(key => kind.parts(key)),
  )
  expect(later).toHaveLength(Object.keys(kinds).length)
  const text = '{"v":9,"shape":"another"}'
  await keys.txn({ compare: [], success: later.map(key => put(key, text)) })

  const { order } = await sellSeats(till.page, 0)
  expect(await till.page.orders.void({ orderId: order.orderId, operationId: newId() })).toMatchObject({
    status: 'void',
  })
  for (const key of later) expect((await keys.get(key))?.value, key).toBe(text)
  const feed = await till.page.invitations.state()
  expect((await feed.next()).value).toMatchObject({ tills: [{ terminalId: 'T01', version: '0.0.0-test' }] })
  await feed.return()
})

it('ignores key kinds from a later release, but still reports a stray key', async () => {
  await using till = await startPrintingTill({ printsTickets: false })
  const keys = (await workerCluster()).connection(till.namespace)
  const later = '{"v":1,"since":"99.0.0","pegs":120}'
  await keys.txn({
    compare: [],
    success: [put('cloakroom:1', later), put('config:cloakroom', later), put('cloakroom:2', '{"v":1}')],
  })

  const { violations } = await auditKeyspace(keys)
  expect(violations).toMatchObject([{ rule: 'unknown-key', keys: ['cloakroom:2'] }])
  const listed = async () => {
    const feed = await till.page.keyspace.unreadable({})
    const { value } = await feed.next()
    await feed.return()
    return value
  }
  await expect.poll(listed).toMatchObject({ value: { values: [{ key: 'cloakroom:2' }] } })
})
