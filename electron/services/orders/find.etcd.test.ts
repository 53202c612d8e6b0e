import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { packTicket, signatureBytes, textOf } from '#shared/codes/ticket-code'
import type { FindOrders } from '#shared/orders/find-orders'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { dayAt } from '../../terminal/venue-day'
import { cash, newSale, seats, standing, type TestTerminal } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'
import { venueForEachTest } from '../../tools/testing/venue-for-each-test'
import type { Customers } from '../customers/service'
import type { Orders } from './service'

const { eventId, hall, floor } = smallVenue
const manager = { username: 'mira', name: 'Mira', role: 'manager' as const }

const venue = venueForEachTest({ audited: false })
let north: TestTerminal
let south: TestTerminal
let customers: Customers
let orders: Orders

beforeEach(async () => {
  north = await venue.start('T01')
  south = await venue.start('T02')
  customers = north.customers
  orders = north.orders
})

const sellSeats = async (till: TestTerminal, slots: number[], buyer?: string) => {
  const sale = newSale()
  await till.selling.hold(till.seller, { ...sale, wanted: seats(...slots) })
  const payments = cash(hall.adultMinor * slots.length)
  const { order } = await till.selling.commit(till.seller, { ...sale, payments, ...(buyer && { buyer }) })
  return order
}

const sellStanding = async (till: TestTerminal, count = 1) => {
  const { orderId } = newSale()
  const totalMinor = floor.adultMinor * count
  const asked = { orderId, wanted: standing(count), expectedMinor: totalMinor, payments: cash(totalMinor) }
  return (await till.selling.sellAtOnce(till.seller, asked)).order
}

const find = async (text: string) => (await orders.find({ of: { by: 'text', text } })).rows
const numbersFor = async (text: string) => (await find(text)).map(({ number }) => number)
const recent = (at: 'this-terminal' | 'all', after?: string) => {
  const asked: FindOrders = { of: { by: 'recent', at }, ...(after && { after }) }
  return orders.find(asked)
}

