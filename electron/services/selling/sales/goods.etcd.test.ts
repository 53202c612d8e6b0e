import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { WantedPiece } from '#shared/codes/goods-contract'
import type { TerminalClient } from '#shared/contract/index'
import { goodsMinor, openCard } from '#shared/orders/order-rules'
import { taxesIn } from '#shared/orders/taxes'
import { keyspace, releaseFormatVersion, versionOf } from '../../../data/keyspace'
import { readFormatVersion } from '../../../terminal/format-version'
import { closeWith, drawersWhen, openShift, sellFor } from '../../../tools/testing/drawer-venue'
import {
  aGift,
  aProgramme,
  holdSeats,
  programme,
  startGoodsVenue,
  stepOn,
} from '../../../tools/testing/goods-venue'
import { enrolOlderTill } from '../../../tools/testing/older-till'
import { cash } from '../../../tools/testing/terminal'

const refused = (work: Promise<unknown>, code: string) => expect(work).rejects.toMatchObject({ code })
const to = { method: 'cash' } as const

type Payments = Parameters<TerminalClient['selling']['sellGoods']>[0]['payments']
const sell = async (
  page: TerminalClient,
  goods: WantedPiece[],
  payments: Payments = cash(goodsMinor(goods)),
) => (await page.selling.sellGoods({ orderId: newId(), currency: 'EUR', goods, payments })).order

it('sells goods with tickets, each taxed by its own rule, and refunds them item by item', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const goods = [aProgramme, aProgramme, aGift('G1', 50_00)]
  const sale = await holdSeats(page, 0)
  await refused(page.selling.commit({ ...sale, goods, payments: cash(40_00) }), 'PAYMENT_WRONG')
  const { order } = await page.selling.commit({ ...sale, goods, payments: cash(99_00) })
  const taxes = [
    { basisPoints: 700, grossMinor: 40_00, taxMinor: 2_62 },
    { basisPoints: 1_900, grossMinor: 9_00, taxMinor: 1_44 },
  ]
  expect(taxesIn(order)).toMatchObject(
    taxes.map(({ taxMinor, ...tax }) => ({ ...tax, amountMinor: taxMinor })),
  )
  expect(await venue.figures()).toMatchObject({
    tickets: [{ amountMinor: 40_00 }],
    goods: [
      { kind: 'article', count: 2, amountMinor: 9_00 },
      { kind: 'gift-card', count: 1, amountMinor: 50_00 },
    ],
    taxes,
    heldMinor: 0,
    expectedMinor: 199_00,
  })
  expect(await page.codes.giftsOwed({})).toEqual({ owedMinor: { EUR: 50_00 } })

  const places = order.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  await refused(page.orders.refund({ ...stepOn(order), places, amountMinor: 44_50, to }), 'REFUND_TOO_HIGH')
  await page.orders.refund({ ...stepOn(order), places, goods: [0], amountMinor: 40_00, to })
  const back = { places: [], amountMinor: 0, to }
  await refused(page.orders.refund({ ...stepOn(order), ...back, goods: [0] }), 'EDITED_MEANWHILE')
  await refused(page.orders.refund({ ...stepOn(order), ...back }), 'BAD_REQUEST')
  await page.orders.refund({ ...stepOn(order), ...back, goods: [1, 2] })
  expect(await venue.figures()).toMatchObject({
    taxes: taxes.map(tax => ({ ...tax, grossMinor: 0, taxMinor: 0 })),
    heldMinor: 0,
    expectedMinor: 100_00,
  })
  expect(await page.codes.gift({ code: 'G1' })).toMatchObject({ balanceMinor: 0, state: 'cancelled' })
})

