import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { cancellingStep } from '#shared/cancelling/called-off'
import type { Event } from '#shared/events/event'
import { detailsOf } from '#shared/events/event-details'
import type { Seat } from '#shared/halls/venue'
import type { Order } from '#shared/orders/order'
import { checkFigures } from '../../book-keeper'
import { put } from '../../cluster/txn'
import { keyspace } from '../../keyspace'
import { type HallPlan, hallTicket, openHall } from '../../testing/hall'
import { houseForEachTest } from '../../testing/house-for-each-test'
import { quietLog } from '../../testing/log'
import { refusedWith } from '../../testing/refused'
import { storedIn } from '../../testing/stored-in'
import { cash, newSale, type TestTerminal } from '../../testing/terminal'
import { heldPlaces } from '../holds'
import { newsLetter } from '../notifications/letter'
import { readOrder } from '../orders'
import { calledOffIn } from '../orders/called-off'
import { stepPaper } from '../paper/step-paper'
import { placeOf } from '../selling'
import { readEvent } from './parts'

const [eventId, toEventId] = ['friday', 'saturday']
const { areaId, ticketType, priceMinor } = hallTicket
const cashier = { username: 'cleo', name: 'Cleo', approvedBy: undefined }
const house = houseForEachTest()
const { openGift, giftBalance } = storedIn(house)
let till: TestTerminal

beforeEach(async () => {
  await openHall(house.keys, { eventId, rows: 2, blocks: [6] })
  till = await house.start('T01', { version: '0.11.0' })
})

const on = ({ orderId }: { orderId: string }) => ({ orderId, operationId: newId() })
const stored = ({ orderId }: Order) => readOrder(house.keys, orderId)
const rows = async () => (await till.cancelling.concerned({ eventId })).parties
const rowOf = async ({ orderId }: Order) => (await rows()).find(own => own.orderId === orderId)

async function held(slots: number[], at = eventId) {
  const sale = newSale()
  const wanted = slots.map(slot => ({
    pick: 'slot' as const,
    eventId: at,
    areaId,
    slot,
    ticketType,
    priceType: 'adult',
  }))
  await till.selling.hold(till.seller, { ...sale, wanted })
  return sale
}

async function sold(method: 'cash' | 'card' | 'gift', slots: number[], at = eventId) {
  const amountMinor = slots.length * priceMinor
  const payments =
    method === 'cash'
      ? cash(amountMinor)
      : method === 'card'
        ? [{ method, amountMinor, cardLastFour: '4242' }]
        : [{ method, amountMinor, code: 'OWN' }]
  return (await till.selling.commit(till.seller, { ...(await held(slots, at)), payments })).order
}

async function reserved(slots: number[], until = new Date(Date.now() + 3_600_000).toISOString()) {
  const who = { customerName: 'Ruth Tansey', customerPhone: '0875550102' }
  return (await till.selling.reserve(till.seller, { ...(await held(slots)), ...who, until })).order
}

async function changeEvent(id: string, change: Partial<Event>) {
  const text = keyspace.event.encode({ ...(await readEvent(till, id)), ...change })
  await house.keys.txn({ compare: [], success: [put(keyspace.event.key(id), text)] })
  await till.caughtUp()
}

async function otherDate(plan: Partial<HallPlan> = {}, adultMinor = priceMinor) {
  await openHall(house.keys, { eventId: toEventId, rows: 2, blocks: [6], ...plan })
  await till.events.setPrice(till.seller, {
    eventId: toEventId,
    type: ticketType,
    priceType: 'adult',
    seenMinor: priceMinor,
    priceMinor: adultMinor,
  })
  await till.caughtUp()
}

/** @returns how to ask for another date for an order */
async function cancelled(at = eventId) {
  const { cancellation = { operationId: '' } } = await till.events.cancel(till.seller, { eventId: at })
  await till.caughtUp()
  await expect.poll(async () => (await readEvent(till, at)).cancellation?.done).toBe(true)
  return ({ orderId }: Order, code = newId()) => ({
    orderId,
    eventId: at,
    toEventId,
    code,
    lostIn: cancellingStep(cancellation, orderId),
  })
}