describe('an order is found', () => {
  it('by its number, however it is typed and whichever terminal created it', async () => {
    for (let n = 0; n < 5; n++) await sellStanding(north)
    await sellStanding(south)
    const sold = await sellStanding(south, 2)
    expect(sold.number).toBe('T02-000002')
    for (const typed of ['T02-000002', 't2-2', 'T2 2', '#t02-000002'])
      expect(await find(typed)).toMatchObject([{ orderId: sold.orderId, matched: 'number' }])
    expect(await numbersFor('4')).toEqual(['T01-000004'])
    expect(await numbersFor('T01-000006')).toEqual([])
    expect(await numbersFor('T09-000001')).toEqual([])
    expect(await numbersFor('0')).toEqual([])
  })

  it('by its digits alone on any terminal, with this terminal’s order first', async () => {
    for (const till of [north, south, south]) await sellStanding(till)
    expect(await numbersFor('2')).toEqual(['T02-000002'])
    expect((await south.orders.find({ of: { by: 'text', text: '1' } })).rows).toMatchObject([
      { number: 'T02-000001' },
      { number: 'T01-000001' },
    ])
  })

  it('by a number in its note that no order has, as after a restore', async () => {
    const { orderId, number } = await sellStanding(south)
    const other = await sellStanding(south)
    const write = (note: string, seen: string) =>
      north.selling.setNote(north.seller, { operationId: newId(), orderId, note, seen })
    const note = `Was T07-000003, receipt t7-r4; see ${other.number}`
    await write(note, '')
    for (const typed of ['T07-000003', 't7 3', 'T07-R000004'])
      expect(await numbersFor(typed)).toEqual([number])
    expect(await numbersFor('T07-000004')).toEqual([])
    expect(await numbersFor(other.number)).toEqual([other.number])
    await write('', note)
    expect(await numbersFor('T07-000003')).toEqual([])
  })

  it('by the name and phone number on its reservation, as people type them', async () => {
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(0) })
    const who = { customerName: 'Søren O’Connor', customerPhone: '+353 87 550 4321' }
    const { order } = await north.selling.reserve(north.seller, {
      ...sale,
      ...who,
      until: '2999-01-01T00:00:00Z',
    })
    await north.caughtUp()
    for (const typed of ['oconnor', 'soren', '087 5504321'])
      expect(await numbersFor(typed)).toEqual([order.number])
  })

  it('by its number when it is next to an unreadable record', async () => {
    const made: string[] = []
    for (let n = 0; n < 40; n++) made.push((await sellStanding(north)).number)
    const unreadable = [1, 20, 21, 40].map(n => keyspace.audit.key('T01', String(n).padStart(10, '0')))
    await venue.keys.txn({ compare: [], success: unreadable.map(key => put(key, 'no record')) })
    for (const n of [2, 19, 22, 39]) {
      const rows = await find(made[n - 1] ?? '')
      expect(rows).toMatchObject([{ number: made[n - 1], matched: 'number' }])
    }
    // The unreadable record's number must not match the next record's order.
    expect(await numbersFor(made[19] ?? '')).toEqual([])
  })

  it('by any of its receipts or invoices, whichever terminal issued them', async () => {
    const reserved = newSale()
    await north.selling.hold(north.seller, { ...reserved, wanted: seats(0) })
    const to = { name: 'A School', street: 'Lane 1', postalCode: '1010', city: 'Town', country: 'AT' }
    const dueAt = new Date(Date.now() + 86_400_000).toISOString()
    const { order } = await north.selling.invoice(north.seller, { ...reserved, to, dueAt })
    const atSouth = await sellStanding(south)
    const step = { orderId: order.orderId, operationId: newId() }
    await south.selling.collect(south.seller, { ...step, payments: cash(hall.adultMinor) })
    const sold = await sellStanding(north)
    expect(await find('T01-I000001')).toMatchObject([{ number: order.number, matched: 'invoice' }])
    expect(await find('i1')).toMatchObject([{ number: order.number }])
    expect(await find('T02-R000002')).toMatchObject([{ number: order.number, matched: 'receipt' }])
    expect(await numbersFor('r1')).toEqual([sold.number, atSouth.number])
  })

  it('by its seat, optionally with a word from the event name, and the search shows the status of other seats', async () => {
    const sold = await sellSeats(south, [11])
    await north.caughtUp()
    for (const typed of ['Row B 2', 'b2', 'row B, seat 2', 'B2 recital'])
      expect(await find(typed)).toMatchObject([{ number: sold.number, matched: 'seat' }])
    expect(await find('B2 opera')).toEqual([])
    const { rows, notSold } = await orders.find({ of: { by: 'text', text: 'A 1' } })
    expect(rows).toEqual([])
    expect(notSold).toMatchObject([{ placeLabel: 'Hall, row A, seat 1', state: 'free' }])
  })

  it('by its buyer’s name, email or username, newest first', async () => {
    await customers.create(manager, { username: 'c-1', name: 'María Okafor', email: 'maria@example.com' })
    const first = await sellSeats(north, [0], 'c-1')
    const second = await sellSeats(south, [1], 'c-1')
    await sellSeats(south, [2])
    for (const typed of ['maria', 'oka mar', 'MARIA@example', 'c-1']) {
      await expect.poll(() => numbersFor(typed)).toEqual([second.number, first.number])
    }
    expect((await find('maria'))[0]).toMatchObject({ matched: 'buyer', buyer: { name: 'María Okafor' } })
    expect(await numbersFor('mariah')).toEqual([])
  })

  it('by its buyer’s name with the year of the sale or of the performance', async () => {
    await customers.create(manager, { username: 'c-1', name: 'María Okafor' })
    const { number, startedAt, settledAt = startedAt, lines } = await sellSeats(north, [0], 'c-1')
    // A running till has a heartbeat, which carries today's date and is unrelated to the order's date.
    const beat = { terminalId: 'T01', folder: 'x', clock: '2001-06-01T12:00:00.000Z', beat: 1 }
    const { presence } = keyspace
    await venue.keys.txn({ compare: [], success: [put(presence.key('T01'), presence.encode(beat))] })
    await north.caughtUp()
    for (const at of [settledAt, lines[0]?.eventStart ?? ''])
      await expect
        .poll(() => numbersFor(`okafor ${dayAt(north.replica.state, Date.parse(at)).slice(0, 4)}`))
        .toEqual([number])
    expect(await numbersFor('okafor 2001')).toEqual([])
  })

  it('by the year shown on its sale, even if the business day is in the previous year', async () => {
    await customers.create(manager, { username: 'c-1', name: 'María Okafor' })
    const { number } = await sellSeats(north, [0], 'c-1')
    const [kv] = (await venue.keys.range('purchase:', 'purchase;')).kvs
    const moved =
      kv && keyspace.purchase.encode({ ...keyspace.purchase.read(kv), at: '2002-01-01T00:06:00.000Z' })
    await venue.keys.txn({ compare: [], success: [put(kv?.key ?? '', moved ?? '')] })
    await expect.poll(() => numbersFor('okafor 2002')).toEqual([number])
    expect(await numbersFor('okafor 2001')).toEqual([])
  })

  it('by a surname shared by a dozen customers, and the search reports when there are too many', async () => {
    const add = (n: number) =>
      customers.create(manager, { username: `c-${n}`, name: `Guest${100 + n} Goyette` })
    for (let n = 0; n < 12; n++) await add(n)
    const { number } = await sellSeats(north, [0], 'c-11')
    const ask = () => orders.find({ of: { by: 'text', text: 'goyette' } })
    await expect.poll(() => numbersFor('goyette')).toEqual([number])
    expect(await ask()).not.toHaveProperty('isIncomplete')
    for (let n = 12; n < 41; n++) await add(n)
    await expect.poll(ask).toMatchObject({ rows: [{ number }], isIncomplete: true })
  })

  it('by the name or address of the staff member who bought it', async () => {
    const layla = { username: 'lk', name: 'Layla Koelpin', email: 'boss@example.com' }
    const value = keyspace.user.encode({ ...layla, role: 'admin', state: 'active' })
    await venue.keys.txn({ compare: [], success: [put(keyspace.user.key('lk'), value)] })
    const { number } = await sellSeats(north, [0], 'lk')
    await north.caughtUp()
    for (const typed of ['Layla Koelpin', 'boss@example.com'])
      expect(await find(typed)).toMatchObject([{ number, buyer: { ...layla, isStaff: true } }])
  })

  it('by the name it is held under, without a customer record', async () => {
    const sale = newSale()
    await south.selling.hold(south.seller, { ...sale, wanted: seats(7) })
    const until = new Date(Date.now() + 86_400_000).toISOString()
    const asked = { ...sale, until, customerName: 'Zoë van Dijk' }
    const { order } = await south.selling.reserve(south.seller, asked)
    await north.caughtUp()
    expect(await find('zoe dijk')).toMatchObject([{ number: order.number, customerName: 'Zoë van Dijk' }])
    expect(await numbersFor('zoex')).toEqual([])
  })

  it('by that name after it is paid, listed below unpaid orders with the same name', async () => {
    const until = new Date(Date.now() + 86_400_000).toISOString()
    const keep = async (slot: number) => {
      const sale = newSale()
      await south.selling.hold(south.seller, { ...sale, wanted: seats(slot) })
      return (await south.selling.reserve(south.seller, { ...sale, until, customerName: 'Murphy' })).order
    }
    const waiting = await keep(0)
    const paid = await keep(1)
    const step = { orderId: paid.orderId, operationId: newId() }
    await north.selling.collect(north.seller, { ...step, payments: cash(hall.adultMinor) })
    await sellSeats(south, [2])
    await north.caughtUp()
    const both = [waiting.number, paid.number]
    expect(await numbersFor('murphy')).toEqual(both)
    // The till does not reread old records, and still finds newer orders.
    const last = await keep(3)
    await north.caughtUp()
    expect(await numbersFor('murph')).toEqual([last.number, ...both])
  })

  it('by the code on one of its tickets, and by its id', async () => {
    const sold = await sellSeats(south, [3])
    const ticket = {
      eventId,
      areaId: hall.areaId,
      slot: 3,
      orderId: sold.orderId,
      issue: 1,
      issuedAt: '2026-11-21T19:00:00.000Z',
      terminalId: 'T02',
    }
    const code = textOf(Uint8Array.from([...packTicket(ticket), ...new Uint8Array(signatureBytes)]))
    expect(await find(code)).toMatchObject([{ number: sold.number, matched: 'code' }])
    expect(await find(sold.orderId)).toMatchObject([{ number: sold.number, matched: 'code' }])
    const unknown = { ...ticket, orderId: newId() }
    expect(
      await find(textOf(Uint8Array.from([...packTicket(unknown), ...new Uint8Array(signatureBytes)]))),
    ).toEqual([])
  })

  it('among the recent orders of this terminal or all terminals, page by page, without duplicates', async () => {
    const made: string[] = []
    for (let n = 0; n < 45; n++) made.unshift((await sellStanding(n % 3 === 0 ? south : north)).number)
    // Add other records between the sales. Include a collected reservation, which must not appear as a separate order.
    const sale = newSale()
    await north.selling.hold(north.seller, { ...sale, wanted: seats(5) })
    const until = new Date(Date.now() + 86_400_000).toISOString()
    const { order } = await north.selling.reserve(north.seller, { ...sale, until })
    made.unshift(order.number)
    const step = { orderId: order.orderId, operationId: newId() }
    await north.selling.collect(north.seller, { ...step, payments: cash(hall.adultMinor) })
    const seen: string[] = []
    for (let after: string | undefined, pages = 0; pages < 10; pages++) {
      const { rows, next } = await recent('all', after)
      expect(rows.length).toBeLessThanOrEqual(20)
      seen.push(...rows.map(({ number }) => number))
      after = next
      if (!next) break
    }
    expect(seen).toEqual(made)
    const own = await recent('this-terminal')
    expect(own.rows.map(({ number }) => number)).toEqual(made.filter(n => n.startsWith('T01')).slice(0, 20))
  })

  it('also at the till where it was paid, once, with the time of its receipt', async () => {
    const collectedHere = async (till: TestTerminal, slot: number) => {
      const sale = newSale()
      await till.selling.hold(till.seller, { ...sale, wanted: seats(slot) })
      const { order } = await till.selling.reserve(till.seller, { ...sale, until: '2999-01-01T00:00:00Z' })
      const payments = cash(hall.adultMinor)
      await north.selling.collect(north.seller, { operationId: newId(), orderId: order.orderId, payments })
    }
    await collectedHere(north, 0)
    await collectedHere(south, 1)
    const sold = await sellSeats(north, [2])
    for (const at of ['this-terminal', 'all'] as const)
      expect((await recent(at)).rows).toMatchObject([
        { number: 'T01-000002', madeAt: sold.settledAt },
        { number: 'T02-000001' },
        { number: 'T01-000001' },
      ])
  })

  it('by nothing when the query is meaningless', async () => {
    expect(await orders.find({ of: { by: 'text', text: '!!' } })).toEqual({ rows: [], notSold: [] })
    expect((await recent('all')).rows).toEqual([])
  })
})