it('gives a gift card no value until its order is paid, and refunds it only while it is unspent', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const byCard = () => sell(page, [aGift('G1', 20_00)], [{ method: 'card', amountMinor: 20_00 }])
  const spend = () => sell(page, [aProgramme], [{ method: 'gift', code: 'G1', amountMinor: 4_50 }])
  const settle = async (outcome: 'charged' | 'not-charged') => {
    const order = await byCard()
    await refused(spend(), 'GIFT_TOO_LOW')
    await refused(sell(page, [aGift('g-1', 5_00)]), 'CODE_TAKEN')
    const paymentId = openCard(order)?.paymentId ?? ''
    return page.orders.settlePayment({ ...stepOn(order), by: 'device', paymentId, outcome })
  }
  await settle('not-charged')
  await refused(spend(), 'GIFT_TOO_LOW')
  // The same plastic card is sold again.
  const order = await settle('charged')
  const spent = await spend()
  await refused(page.orders.void(stepOn(order)), 'GIFT_SPENT')
  await refused(page.codes.cancelGift({ operationId: newId(), code: 'G1' }), 'GIFT_IS_SOLD')

  await page.orders.void(stepOn(spent))
  const toItself = { places: [], goods: [0], amountMinor: 0, to: { method: 'gift' as const, code: 'G1' } }
  await refused(page.orders.refund({ ...stepOn(order), ...toItself }), 'GIFT_TOO_LOW')
  await page.orders.void(stepOn(order))
  await refused(spend(), 'GIFT_TOO_LOW')
  await page.orders.paidBack(stepOn(order))
  expect(await venue.figures()).toMatchObject({ heldMinor: 0, expectedMinor: 100_00 })
})

it('sells a code only once, treats a repeated sale as one, and refuses merchandise at an outdated price', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const other = (await venue.start()).manager
  const byCard = (till: TerminalClient) =>
    sell(till, [aGift('G1', 9_00)], [{ method: 'card', amountMinor: 9_00 }])
  const tries = await Promise.allSettled([byCard(page), byCard(other)])
  expect(tries.flatMap(attempt => (attempt.status === 'rejected' ? attempt.reason.code : []))).toEqual([
    'CODE_TAKEN',
  ])
  await refused(sell(page, [aGift('G2', 5_00), aGift('g2', 5_00)]), 'CODE_TAKEN')
  await refused(sell(page, [aGift('G2', 0)]), 'BAD_REQUEST')
  await refused(
    sell(
      page,
      Array.from({ length: 21 }, (_, n) => aGift(`M${n}`, 1_00)),
    ),
    'LIMIT_EXCEEDED',
  )

  const sale = { orderId: newId(), currency: 'EUR', goods: [aGift('G3', 5_00)], payments: cash(5_00) }
  expect(await page.selling.sellGoods(sale)).toEqual(await page.selling.sellGoods(sale))
  await refused(sell(page, [{ ...aProgramme, priceMinor: 4_00 }]), 'ARTICLE_CHANGED')
  const inFrancs = { orderId: newId(), currency: 'CHF', goods: [aProgramme], payments: cash(4_50) }
  await refused(page.selling.sellGoods(inFrancs), 'ONE_CURRENCY')
  await page.codes.removeArticle({ operationId: newId(), articleId: programme.articleId })
  await expect.poll(async () => (await page.system.welcome()).goods?.articles).toEqual([])
  await refused(sell(page, [aProgramme]), 'ARTICLE_CHANGED')
})

it('cancels the remaining balance of a card that a manager issued for the wrong amount', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const issue = (code: string, amountMinor: number) =>
    page.codes.issueGift({ operationId: newId(), code, amountMinor, currency: 'EUR' })
  const cancel = (code: string) => page.codes.cancelGift({ operationId: newId(), code })
  await issue('G1', 500_00)
  await cancel('G1')
  expect(await issue('G1', 50_00)).toEqual({
    code: 'G1',
    balanceMinor: 50_00,
    issuedMinor: 50_00,
    currency: 'EUR',
  })
  await sell(page, [aProgramme], [{ method: 'gift', code: 'G1', amountMinor: 4_50 }])
  expect(await cancel('G1')).toMatchObject({ balanceMinor: 0, issuedMinor: 4_50, state: 'cancelled' })
  await refused(issue('G1', 50_00), 'CODE_TAKEN')
})

it('raises the format version only on the first sale of goods, at a cashier’s till, if there are no older tills', async () => {
  await using venue = await startGoodsVenue({ isRaised: false })
  expect((await venue.cashier.system.welcome()).goods?.isRaised).toBe(true)
  await sellFor(venue.cashier, 'cash')
  expect(await readFormatVersion(venue.keys)).toBe(1)
  await sell(venue.cashier, [aProgramme])
  expect(await readFormatVersion(venue.keys)).toBe(releaseFormatVersion)
})