describe('a cancellation', () => {
  it('makes due what it showed before, and lists the same people when the night is long over', async () => {
    await openGift('OWN', 30_00)
    const orders = [
      await sold('cash', [0, 1]),
      await sold('card', [2]),
      await sold('gift', [3]),
      await reserved([4, 5]),
    ] as const
    await till.selling.deposit(till.seller, { ...on(orders[3]), payments: cash(10_00) })
    await till.selling.void(till.seller, on(await sold('cash', [6])))
    const shown = async () =>
      (await Promise.all(orders.map(rowOf))).map(
        row =>
          `${row?.tickets} ${row?.state}: ${row?.money.map(own => `${own.amountMinor} ${own.method} ${own.state}`)}`,
      )
    expect(await shown()).toEqual([
      '2 has-tickets: 6000 cash taken',
      '1 has-tickets: 3000 card taken',
      '1 has-tickets: 3000 gift taken',
      '2 reserved: 1000 cash taken',
    ])
    await cancelled()
    await changeEvent(eventId, { start: '2020-01-01T19:00:00.000Z' })
    expect(await shown()).toEqual([
      '2 due: 6000 cash due',
      '1 due: 3000 card due',
      '1 gift-card: 3000 gift paid',
      '2 due: 1000 cash due',
    ])
    expect(await rows()).toMatchObject([{ name: 'Ruth Tansey', phone: '0875550102' }, {}, {}, {}])
    expect((await rowOf(orders[1]))?.money).toMatchObject([{ cardLastFour: '4242' }])
  })

  it('lets a cashier pay back alone, but never card money as cash', async () => {
    const order = await sold('card', [0])
    await cancelled()
    await refusedWith(
      'APPROVAL_NEEDED',
      till.selling.paidBack(cashier, { ...on(order), to: { method: 'cash' } }),
    )
    await refusedWith(
      'APPROVAL_NEEDED',
      till.selling.correctPayment(cashier, { ...on(order), paymentId: `${order.orderId}.1`, method: 'cash' }),
    )
    await till.selling.paidBack(cashier, on(order))
    expect(await rowOf(order)).toMatchObject({ state: 'paid-back' })
  })

  it('puts the money on a new gift card once, and prints that', async () => {
    await openGift('OWN', 5_00)
    const order = await sold('card', [0, 1])
    await cancelled()
    await refusedWith('CODE_TAKEN', till.cancelling.toGiftCard(cashier, { ...on(order), code: 'OWN' }))
    const step = { ...on(order), code: 'NEW' }
    await till.cancelling.toGiftCard(cashier, step)
    const after = await till.cancelling.toGiftCard(cashier, step)
    await refusedWith('EDITED_MEANWHILE', till.cancelling.toGiftCard(cashier, { ...on(order), code: 'MORE' }))
    expect(await Promise.all(['OWN', 'NEW', 'MORE'].map(giftBalance))).toEqual([5_00, 60_00, undefined])
    expect(stepPaper(after, step.operationId)).toMatchObject({ gifts: [-1], movesCash: false })
  })

  it('books what the bank has paid, leaves cash due, and names who was paid at a till', async () => {
    const orders = [await sold('card', [0]), await sold('card', [1]), await sold('cash', [2])] as const
    await cancelled()
    await till.selling.paidBack(cashier, on(orders[1]))
    const step = {
      eventId,
      operationId: newId(),
      reference: 'RUN 7',
      orderIds: orders.map(own => own.orderId),
    }
    await till.cancelling.paidByBank(till.seller, step)
    expect(await till.cancelling.paidByBank(till.seller, step)).toEqual({
      paidBefore: [orders[1].number, orders[2].number],
    })
    expect((await Promise.all(orders.map(stored))).flatMap(own => own.refunds)).toMatchObject([
      { status: 'paid', method: 'transfer', reference: 'RUN 7' },
      { status: 'paid', method: 'card' },
      { status: 'due', method: 'cash' },
    ])
    const { parties } = await till.cancelling.concerned({ eventId })
    const knowing = parties.filter(party => party.knowsDate).map(party => party.number)
    expect(knowing, 'the others are still to be rung').toEqual([orders[1].number])
  })
})

