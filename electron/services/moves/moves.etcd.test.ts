import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { PlanVersionId } from '#shared/domain/event'
import { newId } from '#shared/domain/ids'
import { scannedPaper } from '#shared/domain/moved-tickets'
import { keptLines } from '#shared/domain/order-rules'
import { unpackPlan } from '#shared/hall/packed'
import type { HallPlan, PlanSeat } from '#shared/hall/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { auditKeyspace } from '../../audit/audit-keyspace'
import { checkFigures } from '../../book-keeper'
import { ClusterFailure, type Txn, type TxnResult } from '../../cluster/model'
import { put } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { eventRow } from '../../replica'
import { forgetfulFromNow } from '../../testing/forgetting'
import { publishPlan } from '../../testing/halls'
import { smallHouse } from '../../testing/house'
import { houseForEachTest } from '../../testing/house-for-each-test'
import { keptInMemory } from '../../testing/kept'
import { quietLog as log } from '../../testing/log'
import { asProposed, putOnSale, saleOf } from '../../testing/moving'
import { adultPrice, inDays } from '../../testing/performances'
import { refusedWith } from '../../testing/refused'
import { cash, held, newSale, type TestTerminal } from '../../testing/terminal'
import { createLostSales } from '../backups/lost-sales'
import { systemClock as clock } from '../clock'
import { readOrder } from '../orders'
import { journalName } from '../selling/journal'
import { keepLostSales } from '../selling/journal/lost-sales'

const house = houseForEachTest()
const eventId = 'hamlet'
const ticketMinor = adultPrice.priceMinor

type Change = (seat: PlanSeat) => Partial<PlanSeat> | null | undefined
/** Ten seats a row: the slots of row 1 are 0 to 9. */
const grid = (change?: Change, rows = 4) => gridPlan({ rows, seats: 10, ...(change && { change }) })
const rowOf = ({ seatId }: PlanSeat) => Number(seatId.split('-')[1])
const withoutRows =
  (last: number): Change =>
  seat =>
    rowOf(seat) <= last ? null : undefined
const only =
  (changes: Record<string, Partial<PlanSeat> | null>): Change =>
  seat =>
    changes[seat.seatId]
const at = (slot: number) => ({ eventId, areaId: 's1', slot })

/** Gets each transaction that moves something, and sends it or not. */
type Meddle = (send: () => Promise<TxnResult>, txn: Txn) => Promise<TxnResult>

/** A performance on `before`, a second layout `after`, the manager's till and a cashier's. */
async function open(after: HallPlan, before = grid(), limits: { ordersAtOnce?: number } = {}) {
  const meddling: Meddle[] = []
  const till = await house.start('T01', {
    ...limits,
    connection(...wanted) {
      const connection = house.cluster.connection(...wanted)
      const txn = (sent: Txn) => {
        const meddle = /-moved/.test(JSON.stringify(sent)) ? meddling.shift() : undefined
        return meddle ? meddle(() => connection.txn(sent), sent) : connection.txn(sent)
      }
      return { ...connection, txn }
    },
  })
  const usual = await publishPlan(till.halls, before)
  const plan = await publishPlan(till.halls, after, { layoutId: 'pit' })
  await putOnSale(till, eventId, usual, before.standing)
  const cashier = await house.start('T02')
  await till.caughtUp()
  const preview = (to = plan) => till.moves.preview({ eventId, plan: to, choices: [] })
  const proposed = async (to = plan) => ({
    operationId: newId(),
    eventId,
    plan: to,
    choices: asProposed(await preview(to)),
  })
  const move = async (to: PlanVersionId = plan) => {
    await till.moves.move(till.seller, await proposed(to))
    await cashier.caughtUp()
  }
  return { till, cashier, usual, plan, meddling, preview, proposed, move }
}

async function sell({ selling, seller }: TestTerminal, ...slots: number[]) {
  return (await selling.sellAtOnce(seller, saleOf(eventId, slots))).order.orderId
}

async function hold({ selling, seller }: TestTerminal, ...slots: number[]) {
  const sale = newSale()
  await selling.hold(seller, { ...sale, wanted: saleOf(eventId, slots).wanted })
  return sale
}