it('stamps every audit record with the last numbers that its terminal had issued', async () => {
  await sellStanding(north)
  const sale = newSale()
  await north.selling.hold(north.seller, { ...sale, wanted: seats(5) })
  await north.selling.reserve(north.seller, { ...sale, until: new Date(Date.now() + 9e6).toISOString() })
  await customers.create(manager, { username: 'c-1', name: 'Somebody' })
  const { kvs } = await venue.keys.range('audit:T01:', 'audit:T01;')
  expect(kvs.map(kv => keyspace.audit.read(kv).numbers)).toEqual([
    { order: 1, receipt: 1 },
    { order: 2, receipt: 1 },
    { order: 2, receipt: 1 },
  ])
})

describe('an order’s page', () => {
  it('follows changes made at any till, and shows who did what', async () => {
    const sold = await sellSeats(north, [0, 1])
    const abort = new AbortController()
    const feed = orders.follow(sold.orderId, abort.signal)[Symbol.asyncIterator]()
    const first = (await feed.next()).value
    expect(first).toMatchObject({ kind: 'snapshot', value: { order: { number: sold.number }, said: {} } })
    const operationId = newId()
    const places = [{ eventId, areaId: hall.areaId, slot: 1 }]
    await south.selling.refund(south.seller, {
      orderId: sold.orderId,
      operationId,
      places,
      amountMinor: hall.adultMinor,
      to: { method: 'cash' },
      reason: 'Ill',
    })
    const next = (await feed.next()).value
    expect(next).toMatchObject({
      value: {
        order: { steps: [{ operationId, action: 'refund', by: 'seller-T02', terminalId: 'T02' }] },
        said: { [operationId]: { amountMinor: hall.adultMinor, tickets: 1 } },
      },
    })
    const ended = feed.next()
    abort.abort()
    expect(await ended).toMatchObject({ done: true })
  })

  it('is refused for a missing or abandoned order', async () => {
    const feed = orders.follow('no-such-order', undefined)[Symbol.asyncIterator]()
    await expect(feed.next()).rejects.toMatchObject({ code: 'NOT_FOUND' })
  })
})