describe('another date', () => {
  it('has the same seats, name and price, even if it is dearer, and the books agree', async () => {
    await otherDate({}, 45_00)
    const order = await till.selling.collect(till.seller, {
      ...on(await reserved([0, 1])),
      payments: cash(60_00),
    })
    const wish = await cancelled()
    const made = await till.cancelling.rebook(cashier, wish(order, 'NEW'))
    expect(made).toMatchObject({
      status: 'sold',
      customerName: 'Ruth Tansey',
      totalMinor: 60_00,
      lines: [{ eventId: toEventId, slot: 0 }, { slot: 1 }],
    })
    expect(await giftBalance('NEW')).toBe(0)
    expect((await till.cancelling.rebook(cashier, wish(order))).orderId).toBe(made.orderId)
    await refusedWith('ORDER_IS', till.selling.paidBack(cashier, on(order)))
    expect(await rowOf(order)).toMatchObject({ state: 'other-date' })
    await till.selling.void(till.seller, on(made))
    expect(await rowOf(order)).toMatchObject({ state: 'other-date-ended' })
    expect(await checkFigures(house.keys, quietLog)).toMatchObject({ differences: [] })
  })

  it.each(['another date', 'a gift card', 'a transfer'])(
    'pays no card money as cash after the cash part of an order went into %s',
    async way => {
      await otherDate()
      const payments = [...cash(30_00), { method: 'card' as const, amountMinor: 60_00 }]
      const { order } = await till.selling.commit(till.seller, { ...(await held([0, 1, 2])), payments })
      const { start: seenStart } = await readEvent(till, eventId)
      const start = new Date(Date.parse(seenStart) + 86_400_000).toISOString()
      await till.cancelling.postpone(till.seller, { eventId, seenStart, start })
      const step = on(order)
      await till.cancelling.giveUp(cashier, {
        ...step,
        eventId,
        places: order.lines.slice(0, 1).map(placeOf),
      })
      if (way === 'a gift card') await till.cancelling.toGiftCard(cashier, { ...on(order), code: 'NEW' })
      else if (way === 'a transfer')
        await till.selling.paidBack(till.seller, {
          ...on(order),
          to: { method: 'transfer', reference: 'R1' },
        })
      else
        await till.cancelling.rebook(cashier, {
          orderId: order.orderId,
          eventId,
          toEventId,
          code: 'NEW',
          lostIn: step.operationId,
        })
      await cancelled()
      const due = (await stored(order)).refunds.filter(({ status }) => status === 'due')
      expect(due).toMatchObject([{ method: 'card', amountMinor: 60_00 }])
      expect(await rowOf(order)).toMatchObject({ tickets: 2, givenUpTickets: 0, seats: { length: 2 } })
    },
  )

  it('on another plan has other seats, and leaves on a gift card what it costs less', async () => {
    await otherDate({ rows: 4, blocks: [3] }, 25_00)
    const order = await sold('card', [2, 3])
    const wish = await cancelled()
    const { dates } = await till.cancelling.otherDates(wish(order))
    const { lines } = await till.cancelling.rebook(cashier, wish(order, 'NEW'))
    const seats = lines.map(({ placeLabel }) => ({ placeLabel }))
    expect(dates).toMatchObject([{ eventId: toEventId, places: 'other', seats }])
    expect(new Set(lines.map(line => Math.floor(line.slot / 3))).size).toBe(1)
    expect(await giftBalance('NEW')).toBe(10_00)
    expect((await stored(order)).refunds).toMatchObject([{ newGiftMinor: 10_00 }])
  })

  it('keeps a wheelchair place, also for a ticket that does not name its seat’s kind', async () => {
    const order = await sold('cash', [0])
    const wheelchairAt = (at: number) => (seat: Seat) =>
      seat.slot === at ? { kind: 'wheelchair' as const } : {}
    await openHall(house.keys, { eventId, rows: 2, blocks: [6], change: wheelchairAt(0) })
    await otherDate({ change: wheelchairAt(11) })
    const wish = (await cancelled())(order)
    expect((await till.cancelling.otherDates(wish)).dates).toMatchObject([
      { seats: [{ isWheelchair: true }] },
    ])
    const { lines } = await till.cancelling.rebook(cashier, wish)
    expect(lines).toMatchObject([{ slot: 11, seatKind: 'wheelchair' }])
  })

  it.each([0, 1])('gives the wheelchair place at seat %i to the guest who had one', async own => {
    const wheelchairAt = (at: number, beside: number) => (seat: Seat) =>
      seat.slot === at
        ? { kind: 'wheelchair' as const }
        : seat.slot === beside
          ? { kind: 'companion' as const, companionOf: at }
          : {}
    await openHall(house.keys, { eventId, rows: 2, blocks: [6], change: wheelchairAt(own, 1 - own) })
    await till.caughtUp()
    const order = await sold('cash', [0, 1])
    await otherDate({ change: wheelchairAt(11, 10) })
    const { lines } = await till.cancelling.rebook(cashier, (await cancelled())(order))
    expect(lines.map(line => line.seatKind)).toEqual(order.lines.map(line => line.seatKind))
  })

  it('is offered, on the order and in the e-mail, only if the production has one', async () => {
    const order = await sold('cash', [0])
    await cancelled()
    const { name, start } = await readEvent(till, eventId)
    const offered = async () => {
      const letter = await newsLetter(
        till,
        [{ is: 'cancelled', eventId, name, start, orderIds: [order.orderId] }],
        {
          language: 'en',
          timeZone: 'UTC',
        },
      )
      return [(await calledOffIn(till, await stored(order))).losses?.[0]?.mayRebook, letter?.body.join()]
    }
    expect(await offered()).toEqual([false, expect.stringContaining('or a gift card')])
    await otherDate()
    expect(await offered()).toEqual([true, expect.stringContaining('another date')])
  })

  it('that is called off too, and the next one as well, owes the money the way it first came', async () => {
    await otherDate()
    await openHall(house.keys, { eventId: 'sunday', rows: 2, blocks: [6] })
    const payments = [{ method: 'card' as const, amountMinor: 40_00, cardLastFour: '4242' }, ...cash(20_00)]
    const { order } = await till.selling.commit(till.seller, { ...(await held([0, 1])), payments })
    const second = await till.cancelling.rebook(cashier, (await cancelled())(order, 'FIRST'))
    const wish = (await cancelled(toEventId))(second, 'SECOND')
    const third = await till.cancelling.rebook(cashier, { ...wish, toEventId: 'sunday' })
    await cancelled('sunday')
    expect((await till.cancelling.concerned({ eventId: 'sunday' })).parties[0]?.money).toMatchObject([
      { state: 'due', method: 'card', amountMinor: 40_00, cardLastFour: '4242' },
      { state: 'due', method: 'cash', amountMinor: 20_00 },
    ])
    await till.selling.paidBack(cashier, on(third))
    expect(await Promise.all(['FIRST', 'SECOND'].map(giftBalance))).toEqual([0, 0])
    expect(await checkFigures(house.keys, quietLog)).toMatchObject({ differences: [] })
  })

  it('is refunded to the card that paid for the first date', async () => {
    await otherDate()
    const order = await sold('card', [0])
    const made = await till.cancelling.rebook(cashier, (await cancelled())(order, 'NEW'))
    await till.selling.refund(till.seller, {
      ...on(made),
      places: made.lines.map(placeOf),
      amountMinor: priceMinor,
    })
    expect((await stored(made)).refunds).toMatchObject([{ method: 'card', amountMinor: priceMinor }])
    expect(await giftBalance('NEW')).toBe(0)
  })

  it('takes no place and moves no money if it is too full, or the money is gone', async () => {
    await otherDate({ rows: 1, blocks: [2] })
    await openGift('OWN', 30_00)
    const [large, paid, spent] = [
      await sold('cash', [0, 1]),
      await sold('cash', [2]),
      await sold('gift', [3]),
    ]
    const wish = await cancelled()
    await till.selling.paidBack(cashier, on(paid))
    await sold('gift', [0], toEventId)
    for (const [code, order] of [
      ['NO_LIKE_PLACES', large],
      ['EDITED_MEANWHILE', paid],
      ['GIFT_TOO_LOW', spent],
    ] as const) {
      await till.caughtUp()
      await refusedWith(code, till.cancelling.rebook(cashier, wish(order)))
      expect((await stored(order)).rebooked).toBeUndefined()
    }
    expect(await house.all(`claim:${toEventId}`)).toHaveLength(1)
  })

  it('is given once when a till stops halfway, and another goes on', async () => {
    await otherDate()
    const order = await sold('cash', [0])
    const wish = (await cancelled())(order, 'FIRST')
    const sale = await held([5], toEventId)
    const begun = { ...wish, newOrderId: sale.orderId, insteadOf: undefined, costsMinor: priceMinor }
    await till.selling.beginRebooking(cashier, { ...begun, ...on(order) })
    const other = await house.start('T02')
    await refusedWith(
      'EDITED_MEANWHILE',
      other.selling.beginRebooking(cashier, { ...begun, ...on(order), newOrderId: newId() }),
    )
    expect(await other.cancelling.rebook(cashier, { ...wish, code: 'SECOND' })).toMatchObject({
      payments: [{ reference: 'FIRST' }],
    })
    await refusedWith(
      'ORDER_ABANDONED',
      till.selling.commit(till.seller, { ...sale, payments: cash(priceMinor) }),
    )
  })
})

