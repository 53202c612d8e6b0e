import { beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import type { Order } from '#shared/orders/order'
import { hallTicket } from '../../tools/testing/hall'
import { cashier, eventId, nightToCallOff, on, toEventId } from '../../tools/testing/night-to-call-off'
import { refusedWith } from '../../tools/testing/refused'
import { storedIn } from '../../tools/testing/stored-in'
import { cash, type TestTerminal } from '../../tools/testing/terminal'
import { heldPlaces } from '../house-seats'
import { stepPaper } from '../paper/step-paper'
import { placeOf } from '../selling'
import { readEvent } from './parts'

const { areaId } = hallTicket
let till: TestTerminal
const { venue, stored, rows, rowOf, sold, reserved, changeEvent, otherDate, cancelled } = nightToCallOff(
  started => {
    till = started
  },
)
const { openGift, giftBalance } = storedIn(venue)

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
          `${row?.tickets} ${row?.state}: ${row?.money.map(refund => `${refund.amountMinor} ${refund.method} ${refund.state}`)}`,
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

  it('makes the previewed refunds due, and still lists the same customers long after the event', async () => {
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

  it('lets a cashier refund without approval, but never a card payment in cash', async () => {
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

  it('puts the refund on a new gift card once, and prints the card', async () => {
    const orders = [await sold('card', [0]), await sold('card', [1]), await sold('cash', [2])] as const
    await cancelled()
    await till.selling.paidBack(cashier, on(orders[1]))
    const step = {
      eventId,
      operationId: newId(),
      reference: 'RUN 7',
      orderIds: orders.map(order => order.orderId),
    }
    await till.cancelling.paidByBank(till.seller, step)
    expect(await till.cancelling.paidByBank(till.seller, step)).toEqual({
      paidBefore: [orders[1].number, orders[2].number],
    })
    expect((await Promise.all(orders.map(stored))).flatMap(order => order.refunds)).toMatchObject([
      { status: 'paid', method: 'transfer', reference: 'RUN 7' },
      { status: 'paid', method: 'card' },
      { status: 'due', method: 'cash' },
    ])
    const { parties } = await till.cancelling.concerned({ eventId })
    const knowing = parties.filter(party => party.knowsDate).map(party => party.number)
    expect(knowing, 'the others are still to be rung').toEqual([orders[1].number])
  })
})

describe('records refunds paid by the bank, leaves cash refunds due, and lists customers refunded at a till', () => {
  // Lisbon's clocks go forward between these two dates.
  const [seenStart, start] = ['2099-03-01T19:30:00.000Z', '2099-05-01T18:30:00.000Z']
  const postpone = (to = start) => till.cancelling.postpone(till.seller, { eventId, seenStart, start: to })
  const giveUp = (order: Order) =>
    till.cancelling.giveUp(cashier, { ...on(order), eventId, places: order.lines.slice(0, 1).map(placeOf) })
  beforeEach(() => changeEvent(eventId, { start: seenStart, doors: '2099-03-01T19:00:00.000Z' }))

  it('keeps every ticket, and moves the door time and same-day reservation deadlines exactly once', async () => {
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

  it('moves a hold’s same-day deadline exactly once, and leaves an earlier deadline unchanged', async () => {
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

  it('moves the deadlines when the start time is merely corrected, but not on a later edit', async () => {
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

  it('refunds tickets bought for the old date without a PIN, until the doors open', async () => {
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

  it('warns if the hall uses another plan on the new day, and keeps the event’s own plan', async () => {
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
    // These plans do not exist, so the audit would report them as missing.
    for (const id of [eventId, toEventId]) await changeEvent(id, { plan: undefined })
  })
})