const refund = ({ selling, seller }: TestTerminal, orderId: string, slot: number) =>
  selling.refund(seller, {
    orderId,
    operationId: newId(),
    places: [at(slot)],
    amountMinor: ticketMinor,
    to: { method: 'cash' },
  })

const orderOf = (orderId: string) => readOrder(house.keys, orderId)
const slotsOf = async (orderId: string) => keptLines(await orderOf(orderId)).map(({ slot }) => slot)
const revisionOf = async (key: string) => (await house.keys.get(key))?.modRevision
const claims = async () =>
  Object.fromEntries(
    (await house.all(keyspace.claim.prefix(eventId))).map(kv => {
      const claim = keyspace.claim.read(kv)
      return [Number(kv.key.slice(-6)), claim.state === 'block' ? claim.kind : claim.state]
    }),
  )

describe('a move', () => {
  it('gives new seats to those whose seats vanish, and writes nothing for those that stay or only change zone', async () => {
    const { cashier, move, preview } = await open(
      grid(seat => (rowOf(seat) === 1 ? null : rowOf(seat) === 4 ? { zone: 'b' } : undefined)),
    )
    const [front, middle, back] = [
      await sell(cashier, 0, 1),
      await sell(cashier, 25),
      await sell(cashier, 35),
    ]
    const keys = [`order:${middle}`, `order:${back}`, 'claim:hamlet:s1:000025']
    const written = await Promise.all(keys.map(revisionOf))
    expect(await preview()).toMatchObject({
      seats: { stay: 30, vanish: 10, added: 0 },
      tickets: { stay: 2, relabelled: 0, displaced: 2 },
      unsold: ['Back'],
      obstacles: [],
    })
    await move()
    expect(await orderOf(front)).toMatchObject({
      totalMinor: 2 * ticketMinor,
      lines: [{ placeLabel: 'Row 2, seat 1' }, { placeLabel: 'Row 2, seat 2' }],
      steps: [{ action: 'seats-moved' }],
    })
    expect(await Promise.all(keys.map(revisionOf))).toEqual(written)
    await refusedWith('NOT_FOUND', hold(cashier, 5))
  })

  it('tells the order when its seat stays under another label or door', async () => {
    const { till, cashier, move } = await open(
      grid(only({ 's1-1-1': { label: '101' }, 's1-1-2': { door: '2' } })),
    )
    const orderId = await sell(cashier, 0, 1, 2)
    await move()
    expect((await orderOf(orderId)).lines).toMatchObject([
      { slot: 0, placeLabel: 'Row 1, seat 101' },
      { door: '2' },
      {},
    ])
    expect((await till.moves.guests({ eventId })).guests[0]?.tickets.map(({ isOwed }) => isOwed)).toEqual([
      true,
      true,
    ])
  })

  it("lifts the blocks of vanished seats, follows the plan's held-back seats, and proposes none of them", async () => {
    const before = grid(only({ 's1-4-1': { heldFor: 'press' } }))
    const after = grid(
      only({
        's1-1-1': null,
        's1-1-10': null,
        's1-1-2': { heldFor: 'house' },
        's1-3-1': { heldFor: 'house' },
      }),
    )
    const { till, cashier, move } = await open(after, before)
    const ranges = [9, 15].map(slot => ({ areaId: 's1', first: slot, last: slot }))
    await till.selling.blocks.block(till.seller, {
      operationId: newId(),
      eventId,
      ranges,
      kind: 'kill',
      reason: '',
    })
    await sell(cashier, 0)
    await sell(cashier, 20)
    await move()
    expect(await claims()).toEqual({ 1: 'house', 10: 'sale', 15: 'kill', 20: 'sale' })
  })

  it('adds, resizes and removes standing areas, and refuses one that is too small for its tickets', async () => {
    const floor = (areaId: string, capacity: number) => ({
      areaId,
      name: areaId,
      capacity,
      points: [[0, 20]] as [number, number][],
    })
    const withFloors = (...standing: HallPlan['standing']) => ({ ...grid(), standing })
    const { till, cashier, move, preview } = await open(
      withFloors(floor('yard', 3), floor('roof', 5)),
      withFloors(floor('yard', 50), floor('bar', 5)),
    )
    const wanted = [{ pick: 'any' as const, eventId, count: 3, ticketType: 'yard', priceType: 'adult' }]
    await cashier.selling.sellAtOnce(cashier.seller, {
      orderId: newId(),
      wanted,
      expectedMinor: 60_00,
      payments: cash(60_00),
    })
    const tiny = await publishPlan(till.halls, withFloors(floor('yard', 2)), { layoutId: 'tiny' })
    expect(await refusedWith('NOT_MOVED', move(tiny))).toEqual({
      kind: 'standing',
      count: 3,
      names: ['yard'],
    })
    expect(await preview()).toMatchObject({
      standing: [
        { name: 'bar', to: 0 },
        { name: 'yard', from: 50, to: 3 },
        { name: 'roof', from: 0, to: 5 },
      ],
      unsold: ['roof'],
    })
    await move()
    await refusedWith('SOLD_OUT', cashier.selling.hold(cashier.seller, { ...newSale(), wanted }))
    expect([...(cashier.replica.state.houses.get(eventId)?.ticketTypes.keys() ?? [])]).toEqual([
      'front',
      'yard',
    ])
  })

  it('moves the guest whose seat a sold wheelchair place comes to stand on', async () => {
    const wheelchair = (more: Partial<PlanSeat>) => grid(only({ 's1-1-1': { kind: 'wheelchair', ...more } }))
    const { cashier, move } = await open(wheelchair({ insteadOf: ['s1-1-2'] }), wheelchair({}))
    const [first, second] = [await sell(cashier, 0), await sell(cashier, 1)]
    await move()
    expect([await slotsOf(first), await slotsOf(second)]).toEqual([[0], [2]])
  })

  it('takes over an event from before halls had plans', async () => {
    const till = await house.start()
    const { basket: _, ...sale } = await held(till, 0, 15)
    await till.selling.commit(till.seller, { ...sale, payments: cash(80_00) })
    const loose = unpackPlan((await till.halls.readLoose(undefined)).pieces)
    const sections = loose.sections.map(section => ({ ...section, rows: section.rows.slice(1) }))
    const plan = await publishPlan(till.halls, { ...loose, sections })
    expect((await till.moves.candidates({ plan })).candidates).toMatchObject([
      { eventId: smallHouse.eventId },
    ])
    const asked = { eventId: smallHouse.eventId, plan }
    const choices = asProposed(await till.moves.preview({ ...asked, choices: [] }))
    await till.moves.move(till.seller, { ...asked, choices, operationId: newId() })
    expect(await slotsOf(sale.orderId)).toEqual([10, 15])
    expect(await till.moves.candidates({ plan })).toMatchObject({ candidates: [], owing: [{ tickets: 1 }] })
  })

  it('leaves a section closed that such an event did not sell', async () => {
    const [stalls] = (await house.all(keyspace.section.prefix())).map(kv => keyspace.section.read(kv))
    if (!stalls) throw new Error('The small house has a section')
    const rows = stalls.rows.map(row => ({
      ...row,
      seats: row.seats.map(one => ({ ...one, y: one.y + 20 })),
    }))
    const balcony = keyspace.section.encode({ ...stalls, sectionId: 'balcony', name: 'Balcony', rows })
    await house.keys.txn({
      compare: [],
      success: [put(keyspace.section.key(stalls.venueId, 'balcony'), balcony)],
    })
    const till = await house.start()
    const loose = unpackPlan((await till.halls.readLoose(undefined)).pieces)
    for (const layoutId of ['usual', 'pit']) {
      const plan = await publishPlan(till.halls, loose, { layoutId })
      await till.moves.move(till.seller, {
        eventId: smallHouse.eventId,
        plan,
        choices: [],
        operationId: newId(),
      })
      expect(await house.keys.get(keyspace.area.key(smallHouse.eventId, 'balcony'))).toBeUndefined()
    }
  })

  it("is refused when a group's order would grow too large to be paid afterwards", async () => {
    const named = (name: string) => {
      const plan = gridPlan({ rows: 40, seats: 50 })
      return { ...plan, sections: plan.sections.map(one => ({ ...one, name: name.repeat(70) })) }
    }
    const { cashier, move } = await open(named('左'), named('右'))
    const sale = newSale()
    const ticket = { eventId, areaId: 's1', ticketType: 'front', priceType: 'adult' }
    const parts = [{ pick: 'slots' as const, ...ticket, slots: [...Array(2_000).keys()] }]
    await cashier.selling.baskets.holdGroup(cashier.seller, { ...sale, parts, ifNotAll: 'keep' })
    await cashier.selling.reserve(cashier.seller, { ...sale, until: inDays(0.5) })
    expect(await refusedWith('NOT_MOVED', move())).toMatchObject({ kind: 'too-many' })
  })

  it('is refused when no seat is left for somebody', async () => {
    const { cashier, move, preview } = await open(grid(withoutRows(1), 2), grid(undefined, 2))
    await sell(cashier, 10, 11, 12, 13, 14, 15, 16, 17, 18)
    await sell(cashier, 0, 1)
    expect((await preview()).obstacles).toEqual([{ kind: 'no-seats', count: 2, names: ['T02-000002'] }])
    await refusedWith('NOT_MOVED', move())
  })

  it('leaves every figure of the reports right, also for tickets that an exchange brought', async () => {
    const { cashier, move } = await open(grid(withoutRows(1)))
    const { selling, seller } = cashier
    const orderId = await sell(cashier, 30, 31, 5)
    const { basketId } = await hold(cashier, 0)
    const exchange = {
      orderId,
      operationId: newId(),
      basketId,
      payments: [],
      to: { method: 'cash' as const },
    }
    await selling.exchange(seller, { ...exchange, from: [at(30)] })
    await refund(cashier, orderId, 5)
    await move()
    await refund(cashier, orderId, 10)
    expect((await orderOf(orderId)).exchanges?.[0]?.to).toEqual([at(10)])
    expect((await checkFigures(house.keys, log)).differences).toEqual([])
  })
})

