import { safe } from '@orpc/client'
import { isContractProcedure } from '@orpc/contract'
import { describe, expect, it } from 'vitest'
import type { z } from 'zod'
import { newId } from '#shared/base/ids'
import { contract, type TerminalClient } from '#shared/contract/index'
import { prove } from '../../checks/audit/prove'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove } from '../../cluster/etcd/txn'
import { claimKey, keyspace } from '../../data/keyspace'
import { createReplica, eventRow, settingOf, stateOf } from '../../data/replica'
import { makeKey, programAt, serveApi, subscribe } from '../../tools/testing/api-venue'
import { startApp } from '../../tools/testing/app'
import { begun } from '../../tools/testing/begun'
import { sellSeats, sellStanding } from '../../tools/testing/buying'
import { caughtUp } from '../../tools/testing/caught-up'
import { quietLog as log } from '../../tools/testing/log'
import { enrolOlderTill } from '../../tools/testing/older-till'
import { eventually } from '../../tools/testing/patience'
import { held, startTerminal, type TestTerminal } from '../../tools/testing/terminal'
import { openSmallVenue, smallVenue } from '../../tools/testing/venue'
import { workerCluster } from '../../tools/testing/worker-cluster'
import { nightOf } from '../seasons/nights'
import { keepShelf, shelve, usersUnshelved } from './shelving'

const { eventId, hall } = smallVenue
const seat = (slot: number) => ({ eventId, areaId: hall.areaId, slot })
const dayMs = 86_400_000
const inDays = (days: number) => new Date(Date.now() + days * dayMs).toISOString()

async function moveEvent(connection: Connection, days: number): Promise<void> {
  const kv = await connection.get(keyspace.event.key(eventId))
  const event = kv && { ...keyspace.event.read(kv), start: inDays(days) }
  if (event) await connection.txn({ compare: [], success: [put(kv.key, keyspace.event.encode(event))] })
}

async function shelveAt(till: TestTerminal): Promise<void> {
  await till.caughtUp()
  expect(await shelve(till, Date.now())).toBe(true)
  await till.caughtUp()
}

/** The small venue, with two seats and three standing places sold. Its event was a year ago and is shelved. */
async function pastInventory(more: (till: TestTerminal) => Promise<unknown> = async () => {}) {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  const connection = cluster.connection(namespace)
  await openSmallVenue(connection)
  const start = (id = 'T02') => startTerminal(cluster, { namespace, id })
  await using first = await start('T01')
  const { orderId } = await sellSeats(first, 0, 1)
  await sellStanding(first, 3)
  await more(first)
  await moveEvent(connection, -365)
  await shelveAt(first)
  return { cluster, namespace, connection, start, orderId }
}

const inventoryAt = ({ replica }: Pick<TestTerminal, 'replica'>) => replica.state.inventories.get(eventId)
const shownAt = (till: TestTerminal, slot: number) => {
  const area = inventoryAt(till)?.areas.get(hall.areaId)
  return area && stateOf(area.claims, slot)
}

async function invoiceSeat(till: TestTerminal, slot: number): Promise<string> {
  const { basketId, orderId } = await held(till, slot)
  const to = { name: 'The School', street: 'Rua Nova 1', postalCode: '1000', city: 'Lisbon', country: 'PT' }
  const step = { basketId, orderId, expectedMinor: hall.adultMinor, to, dueAt: inDays(14) }
  await till.selling.invoice(till.seller, step)
  return orderId
}