describe('a postponement', () => {
  // Lisbon's clocks go forward between the two.
  const [seenStart, start] = ['2099-03-01T19:30:00.000Z', '2099-05-01T18:30:00.000Z']
  const postpone = (to = start) => till.cancelling.postpone(till.seller, { eventId, seenStart, start: to })
  const giveUp = (order: Order) =>
    till.cancelling.giveUp(cashier, { ...on(order), eventId, places: order.lines.slice(0, 1).map(placeOf) })
  beforeEach(() => changeEvent(eventId, { start: seenStart, doors: '2099-03-01T19:00:00.000Z' }))

  it('keeps every ticket, and takes the doors and the reservations for the night along, once', async () => {
    const [order, forTheNight, forToday] = [
      await sold('cash', [0]),
      await reserved([1], '2099-03-01T18:30:00.000Z'),
      await reserved([2]),
    ]
    await refusedWith('IN_THE_PAST', postpone('2020-01-01T19:00:00.000Z'))
    await postpone()
    expect(await postpone()).toMatchObject({
      start,
      doors: '2099-05-01T18:00:00.000Z',
      rescheduled: { from: seenStart, times: 1 },
    })
    await refusedWith('EDITED_MEANWHILE', postpone('2099-06-01T18:30:00.000Z'))
    expect(await stored(order)).toMatchObject({ lines: order.lines, operations: [] })
    expect((await stored(forTheNight)).reservedUntil).toBe('2099-05-01T17:30:00.000Z')
    expect((await stored(forToday)).reservedUntil).toBe(forToday.reservedUntil)
  })

  it('takes along the end of a hold for the night, once, and leaves an earlier deadline', async () => {
    const deadlines = ['2099-03-01T18:00:00.000Z', '2099-02-01T12:00:00.000Z']
    for (const [slot, releaseAt] of deadlines.entries()) {
      const ranges = [{ areaId, first: slot, last: slot }]
      await till.selling.blocks.block(till.seller, {
        operationId: newId(),
        eventId,
        ranges,
        kind: 'house',
        reason: '',
        releaseAt,
      })
    }
    for (let tries = 0; tries < 2; tries++) await postpone('2099-03-01T20:30:00.000Z')
    await till.caughtUp()
    expect(heldPlaces(till.replica.state, eventId).map(({ why }) => why.releaseAt)).toEqual([
      '2099-03-01T19:00:00.000Z',
      deadlines[1],
    ])
  })

  it('takes the deadlines along when the start is only corrected, and not at a later edit', async () => {
    const until = '2099-03-01T19:00:00.000Z'
    const order = await reserved([1], until)
    const hold = { eventId, ranges: [{ areaId, first: 0, last: 0 }], kind: 'house' as const, reason: '' }
    await till.selling.blocks.block(till.seller, { ...hold, operationId: newId(), releaseAt: until })
    const seen = detailsOf(await readEvent(till, eventId))
    const wanted = { ...seen, start: '2099-03-01T20:00:00.000Z' }
    for (let tries = 0; tries < 2; tries++) await till.events.edit(till.seller, { eventId, seen, wanted })
    const later = await reserved([2], until)
    await till.events.edit(till.seller, { eventId, seen: wanted, wanted: { ...wanted, name: 'Lear' } })
    await till.caughtUp()
    expect((await stored(order)).reservedUntil).toBe('2099-03-01T19:30:00.000Z')
    expect(heldPlaces(till.replica.state, eventId)[0]?.why.releaseAt).toBe('2099-03-01T19:30:00.000Z')
    expect((await stored(later)).reservedUntil).toBe(until)
  })

  it('refunds without a PIN those who bought for the old date, until the doors open', async () => {
    const [early, tooLate] = [await sold('card', [0, 1]), await sold('cash', [2])]
    await refusedWith('APPROVAL_NEEDED', giveUp(early))
    await postpone()
    await refusedWith('APPROVAL_NEEDED', giveUp(await sold('cash', [3])))
    await giveUp(early)
    expect(await rowOf(early)).toMatchObject({
      keptTickets: 1,
      knowsDate: true,
      money: [{ state: 'taken' }, { state: 'due', method: 'card', amountMinor: 30_00 }],
    })
    await changeEvent(eventId, { doors: '2020-01-01T19:00:00.000Z' })
    await refusedWith('APPROVAL_NEEDED', giveUp(tooLate))
  })

  it('to a day on which the hall has another plan says so, and keeps its own', async () => {
    await otherDate()
    const plan = { hallId: 'main', layoutId: 'rows', version: 1 }
    await changeEvent(eventId, { plan })
    await changeEvent(toEventId, { name: 'A Ball', start, plan: { ...plan, layoutId: 'tables' } })
    const ball = { name: 'A Ball', start }
    const check = (at: string) => till.cancelling.checkDate({ eventId, start: at })
    expect(await check(start)).toEqual({ overlaps: ball, otherPlan: ball })
    expect(await check('2099-05-01T10:00:00.000Z')).toEqual({ otherPlan: ball })
    expect(await check('2099-05-02T18:30:00.000Z')).toEqual({})
    expect(await postpone()).toMatchObject({ plan })
    // The audit would miss these plans.
    for (const id of [eventId, toEventId]) await changeEvent(id, { plan: undefined })
  })
})