describe('a ticket that a guest has at home', () => {
  it('stays valid through two moves, until a new one is printed', async () => {
    const { till, cashier, move } = await open(grid(withoutRows(1)))
    const orderId = await sell(cashier, 0)
    const scanned = async (slot: number, issue: number) =>
      scannedPaper(await orderOf(orderId), { place: at(slot), issue })
    const tickets = async () => (await till.moves.guests({ eventId })).guests.flatMap(one => one.tickets)
    await move()
    await move(await publishPlan(till.halls, grid(withoutRows(2)), { layoutId: 'pit' }))
    expect(await scanned(0, 1)).toMatchObject({ is: 'valid', was: { slot: 0 }, line: { slot: 20 } })
    expect(await tickets()).toMatchObject([{ from: { slot: 0 }, to: { slot: 20 }, isOwed: true }])
    await cashier.selling.reissue(cashier.seller, { orderId, operationId: newId(), places: [at(20)] })
    expect(await scanned(0, 1)).toMatchObject({ is: 'replaced', line: { slot: 20 } })
    expect(await scanned(20, 2)).toMatchObject({ is: 'valid', was: undefined })
    expect(await tickets()).toMatchObject([{ isOwed: false }])
    await refund(cashier, orderId, 20)
    expect(await scanned(0, 1)).toEqual({ is: 'given-up' })
  })

  /** An order for seats 0 and 31. The first guest is moved to seat 10, and refunded. */
  async function refundedAfterMove() {
    const opened = await open(grid(withoutRows(1)))
    const orderId = await sell(opened.cashier, 0, 31)
    await opened.move()
    await refund(opened.cashier, orderId, 10)
    const scanned = async () => scannedPaper(await orderOf(orderId), { place: at(0), issue: 1 }).is
    return { ...opened, orderId, scanned }
  }

  it('does not come back after its refund when an exchange brings its order the seat that it shows', async () => {
    const { cashier, move, usual, orderId, scanned } = await refundedAfterMove()
    await move(usual)
    const { basketId } = await hold(cashier, 0)
    const step = { orderId, operationId: newId(), basketId, payments: [], to: { method: 'cash' as const } }
    await cashier.selling.exchange(cashier.seller, { ...step, from: [at(31)] })
    expect(await scanned()).toBe('replaced')
  })

  it('does not come back after its refund when another guest of its order is moved', async () => {
    const { till, move, scanned } = await refundedAfterMove()
    const ends = grid(({ seatId }) => (['s1-1-1', 's1-1-10'].includes(seatId) ? undefined : null))
    await move(await publishPlan(till.halls, ends, { layoutId: 'ends' }))
    expect(await scanned()).toBe('given-up')
  })
})

