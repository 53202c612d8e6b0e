import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import {
  closeWith,
  drawersWhen,
  openShift,
  sellFor,
  startDrawerVenue,
} from '../../tools/testing/drawer-venue'
import { holdSeats } from '../../tools/testing/goods-venue'
import { cash } from '../../tools/testing/terminal'

const step = () => ({ operationId: newId() })
const rebooking = ({ orderId, payments }: Order, method: 'cash' | 'card') => ({
  ...step(),
  orderId,
  paymentId: payments[0]?.paymentId ?? '',
  method,
})

it('expects a card terminal’s total to match the payments up to the count, as currently recorded', async () => {
  await using venue = await startDrawerVenue()
  const { cashier, manager } = await venue.start()
  const shift = await openShift(cashier, 1, 0)
  await sellFor(cashier, 'card')
  const paidByCard = await sellFor(cashier, 'cash', 2)
  const counted = { cash: { EUR: 0 }, cardMachines: [{ terminalId: 'T01', amountMinor: 45_00 }] }
  const count = { ...step(), shift, counted }
  const expecting = (T01: number) => ({ shift: { counts: [{ cardsExpected: { T01 } }] } })
  expect(await cashier.drawers.count(count)).toMatchObject(expecting(15_00))

  await manager.orders.correctPayment(rebooking(paidByCard, 'card'))
  expect(await cashier.drawers.count(count)).toMatchObject(expecting(45_00))

  await openShift(cashier, 2, 0)
  await sellFor(cashier, 'card', 4)
  await manager.orders.correctPayment(rebooking(await sellFor(cashier, 'cash'), 'card'))
  expect(await cashier.drawers.close({ ...step(), shift })).toMatchObject(expecting(45_00))
})

it('lists a card refund left due at any till until it is paid', async () => {
  await using venue = await startDrawerVenue()
  const [{ cashier }, { manager }] = [await venue.start(), await venue.start()]
  const shift = await openShift(cashier, 1, 0)
  const { orderId, number } = await sellFor(cashier, 'card')
  await cashier.orders.void({ ...step(), orderId })
  const open = async () => (await manager.drawers.toCount({ shift })).openRefunds
  const latest = async () => (await manager.drawers.activity({ shift })).lastSales
  expect(await open()).toEqual([{ orderId, number, amountMinor: 15_00, currency: 'EUR' }])
  expect(await latest()).toMatchObject([
    { action: 'void', amountMinor: 0, dueMinor: 15_00 },
    { action: 'sale' },
  ])

  await manager.orders.paidBack({ ...step(), orderId })
  expect(await open()).toBeUndefined()
  expect((await latest()).filter(({ dueMinor }) => dueMinor)).toEqual([])

  await cashier.drawers.takeOut({ ...step(), shift, to: 'paused' })
  const inBreak = await sellFor(cashier, 'card')
  await cashier.orders.void({ ...step(), orderId: inBreak.orderId })
  expect(await open()).toMatchObject([{ number: inBreak.number }])
})

it('posts a card refund to its order’s paused shift, and excludes sales made during the break', async () => {
  await using venue = await startDrawerVenue()
  const { cashier } = await venue.start()
  const shift = await openShift(cashier, 1, 0)
  const [leftDue, voidedInBreak] = [await sellFor(cashier, 'card'), await sellFor(cashier, 'card', 2)]
  await cashier.orders.void({ ...step(), orderId: leftDue.orderId })
  await cashier.drawers.takeOut({ ...step(), shift, to: 'paused' })
  await cashier.orders.paidBack({ ...step(), orderId: leftDue.orderId })
  for (const { orderId } of [voidedInBreak, await sellFor(cashier, 'card', 4)]) {
    await cashier.orders.void({ ...step(), orderId })
    await cashier.orders.paidBack({ ...step(), orderId })
  }
  expect((await closeWith(cashier, shift, 0)).report.sections).toMatchObject([
    { heldMinor: 0, money: [{ amountMinor: 45_00 }, { amountMinor: -45_00 }] },
  ])
})

it('stores on a second Z report its share of the day’s card total, and last numbers that include its takings', async () => {
  await using venue = await startDrawerVenue()
  const { cashier } = await venue.start()
  const first = await openShift(cashier, 1, 0)
  await sellFor(cashier, 'card')
  await closeWith(cashier, first, 0)
  const shift = await openShift(cashier, 1, 0)
  await sellFor(cashier, 'card', 2)
  await sellFor(cashier, 'cash')
  const counted = { cash: { EUR: 15_00 }, cardMachines: [{ terminalId: 'T01', amountMinor: 45_00 }] }
  await cashier.drawers.count({ ...step(), shift, counted })
  const { lastNumbers, ...closing } = await cashier.drawers.close({ ...step(), shift })
  expect(closing.shift.counts).toMatchObject([
    { cardsExpected: { T01: 45_00 }, cardsOfShift: { T01: 30_00 } },
  ])
  expect(lastNumbers?.house).toMatchObject({ lastMovement: 1, lastShift: shift.number + 1 })
  expect({ ...lastNumbers?.house, ...lastNumbers?.tills.T01 }).toEqual(await cashier.drawers.lastNumbers({}))
})

it('excludes a corrected payment made after the count, even though its order is older', async () => {
  await using venue = await startDrawerVenue()
  const { manager } = await venue.start()
  const shift = await openShift(manager, 1, 0)
  const until = `${venue.day(2)}T12:00:00.000Z`
  const { orderId } = (await manager.selling.reserve({ ...(await holdSeats(manager, 0)), until })).order
  await manager.orders.deposit({ ...step(), orderId, payments: cash(10_00) })
  const counted = { cash: { EUR: 10_00 }, cardMachines: [{ terminalId: 'T01', amountMinor: 0 }] }
  await manager.drawers.count({ ...step(), shift, counted })
  await openShift(manager, 2, 0)
  const order = await manager.orders.collect({ ...step(), orderId, payments: cash(30_00) })
  await manager.orders.correctPayment(rebooking({ ...order, payments: order.payments.slice(1) }, 'card'))
  const closing = await manager.drawers.close({ ...step(), shift })
  expect(closing.shift.counts).toMatchObject([{ cardsExpected: { T01: 0 } }])
})

it('expects both tills’ card payments on a terminal moved from a dead till', async () => {
  await using venue = await startDrawerVenue()
  const [old, { cashier }] = [await venue.start(), await venue.start()]
  await openShift(old.cashier, 2, 0)
  await sellFor(old.cashier, 'card', 2)
  const shift = await openShift(cashier, 1, 0)
  await sellFor(cashier, 'card')
  async function compared(amountMinor: number) {
    const counted = { cash: { EUR: 0 }, cardMachines: [{ terminalId: 'T02', amountMinor }] }
    const result = await cashier.drawers.count({ ...step(), shift, counted })
    return result.is === 'counted' && result.shift.counts.at(-1)
  }
  expect(await compared(45_00)).toMatchObject({ cardsExpected: { T02: 15_00 } })
  await venue.stop(old)
  expect(await drawersWhen(cashier, now => now.offTills?.length)).toMatchObject({ offTills: ['T01'] })
  expect(await compared(45_00)).toMatchObject({
    cardsExpected: { T02: 45_00 },
    cardsElsewhere: { T02: { till: 'T01', amountMinor: 30_00 } },
  })
  expect(await compared(44_00)).toMatchObject({ cardsExpected: { T02: 15_00 } })
})
