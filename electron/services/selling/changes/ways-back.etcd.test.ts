import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { Order } from '#shared/orders/order'
import { dueBackMinor } from '#shared/orders/order-rules'
import { checkFigures } from '../../../checks/report-check'
import { aProgramme, holdSeats, startGoodsVenue, stepOn } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { newSale, seats } from '../../../tools/testing/terminal'

it('refunds a five-part split payment in three steps, each part to its original method', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  for (const code of ['ONE', 'TWO'])
    await page.codes.issueGift({ operationId: newId(), code, amountMinor: 20_00, currency: 'EUR' })
  const until = new Date(Date.now() + 2 * 86_400_000).toISOString()
  const { order } = await page.selling.reserve({ ...(await holdSeats(page, 0, 1, 2)), until })
  await page.orders.collect({
    ...stepOn(order),
    payments: [
      { method: 'gift', amountMinor: 20_00, code: 'ONE' },
      { method: 'cash', amountMinor: 10_00, tenderedMinor: 10_00 },
      { method: 'gift', amountMinor: 20_00, code: 'TWO' },
      { method: 'transfer', amountMinor: 45_00 },
      { method: 'cash', amountMinor: 25_00, tenderedMinor: 25_00 },
    ],
  })

  const steps: string[] = []
  for (const { eventId, areaId, slot } of order.lines) {
    const step = { ...stepOn(order), places: [{ eventId, areaId, slot }], amountMinor: 40_00 }
    const { refunds } = await page.orders.refund(step)
    const own = refunds.filter(({ operationId }) => operationId === step.operationId)
    steps.push(own.map(back => `${back.reference ?? back.method} ${back.amountMinor / 100}`).join(', '))
  }
  expect(steps).toEqual(['ONE 20, cash 10, TWO 10', 'TWO 10, transfer 30', 'transfer 15, cash 25'])
  for (const code of ['ONE', 'TWO'])
    expect(await page.codes.gift({ code })).toMatchObject({ balanceMinor: 20_00 })
  expect(await venue.figures()).toMatchObject({ expectedMinor: 100_00 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

/** Sells seats at 40.00 each and a programme, paid by a card that the cashier has charged manually. */
async function soldByCard(page: TerminalClient, ...slots: number[]) {
  const sale = { ...(await holdSeats(page, ...slots)), goods: [aProgramme] }
  const payments = [{ method: 'card' as const, amountMinor: slots.length * 40_00 + 4_50 }]
  return (await page.selling.commit({ ...sale, payments })).order
}

it('keeps a card refund due until the cashier confirms that the card terminal has made it', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const order = await soldByCard(page, 0, 1)
  const [first, second] = order.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  const cardsMinor = async () => (await page.drawers.activity({ shift: venue.shift })).cardsMinor
  const areFiguresRight = async () =>
    expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])

  const refund = { ...stepOn(order), places: first ? [first] : [], goods: [0], amountMinor: 40_00 }
  expect(dueBackMinor(await page.orders.refund(refund))).toBe(44_50)
  const { basketId, orderId } = newSale()
  await page.selling.hold({
    basketId,
    orderId,
    wanted: seats(2).map(seat => ({ ...seat, priceType: 'child' })),
  })
  const exchange = { ...stepOn(order), from: second ? [second] : [], basketId, payments: [] }
  await page.orders.exchange(exchange)
  expect(await cardsMinor()).toBe(84_50)
  await areFiguresRight()

  const left = await page.orders.paidBack({ ...stepOn(order), only: refund.operationId })
  expect([dueBackMinor(left), await cardsMinor()]).toEqual([20_00, 40_00])
  await areFiguresRight()
  await page.orders.paidBack({ ...stepOn(order), only: exchange.operationId })
  expect(await cardsMinor()).toBe(20_00)
  expect(await venue.figures()).toMatchObject({ expectedMinor: 100_00 })
  await areFiguresRight()
})

const placesOf = ({ lines }: Order) => lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
const firstPayment = (order: Order) => ({ ...stepOn(order), paymentId: order.payments[0]?.paymentId ?? '' })

it.each(['refund', 'void'])('applies a payment’s correction to the refund due from a %s', async act => {
  await using venue = await startGoodsVenue()
  const { manager, cashier } = venue
  const payments = [10_00, 30_00].map(amountMinor => ({ method: 'card' as const, amountMinor }))
  const { order } = await manager.selling.commit({ ...(await holdSeats(manager, 0)), payments })
  if (act === 'void') await manager.orders.void(stepOn(order))
  else await manager.orders.refund({ ...stepOn(order), places: placesOf(order), amountMinor: 40_00 })

  for (const method of ['cash', 'card', 'cash'] as const)
    expect((await cashier.orders.correctPayment({ ...firstPayment(order), method })).refunds).toMatchObject([
      { method, amountMinor: 10_00, status: 'due' },
      { method: 'card', amountMinor: 30_00, status: 'due' },
    ])
  expect(await venue.figures()).toMatchObject({ expectedMinor: 110_00 })
  await cashier.orders.paidBack(stepOn(order))
  expect(await venue.figures()).toMatchObject({ expectedMinor: 100_00, heldMinor: 0 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('needs a supervisor to pay a refund due by a different method', async () => {
  await using venue = await startGoodsVenue()
  const { manager, cashier } = venue
  await manager.codes.issueGift({ operationId: newId(), code: 'ONE', amountMinor: 5_00, currency: 'EUR' })
  const order = await soldByCard(manager, 0, 1, 2)
  const ways = [{ method: 'cash' }, { method: 'gift', code: 'ONE' }, { method: 'transfer' }] as const
  for (const [n, to] of ways.entries()) {
    await manager.orders.refund({
      ...stepOn(order),
      places: placesOf(order).slice(n, n + 1),
      amountMinor: 40_00,
    })
    await expect(cashier.orders.paidBack({ ...stepOn(order), to })).rejects.toMatchObject({
      code: 'APPROVAL_NEEDED',
    })
    const { refunds } = await manager.orders.paidBack({ ...stepOn(order), to })
    expect(refunds[n]).toMatchObject({ method: to.method, status: 'paid' })
  }
  expect(await manager.codes.gift({ code: 'ONE' })).toMatchObject({ balanceMinor: 45_00 })
  expect(await venue.figures()).toMatchObject({ expectedMinor: 60_00, heldMinor: 0 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('corrects a deposit while its order is reserved, and refunds it by the corrected method', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const until = new Date(Date.now() + 2 * 86_400_000).toISOString()
  const { order: reserved } = await page.selling.reserve({ ...(await holdSeats(page, 0)), until })
  const order = await page.orders.deposit({
    ...stepOn(reserved),
    payments: [{ method: 'cash', amountMinor: 10_00, tenderedMinor: 10_00 }],
  })
  expect(await page.orders.correctTendered({ ...firstPayment(order), tenderedMinor: 20_00 })).toMatchObject({
    status: 'reserved',
    payments: [{ amountMinor: 10_00, tenderedMinor: 20_00 }],
  })
  await page.orders.correctPayment({ ...firstPayment(order), method: 'card' })
  expect(await venue.figures()).toMatchObject({ expectedMinor: 100_00, heldMinor: 10_00 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
  expect((await page.orders.releaseReservation(stepOn(order))).refunds).toMatchObject([{ method: 'card' }])
})