describe('a long-past event', () => {
  it('is loaded only when opened, and its places never appear available before that', async () => {
    const { start } = await pastInventory()
    await using till = await start()
    expect(inventoryAt(till)?.event?.value.name).toBe('A Recital')
    expect(() => eventRow(inventoryAt(till))).toThrow(/is shelved/)
    await till.replica.open([eventId])
    expect(eventRow(inventoryAt(till))).toMatchObject({ capacity: 220, sold: 5 })
  })

  it('accepts a late refund at a till that has not loaded it, and the other tills show the refund', async () => {
    const { start, orderId, connection } = await pastInventory()
    await using till = await start()
    await using other = await start('T03')
    const step = { orderId, operationId: newId(), places: [seat(1)], reason: 'Was ill' }
    await till.selling.refund(till.seller, { ...step, amountMinor: hall.adultMinor })
    expect(await connection.get(claimKey(seat(1)))).toBeUndefined()
    for (const one of [till, other])
      await eventually(() => expect([shownAt(one, 0), shownAt(one, 1)]).toEqual(['s', '.']))
  })

  it('includes changes made while it was being loaded', async () => {
    const { connection } = await pastInventory()
    let meanwhile = async () => {}
    const slow: Connection = Object.create(connection, {
      pages: {
        async *value(...asked: Parameters<Connection['pages']>) {
          yield* connection.pages(...asked)
          await meanwhile()
        },
      },
    })
    const replica = createReplica({ connection: slow, log, now: Date.now })
    await replica.ready
    meanwhile = async () => {
      await connection.txn({ compare: [], success: [remove(claimKey(seat(0)))] })
      await caughtUp(connection, replica)
    }
    await replica.open([eventId]).finally(replica.close)
    expect(eventRow(inventoryAt({ replica }))).toMatchObject({ sold: 4 })
  })

  it('remains part of its season package', async () => {
    const { start } = await pastInventory()
    await using till = await start()
    expect(nightOf(till.replica.state, eventId).seats()).toHaveLength(20)
  })

  it('stays loaded while an invoice for it is unpaid', async () => {
    let orderId = ''
    const { start } = await pastInventory(async till => {
      orderId = await invoiceSeat(till, 5)
    })
    await using till = await start()
    expect([...till.replica.state.reservations.keys()]).toEqual([keyspace.order.key(orderId)])
  })

  it('is unshelved immediately when one of its reservations is restored', async () => {
    const { start, connection } = await pastInventory()
    await using till = await start()
    const keeping = begun(keepShelf(till))
    const owner = {
      orderId: newId(),
      terminalId: 'T01',
      sellerName: 'Ana',
      ticketType: 'hall',
      priceType: 'adult',
    }
    const claim = keyspace.claim.encode({ state: 'reservation', ...owner })
    await connection.txn({ compare: [], success: [put(claimKey(seat(7)), claim)] })
    await eventually(() => expect(settingOf(till.replica.state, 'shelf')?.except).toEqual([eventId]))
    await keeping.close()
    await using next = await start('T03')
    expect(shownAt(next, 7)).toBe('r')
  })

  it('is listed again, with its sales, when it gets a new date', async () => {
    const { start, connection } = await pastInventory()
    await using till = await start()
    await moveEvent(connection, 3)
    await eventually(() => expect(till.replica.events.current.events).toMatchObject([{ eventId, sold: 5 }]))
    expect(till.replica.search({ text: 'recital', withTicketsLeft: true, limit: 5 }).eventIds).toEqual([
      eventId,
    ])
  })

  it('is loaded again once a 0.10.0 till has joined, since that till’s integrity check would miss it', async () => {
    const { start, connection } = await pastInventory()
    await using till = await start()
    await enrolOlderTill(connection)
    await shelveAt(till)
    await eventually(() => expect(eventRow(inventoryAt(till))).toMatchObject({ sold: 5 }))
    expect(await connection.get(keyspace.config.shelf.key())).toBeUndefined()
  })
})

it('shelves past events when a venue starts again after a year’s closure', async () => {
  const cluster = await workerCluster()
  const namespace = cluster.freshNamespace()
  await openSmallVenue(cluster.connection(namespace))
  await using till = await startTerminal(cluster, { namespace })
  await sellSeats(till, 0, 1)
  await shelveAt(till)
  expect(settingOf(till.replica.state, 'shelf')).toBeUndefined()

  const inAYear = () => Date.now() + 365 * dayMs
  expect(await shelve(till, inAYear())).toBe(true)
  const [later, today] = [inAYear, Date.now].map(now => createReplica({ ...till, now }))
  await Promise.all([later, today].map(replica => replica?.ready.finally(replica.close)))
  expect(later?.state.inventories.get(eventId)?.unloaded).toBe(true)
  // A wrong clock at one till must not remove an event from the other tills' lists.
  expect(today?.events.current.events).toMatchObject([{ eventId, sold: 2 }])
})

it('starts without reading the customers, and still loads all staff', async () => {
  const { connection, start } = await pastInventory()
  const person = (username: string, role: 'customer' | 'cashier') =>
    put(
      keyspace.user.key(username),
      keyspace.user.encode({ username, name: username, role, state: 'active', createdAt: inDays(0) }),
    )
  const people = Array.from({ length: usersUnshelved + 1 }, (_, n) => person(`guest-${n}`, 'customer'))
  people.push(person('ana', 'cashier'), person('rui', 'cashier'))
  while (people.length > 0) await connection.txn({ compare: [], success: people.splice(0, 100) })
  await using till = await start()
  await shelveAt(till)
  await connection.txn({
    compare: [],
    success: [person('guest-7', 'cashier'), person('eva', 'cashier'), person('rui', 'customer')],
  })

  const replica = createReplica({ connection, log, now: Date.now })
  const read = new Promise<Set<string>>(resolve => replica.onChange(({ users }) => resolve(users)))
  expect([...(await read.finally(replica.close))].sort()).toEqual(['ana', 'eva', 'guest-7', 'rui'])
  expect([...replica.state.staff.keys()].sort()).toEqual(['ana', 'eva', 'guest-7'])

  await shelveAt(till)
  expect((await connection.get(keyspace.config.shelf.key()))?.value).not.toContain('rui')
})

