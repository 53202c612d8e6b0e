import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { restMinor } from '#shared/orders/deposits'
import { depositFlowsOf } from '#shared/orders/flows'
import type { Order } from '#shared/orders/order'
import { dueBackMinor, openCard } from '#shared/orders/order-rules'
import { openShift } from '../../../tools/testing/drawer-venue'
import { aGift, holdSeats, startGoodsVenue, stepOn } from '../../../tools/testing/goods-venue'
import { cash } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'
import { placeOf } from './refunds'

const refused = (work: Promise<unknown>, code: string) => expect(work).rejects.toMatchObject({ code })
const inCash = (amountMinor: number) => ({ method: 'cash', amountMinor, tenderedMinor: amountMinor }) as const
const inTwoDays = () => new Date(Date.now() + 2 * 86_400_000).toISOString()

/** Reserves seats at 40.00 each. */
const reserve = async (page: TerminalClient, ...slots: number[]) =>
  (await page.selling.reserve({ ...(await holdSeats(page, ...slots)), until: inTwoDays() })).order

const settle = (page: TerminalClient, order: Order, outcome: 'charged' | 'not-charged') =>
  page.orders.settlePayment({
    ...stepOn(order),
    by: 'device',
    paymentId: openCard(order)?.paymentId ?? '',
    outcome,
  })

it('takes deposits by any tender, each with a receipt, and collects only the balance', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const sale = { ...(await holdSeats(page, 0, 1)), until: inTwoDays(), goods: [aGift('G1', 20_00)] }
  const { order } = await page.selling.reserve(sale)
  const deposit = (payment: Parameters<typeof page.orders.deposit>[0]['payments'][number]) =>
    page.orders.deposit({ ...stepOn(order), payments: [payment] })
  await refused(deposit(inCash(100_00)), 'DEPOSIT_TOO_HIGH')
  await refused(deposit(inCash(0)), 'BAD_REQUEST')
  await refused(deposit({ method: 'gift', code: 'G1', amountMinor: 5_00 }), 'GIFT_TOO_LOW')
  await deposit(inCash(10_00))
  await deposit({ method: 'transfer', amountMinor: 20_00 })
  await settle(page, await deposit({ method: 'card', amountMinor: 5_00 }), 'not-charged')
  const paidOn = await settle(page, await deposit({ method: 'card', amountMinor: 30_00 }), 'charged')
  expect([paidOn.status, restMinor(paidOn)]).toEqual(['reserved', 40_00])
  expect(paidOn.payments.map(({ receipt }) => receipt?.slice(-2))).toEqual(['01', '02', undefined, '03'])
  expect(await venue.figures()).toMatchObject({ tickets: [], heldMinor: 60_00, expectedMinor: 110_00 })

  // A failed card payment for the balance leaves the deposits unchanged.
  const collect = (payments: Parameters<typeof page.orders.collect>[0]['payments']) =>
    page.orders.collect({ ...stepOn(order), payments })
  const failed = await settle(page, await collect([{ method: 'card', amountMinor: 40_00 }]), 'not-charged')
  expect([restMinor(failed), dueBackMinor(failed)]).toEqual([40_00, 0])
  await refused(collect(cash(100_00)), 'PAYMENT_WRONG')
  const sold = await collect(cash(40_00))
  expect(depositFlowsOf(sold).map(({ heldMinor }) => heldMinor)).toEqual([10_00, 20_00, 30_00, -60_00])
  expect(await venue.figures()).toMatchObject({
    tickets: [{ amountMinor: 80_00 }],
    heldMinor: 0,
    expectedMinor: 150_00,
  })
  expect(await page.codes.gift({ code: 'G1' })).toMatchObject({ balanceMinor: 20_00 })
})

it('keeps a reservation with a deposit past its deadline, and records a refund due when it is released', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page, cashier } = venue
  await page.codes.issueGift({ operationId: newId(), code: 'G1', amountMinor: 5_00, currency: 'EUR' })
  const order = await reserve(page, 0)
  await reserve(page, 1)
  await cashier.orders.deposit({ ...stepOn(order), payments: [inCash(10_00)] })
  await cashier.orders.deposit({
    ...stepOn(order),
    payments: [{ method: 'gift', code: 'G1', amountMinor: 5_00 }],
  })
  await refused(cashier.orders.releaseReservation(stepOn(order)), 'APPROVAL_NEEDED')

  venue.passDays(3)
  const overdue = async () => (await page.selling.overdue({ eventId: smallVenue.eventId })).places
  await expect.poll(overdue).toMatchObject([{ slot: 1 }])
  await refused(holdSeats(page, 0), 'SEAT_TAKEN')

  const shift = await openShift(page, 2, 100_00)
  expect(dueBackMinor(await page.orders.releaseReservation(stepOn(order)))).toBe(10_00)
  expect(await page.codes.gift({ code: 'G1' })).toMatchObject({ balanceMinor: 5_00 })
  expect(await venue.figures(shift)).toMatchObject({ heldMinor: -5_00, expectedMinor: 100_00 })
  const paidBack = await cashier.orders.paidBack(stepOn(order))
  expect(paidBack.refunds.map(({ receipt }) => receipt?.slice(-2))).toEqual(['04', '03'])
  expect(await venue.figures(shift)).toMatchObject({ heldMinor: -15_00, expectedMinor: 90_00 })
})

it('records a deposit as a refund due when its event is cancelled', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const order = await reserve(page, 0)
  await page.orders.deposit({ ...stepOn(order), payments: [inCash(10_00)] })
  await page.events.cancel({ eventId: smallVenue.eventId })
  await expect
    .poll(() => page.orders.get({ orderId: order.orderId }))
    .toMatchObject({ status: 'released', refunds: [{ status: 'due', method: 'cash', amountMinor: 10_00 }] })
})

it('always needs a supervisor to void a collection that had a deposit', async () => {
  await using venue = await startGoodsVenue()
  const { manager, cashier } = venue
  const order = await reserve(cashier, 0)
  await cashier.orders.deposit({ ...stepOn(order), payments: cash(10_00) })
  await cashier.orders.collect({ ...stepOn(order), payments: cash(30_00) })
  await refused(cashier.orders.void(stepOn(order)), 'APPROVAL_NEEDED')
  expect(await manager.orders.void(stepOn(order))).toMatchObject({ status: 'void' })
})

it('keeps tickets split off from a reservation with a deposit until their performance begins', async () => {
  await using venue = await startGoodsVenue()
  const { cashier } = venue
  const order = await reserve(cashier, 0, 1, 2)
  const split = (n: number) =>
    cashier.orders.splitReservation({
      orderId: order.orderId,
      newOrderId: newId(),
      places: order.lines.slice(n, n + 1).map(placeOf),
    })
  expect((await split(0)).reservedUntil).toBe(order.reservedUntil)
  await cashier.orders.deposit({ ...stepOn(order), payments: cash(10_00) })
  const { reservedUntil = '', lines } = await split(1)
  expect(Date.parse(reservedUntil)).toBe(Date.parse(lines[0]?.eventStart ?? ''))
})
