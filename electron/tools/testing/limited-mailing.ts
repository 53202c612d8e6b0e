import { expect } from 'vitest'
import { newId } from '#shared/base/ids'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { systemClock } from '../../platform/clock'
import { startApp } from './app'
import { account } from './mail-server'
import { startProvider } from './mail-server/provider'
import { frontTicket, newPerformance } from './performances'
import { admin } from './printing-till'
import { cash, newSale, seats } from './terminal'
import { openSmallVenue } from './venue'
import { workerCluster } from './worker-cluster'

const hourMs = 3_600_000

interface Sizes {
  /** The number of customers whose performance starts in 26 hours. An email tomorrow would be too late for them. */
  early: number
  /** The number of customers whose performance is in three days. */
  later: number
  perDay: number
  /** The number of customers who are notified on the first day. */
  today: number
}

/** Cancels two performances using the full application, and tracks the emails through a provider with a daily limit. */
export async function expectAllTold({ early, later, perDay, today }: Sizes) {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const keys = cluster.connection(namespace)
  await openSmallVenue(keys)
  using provider = await startProvider()
  provider.left = perDay
  await using till = await startApp(cluster, { namespace })
  const page = till.page()
  await page.session.setUp({ ...admin, operationId: newId() })
  const inHours = (hours: number) => new Date(Date.now() + hours * hourMs).toISOString()
  const poll = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 240_000, interval: 200 })
  async function outbox() {
    for await (const list of await page.mail.outbox({})) return list
    return expect.fail()
  }

  for (const [eventId, guests, hours] of [
    ['later', later, 72],
    ['early', early, 26],
  ] as const) {
    const { details, ...event } = newPerformance(eventId, {
      areas: [{ kind: 'general-admission', areaId: 'floor', name: 'Floor', capacity: guests }],
      ticketTypes: [{ ...frontTicket(), sells: { by: 'area', areaId: 'floor' } }],
    })
    await page.events.create({ ...event, details: { ...details, start: inHours(hours) } })
    for (let n = 0; n < guests; n++) {
      const [sale, username] = [newSale(), newId()]
      const guest = { username, name: `Guest ${n}`, email: `${eventId}.${n}@example.test` }
      const record = keyspace.user.encode({ ...guest, role: 'customer', state: 'active' })
      await keys.txn({ compare: [], success: [put(keyspace.user.key(username), record)] })
      await page.selling.hold({
        ...sale,
        wanted: [{ pick: 'any', eventId, ticketType: 'front', priceType: 'adult', count: 1 }],
      })
      await page.selling.commit({ ...sale, buyer: username, payments: cash(20_00) })
    }
    await page.events.cancel({ eventId })
  }
  await poll(outbox).toMatchObject({ count: early + later })

  const began = performance.now()
  await page.mail.setServer({
    operationId: newId(),
    server: { ...provider.settings, perDay },
    password: account.password,
  })
  const guestsWith = async (eventId: string, mail: string) =>
    (await page.cancelling.concerned({ eventId })).parties
      .filter(party => party.mail === mail)
      .map(({ email }) => email)
  const toCall = await guestsWith('early', 'late')
  const listMs = performance.now() - began
  expect(toCall).toHaveLength(early - today)
  expect(await guestsWith('later', 'in-time')).toHaveLength(later)

  await poll(() => provider.taken.length).toBe(today)
  const figures = {
    toCall: toCall.length,
    listMs,
    firstDayMs: performance.now() - began,
    connections: provider.connections,
  }
  await poll(outbox).toMatchObject({ count: early + later - today, stop: { cause: 'limit' } })
  const readers = () => provider.taken.map(({ to }) => to)
  expect(readers().filter(to => to.startsWith('later') || toCall.includes(to))).toEqual([])

  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seats(0) })
  await page.selling.reserve({ ...sale, customerName: 'Nora', until: inHours(96) })
  await page.mail.send({ operationId: newId(), orderId: sale.orderId, address: 'waits@example.test' })
  await poll(readers).toContain('waits@example.test')

  await till.app.close()
  provider.left = perDay
  const clock = { ...systemClock, now: () => Date.now() + 25 * hourMs }
  await using _nextDay = await startApp(cluster, { namespace, dataDir: till.dataDir, clock })
  await poll(readers).toHaveLength(early + later + 1)
  expect(new Set(readers()).size).toBe(early + later + 1)
  expect(
    readers()
      .slice(-later)
      .every(to => to.startsWith('later')),
  ).toBe(true)
  return figures
}