describe('a complete till with a shelved event', () => {
  const admin = { username: 'ines', password: 'lighthouse-7' }

  async function tillOf({ cluster, namespace }: Awaited<ReturnType<typeof pastInventory>>) {
    const running = await startApp(cluster, { namespace })
    const page = running.page()
    await page.session
      .setUp({ ...admin, name: 'Ines Calder', operationId: newId() })
      .catch(() => page.session.signIn(admin))
    return { ...running, page }
  }

  /** A procedure's first response, or its refusal. */
  async function answerOf(page: TerminalClient, path: string, input: unknown): Promise<unknown> {
    const [domain = '', name = ''] = path.split('.')
    const routes = page as unknown as Record<string, Record<string, (input: unknown) => Promise<unknown>>>
    const [error, answer] = await safe(Promise.resolve(routes[domain]?.[name]?.(input)))
    if (error) return 'code' in error ? error.code : error.message
    if (!(Symbol.asyncIterator in Object(answer))) return answer
    for await (const first of answer as AsyncIterable<unknown>) return first
    return undefined
  }

  it('answers every request that does not name the event without an error', {
    timeout: 60_000,
  }, async () => {
    const venue = await pastInventory()
    await using till = await tillOf(venue)
    const inputs = [{}, { orderId: venue.orderId }, { text: 'recital' }, { of: { by: 'text', text: 'A 1' } }]
    const failed: string[] = []
    let asked = 0
    for (const [domain, procedures] of Object.entries(contract))
      for (const [name, procedure] of Object.entries(procedures)) {
        if (!isContractProcedure(procedure) || procedure['~orpc'].meta.writes || domain === 'session')
          continue
        const schema = procedure['~orpc'].inputSchema as z.ZodType | undefined
        for (const input of inputs.filter(input => schema?.safeParse(input).success)) {
          asked++
          const answer = await answerOf(till.page, `${domain}.${name}`, input).catch(String)
          if (/shelved|INTERNAL/.test(JSON.stringify(answer) ?? '')) failed.push(`${domain}.${name}`)
        }
      }
    expect(failed).toEqual([])
    expect(asked).toBeGreaterThan(50)
  })

  it.each([
    ['events.inventory', { eventId }, { value: { areas: [{}, { states: `ss${'.'.repeat(18)}` }] } }],
    ['events.list', { which: 'over', offset: 0, limit: 10 }, { events: [{ sold: 5, capacity: 220 }] }],
    ['events.production', { productionId: eventId }, { dates: [{ sold: 5 }] }],
  ])('shows its sales in %s', async (path, input, shown) => {
    await using till = await tillOf(await pastInventory())
    expect(await answerOf(till.page, path, input)).toMatchObject(shown)
  })

  it('serves its places to API clients, by request and by socket', async () => {
    const venue = await pastInventory()
    for (const way of ['call', 'socket']) {
      await using till = await tillOf(venue)
      const [api, key] = [await serveApi(till.page), await makeKey(till.page, 'read-events', way)]
      if (way === 'call') expect((await programAt(api, key)(`GET /events/${eventId}`)).body.left).toBe(215)
      else {
        const { socket, next } = await subscribe(api, key, `/events/${eventId}/changes`)
        expect(await next().finally(() => socket.close())).toMatchObject({ left: 215 })
      }
    }
  })

  it('passes the integrity check, unless shelving hides a reservation', async () => {
    async function foundIn(venue: Awaited<ReturnType<typeof pastInventory>>) {
      await using _till = await tillOf(venue)
      return (await prove(venue.connection, log, () => {})).found
    }
    expect(await foundIn(await pastInventory())).toEqual({})

    const unpaid = await pastInventory(till => invoiceSeat(till, 5))
    const { shelf } = keyspace.config
    const hiding = shelf.encode({ before: inDays(-60), except: [], users: { revision: 0, usernames: [] } })
    await unpaid.connection.txn({ compare: [], success: [put(shelf.key(), hiding)] })
    expect(Object.keys(await foundIn(unpaid))).toEqual(['terminals'])
  })
})