describe('while a performance moves', () => {
  const pit = grid(withoutRows(1))

  it('a seat in a basket makes it wait, also if it is taken at the last moment', async () => {
    const { cashier, move, meddling } = await open(pit)
    let basketId = ''
    meddling.push(async send => {
      ;({ basketId } = await hold(cashier, 3))
      return send()
    })
    expect(await refusedWith('NOT_MOVED', move())).toEqual({ kind: 'held', count: 1, names: ['T02'] })
    await cashier.selling.release(basketId)
    await hold(cashier, 33)
    await move()
  })

  it('a customer whose card is being charged moves too, and pays for the new seat', async () => {
    const { till, cashier, move } = await open(pit)
    const { selling, seller } = cashier
    const sale = await hold(cashier, 0)
    await selling.beginPayment(seller, { ...sale, payments: [{ method: 'card', amountMinor: ticketMinor }] })
    await move()
    const word = {
      orderId: sale.orderId,
      operationId: newId(),
      paymentId: `${sale.orderId}.1`,
      by: 'device',
      outcome: 'charged',
    } as const
    expect(await selling.settlePayment(seller, word)).toMatchObject({ status: 'sold', lines: [{ slot: 10 }] })
    // The guest never had a ticket for the old seat.
    expect((await till.moves.guests({ eventId })).guests).toMatchObject([{ tickets: [{ isOwed: false }] }])
  })

  it('an exchange that was begun before gives up the new seat', async () => {
    const { cashier, move } = await open(pit)
    const orderId = await sell(cashier, 0)
    const { basketId } = await hold(cashier, 39)
    await move()
    const step = { orderId, operationId: newId(), basketId, payments: [], to: { method: 'cash' as const } }
    await cashier.selling.exchange(cashier.seller, { ...step, from: [at(0)] })
    expect(await claims()).toEqual({ 39: 'sale' })
  })

  it('a ticket that is refunded at the last moment does not come back', async () => {
    const { cashier, move, meddling } = await open(pit)
    const orderId = await sell(cashier, 0)
    meddling.push(send => refund(cashier, orderId, 0).then(send))
    await move()
    expect([await slotsOf(orderId), await claims()]).toEqual([[], {}])
  })

  it.each([
    ['a proposed seat', 10],
    ['another seat that vanishes', 5],
  ])('a sale of %s sends the manager back to the proposals', async (_, slot) => {
    const { cashier, move, meddling } = await open(pit)
    await sell(cashier, 0)
    meddling.push(send => sell(cashier, slot).then(send))
    expect(await refusedWith('NOT_MOVED', move())).toMatchObject({ kind: 'changed' })
    await move()
    expect(Object.keys(await claims())).toHaveLength(2)
  })

  it('a second manager is told that it has happened, and a retry after a lost answer moves nobody again', async () => {
    const { till, cashier, proposed, meddling } = await open(pit)
    const orderId = await sell(cashier, 0)
    const [first, second] = [await proposed(), await proposed()]
    meddling.push(send => send().then(() => Promise.reject(new ClusterFailure('outcome-unknown', 'lost'))))
    await till.moves.move(till.seller, first)
    await cashier.moves.move(cashier.seller, first)
    expect(await refusedWith('NOT_MOVED', cashier.moves.move(cashier.seller, second))).toMatchObject({
      kind: 'changed',
    })
    expect((await orderOf(orderId)).steps).toHaveLength(1)
  })

  it('a till that dies half way leaves the rest to another, whatever happens to the orders meanwhile', async () => {
    const after = grid(seat => (rowOf(seat) <= 9 ? null : rowOf(seat) === 20 ? { door: '2' } : undefined), 20)
    const { till, cashier, move, meddling } = await open(after, grid(undefined, 20))
    cashier.moves.close()
    const orders: string[] = []
    for (const slot of [...Array(90).keys(), 198, 199]) orders.push(await sell(cashier, slot))
    const die: Meddle = () => {
      till.crash()
      return Promise.reject(new Error('killed'))
    }
    meddling.push(
      send => send(),
      send => send(),
      die,
    )
    await expect(move()).rejects.toThrow('killed')
    expect((await auditKeyspace(house.keys)).violations).toEqual([])
    expect(await cashier.moves.guests({ eventId })).toMatchObject({ isMoving: true, guests: { length: 80 } })
    const [moved = '', waiting = '', refunded = ''] = [orders[0], orders[85], orders[86]]
    const [taken = -1] = await slotsOf(moved)
    await refund(cashier, refunded, 86)
    const swap = {
      orderId: moved,
      operationId: newId(),
      place: at(taken),
      with: { orderId: waiting, place: at(85) },
    }
    await cashier.selling.swap(cashier.seller, swap)
    await (await house.start('T03')).moves.look()
    expect(await cashier.moves.guests({ eventId })).toMatchObject({ isMoving: false })
    expect(Object.values(await claims())).toEqual(Array(91).fill('sale'))
    expect((await orderOf(orders[91] ?? '')).lines).toMatchObject([{ door: '2' }])
  })
})

