import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { dueBackMinor } from '#shared/orders/order-rules'
import { checkFigures } from '../../../book-keeper'
import { aProgramme, holdSeats, startGoodsHouse, stepOn } from '../../../testing/goods-house'
import { quietLog } from '../../../testing/log'
import { newSale, seats } from '../../../testing/terminal'

it('refunds a split of five parts in three steps, each part the way it came', async () => {
  await using house = await startGoodsHouse()
  const { manager: page } = house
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
  expect(await house.figures()).toMatchObject({ expectedMinor: 100_00 })
  expect((await checkFigures(house.keys, quietLog)).differences).toEqual([])
})

/** Sells seats at 40.00 each, and a programme, for a card that the cashier has charged by hand. */
async function soldByCard(page: TerminalClient, ...slots: number[]) {
  const sale = { ...(await holdSeats(page, ...slots)), goods: [aProgramme] }
  const payments = [{ method: 'card' as const, amountMinor: slots.length * 40_00 + 4_50 }]
  return (await page.selling.commit({ ...sale, payments })).order
}

it('keeps a card refund due until the cashier confirms that the card terminal has made it', async () => {
  await using house = await startGoodsHouse()
  const { manager: page } = house
  const order = await soldByCard(page, 0, 1)
  const [first, second] = order.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  const cardsMinor = async () => (await page.drawers.activity({ shift: house.shift })).cardsMinor
  const areFiguresRight = async () =>
    expect((await checkFigures(house.keys, quietLog)).differences).toEqual([])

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
  expect(await house.figures()).toMatchObject({ expectedMinor: 100_00 })
  await areFiguresRight()
})