describe('a customer', () => {
  const made = { username: 'c-1', name: 'Mira Okafor', email: 'Mira@example.com' }

  it('is created once, without a password, and recorded in the audit trail', async () => {
    await customers.create(manager, made)
    expect(await customers.create(manager, made)).toEqual(made)
    const kv = await venue.keys.get(keyspace.user.key('c-1'))
    expect(kv && keyspace.user.read(kv)).not.toHaveProperty('passwordHash')
    const record = await venue.keys.get(keyspace.audit.key('T01', '0000000001'))
    expect(record && keyspace.audit.read(record)).toMatchObject({ actor: 'mira', action: 'customer-created' })
    expect(await venue.keys.get(keyspace.audit.key('T01', '0000000002'))).toBeUndefined()
  })

  it('has a unique address, even if two tills assign it concurrently', async () => {
    const elsewhere = south.customers
    const outcomes = await Promise.allSettled([
      customers.create(manager, made),
      elsewhere.create(manager, { ...made, username: 'c-2', email: 'mira@EXAMPLE.com' }),
    ])
    expect(outcomes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1)
    expect(outcomes.find(({ status }) => status === 'rejected')).toMatchObject({
      reason: { code: 'EMAIL_TAKEN', data: { usedBy: { name: 'Mira Okafor' } } },
    })
  })

  it('created earlier, without a key for the address, also keeps that address', async () => {
    const value = keyspace.user.encode({ ...made, username: 'old', role: 'customer', state: 'active' })
    await venue.keys.txn({ compare: [], success: [put(keyspace.user.key('old'), value)] })
    await expect(customers.create(manager, made)).rejects.toMatchObject({ code: 'EMAIL_TAKEN' })
  })

  it('appears in the results while typing, even if just created elsewhere, but staff do not', async () => {
    expect(await customers.find('mira', 5)).toEqual([])
    const elsewhere = south.customers
    await elsewhere.create(manager, made)
    await expect.poll(() => customers.find('okaf', 5)).toEqual([made])
    const cashier = { ...made, username: 'nora', name: 'Nora', role: 'cashier', state: 'active' } as const
    await venue.keys.txn({
      compare: [],
      success: [put(keyspace.user.key('nora'), keyspace.user.encode(cashier))],
    })
    await venue.keys.txn({ compare: [], success: [{ op: 'delete', key: keyspace.user.key('c-1') }] })
    await expect.poll(() => customers.find('mira', 5)).toEqual([])
    expect(await customers.find('nora', 5)).toEqual([])
  })
})