it('every till counts the guests who still sit in a section that is gone', async () => {
  const both = gridPlan({ sections: 2, rows: 1, seats: 10 })
  const second = { ...both, sections: both.sections.slice(1) }
  const { cashier, move, meddling } = await open(second, both, { ordersAtOnce: 1 })
  cashier.moves.close()
  for (const slot of [0, 5]) await sell(cashier, slot)
  const counted: unknown[] = []
  meddling.push(
    send => send(),
    async send => {
      await cashier.caughtUp()
      counted.push(eventRow(cashier.replica.state.houses.get(eventId))?.sold)
      return send()
    },
  )
  await move()
  expect(counted).toEqual([2])
  expect([...(cashier.replica.state.houses.get(eventId)?.areas.keys() ?? [])]).toEqual(['s2'])
})

describe('a sale that the cluster has lost', () => {
  async function lose(after = grid(withoutRows(1))) {
    const opened = await open(after)
    const { cashier } = opened
    const own = { terminalId: 'T02', name: 'T02', enrolledAt: new Date().toISOString(), folder: '' }
    await house.keys.txn({
      compare: [],
      success: [put(keyspace.terminal.key('T02'), keyspace.terminal.encode(own))],
    })
    const forget = await forgetfulFromNow(house.keys)
    const lostId = await sell(cashier, 0)
    await forget()
    await cashier.caughtUp()
    const parts = { ...cashier, terminalId: 'T02', clock, log }
    const report = async () => {
      const keeping = keepLostSales({
        ...parts,
        journalPath: join(cashier.dataDir, journalName),
        seen: keptInMemory(),
      })
      await expect.poll(() => cashier.replica.state.lostSales.size, { timeout: 10_000 }).toBe(1)
      await keeping.close()
    }
    const bringBack = () =>
      createLostSales(parts).bringBack(cashier.seller, { operationId: newId(), terminalId: 'T02', lostId })
    return { ...opened, lostId, report, bringBack }
  }

  it('keeps its seat from vanishing until it is brought back', async () => {
    const { move, report, bringBack, lostId } = await lose()
    await report()
    expect(await refusedWith('NOT_MOVED', move())).toMatchObject({ kind: 'missing-sale' })
    await bringBack()
    await move()
    expect(await slotsOf(lostId)).toEqual([10])
  })

  it('is not brought back onto a seat that has vanished since', async () => {
    const { move, report, bringBack } = await lose()
    await move()
    await report()
    expect(await refusedWith('NOT_BROUGHT_BACK', bringBack())).toMatchObject({ why: 'event' })
  })

  it('is brought back at its price onto a seat that has another zone since', async () => {
    const { move, report, bringBack } = await lose(grid(only({ 's1-1-1': { zone: 'b' } })))
    await move()
    await report()
    await bringBack()
    expect((await auditKeyspace(house.keys)).violations).toEqual([])
  })
})