it('raises the format version when goods are first parked, but not for tickets alone, if there are no older tills', async () => {
  await using venue = await startGoodsVenue({ isRaised: false })
  const putAside = async (slot: number, more = {}) => {
    const { basketId } = await holdSeats(venue.cashier, slot)
    await venue.cashier.baskets.putAside({ basketId, newBasketId: newId(), customerName: 'Ada', ...more })
  }
  await putAside(0)
  expect(await readFormatVersion(venue.keys)).toBe(1)
  await putAside(1, { goods: [aGift('G1', 5_00)] })
  expect(await readFormatVersion(venue.keys)).toBe(releaseFormatVersion)
})

it('keeps the goods of a parked basket, for whichever till recalls it', async () => {
  await using venue = await startGoodsVenue()
  const { basketId } = await holdSeats(venue.cashier, 0)
  const goods = [{ ...aProgramme, name: 'Programme' }, aGift('G1', 5_00)]
  const aside = await venue.cashier.baskets.putAside({
    basketId,
    newBasketId: newId(),
    customerName: 'Ada',
    goods,
  })
  const { cashier: other } = await venue.start()
  for await (const item of await other.baskets.aside({})) {
    expect(item.value.baskets).toMatchObject([{ goods: [{}, {}], totalMinor: 49_50 }])
    break
  }
  const recall = { terminalId: 'T01', basketId: aside.basketId, newBasketId: newId(), orderId: newId() }
  expect((await other.baskets.recall(recall)).goods).toEqual(goods)
  expect((await other.baskets.recall(recall)).goods).toEqual(goods)
  const again = await other.baskets.putAside({
    basketId: recall.newBasketId,
    newBasketId: newId(),
    customerName: 'Ada',
  })
  const last = { terminalId: 'T02', basketId: again.basketId, newBasketId: newId(), orderId: newId() }
  expect((await other.baskets.recall(last)).goods).toBeUndefined()
})

it('keeps the vouchers, buyer and language of a parked basket', async () => {
  await using venue = await startGoodsVenue()
  const { cashier } = venue
  const { basketId } = await holdSeats(cashier, 0)
  const { username } = await cashier.customers.create({ username: 'ada', name: 'Ada Byrne' })
  const entered = { vouchers: ['TEN'], buyer: username, language: 'de' as const }
  const aside = await cashier.baskets.putAside({
    basketId,
    newBasketId: newId(),
    customerName: 'Ada',
    entered,
  })
  const recall = { terminalId: 'T01', basketId: aside.basketId, newBasketId: newId(), orderId: newId() }
  expect(await cashier.baskets.recall(recall)).toMatchObject({
    ...entered,
    buyer: { username, name: 'Ada Byrne' },
  })
})

it('sells no goods alongside an older till until the format version is raised', async () => {
  await using venue = await startGoodsVenue({ isRaised: false })
  const { manager: page } = venue
  await enrolOlderTill(venue.keys)
  await expect.poll(async () => (await page.system.welcome()).goods?.isRaised).toBe(false)
  await refused(sell(page, [aGift('G1', 5_00)]), 'HOUSE_NOT_RAISED')
  await page.settings.raiseFormatVersion({})
  await expect.poll(async () => (await page.system.welcome()).goods?.isRaised).toBe(true)
  const orders = [await sellFor(page, 'cash'), await sell(page, [aGift('G1', 5_00)])]
  const stored = await Promise.all(orders.map(({ orderId }) => venue.keys.get(keyspace.order.key(orderId))))
  expect(stored.map(kv => versionOf(kv?.value ?? ''))).toEqual([6, 6])
})

it('leaves today’s cash alone when yesterday’s card sale is refunded today', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page } = venue
  const order = await sellFor(page, 'card')
  const yesterday = await closeWith(page, venue.shift, 100_00)
  venue.passDays(1)
  await drawersWhen(page, ({ today }) => today === venue.day())
  const shift = await openShift(page, 1, 100_00)
  const places = order.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  await page.orders.refund({ ...stepOn(order), places, amountMinor: 15_00, to: { method: 'card' } })
  await page.orders.paidBack(stepOn(order))

  const today = await closeWith(page, shift, 100_00)
  expect(today.report.sections).toMatchObject([
    { money: [{ method: 'card', way: 'out', amountMinor: -15_00 }], expectedMinor: 100_00 },
  ])
  expect(await page.drawers.closing({ shift: venue.shift })).toMatchObject(yesterday)
})
