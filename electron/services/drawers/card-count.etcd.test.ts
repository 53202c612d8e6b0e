import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { openShift, sellFor, startDrawerHouse } from '../../testing/drawer-house'

const step = () => ({ operationId: newId() })
const rebooking = ({ orderId, payments }: Order, method: 'cash' | 'card') => ({
  ...step(),
  orderId,
  paymentId: payments[0]?.paymentId ?? '',
  method,
})

it('expects of a card terminal what was paid up to the count, as it is booked now', async () => {
  await using house = await startDrawerHouse()
  const { cashier, manager } = await house.start()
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

it('lists a card refund that was left due, at any till, until it is paid back', async () => {
  await using house = await startDrawerHouse()
  const [{ cashier }, { manager }] = [await house.start(), await house.start()]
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
