import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { drawerPaper } from '#shared/drawers/paper/index'
import { productionOf } from '#shared/events/production-of'
import { catalogues } from '#shared/languages/all'
import { type AddedTax, addedTaxesIn, taxSharesIn } from '#shared/orders/extras'
import type { Order } from '#shared/orders/order'
import { feesBorneMinor, keptLines, refundableMinor } from '#shared/orders/order-rules'
import { taxesIn } from '#shared/orders/taxes'
import type { SellingSettings } from '#shared/settings/contract'
import { checkFigures } from '../../../checks/report-check'
import { allUnder } from '../../../cluster/etcd/all-under'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { makeKey, programAt, serveApi } from '../../../tools/testing/api-venue'
import { card, on, openBooks, placesOf, step } from '../../../tools/testing/books-venue'
import { closeWith, openShift, settlementAt, startDrawerVenue } from '../../../tools/testing/drawer-venue'
import { aGift, aProgramme, programme } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { enrolOlderTill } from '../../../tools/testing/older-till'
import { datesOf, openDates, openPackage } from '../../../tools/testing/season-venue'
import { cash } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'

const { eventId, floor } = smallVenue
const everything: AddedTax['on'] = ['tickets', 'fees', 'fees2', 'merchandise']
const tax = (rate: number, more: Partial<AddedTax> = {}): AddedTax => ({
  account: 'tax',
  name: 'Sales tax',
  rate,
  on: everything,
  ...more,
})
const fee = (perTicketMinor: number, name = 'Facility fee') => ({ name, perTicketMinor, currency: 'EUR' })
const bookingFee = { ...fee(3_00, 'Booking fee'), channels: ['phone' as const, 'online' as const] }

describe('a venue with added taxes or two fees', () => {
  let venue: Awaited<ReturnType<typeof openBooks>>
  beforeEach(async () => {
    venue = await openBooks()
  })
  afterEach(async () => {
    await using _audited = venue
    expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
  })

  async function charge(wanted: Partial<SellingSettings>) {
    const { page } = venue
    const [{ selling: seen }, before] = [await page.settings.read(), await page.system.welcome()]
    await page.settings.setSelling({ seen, wanted: { ...seen, ...wanted } })
    await expect.poll(async () => (await page.system.welcome()).charges).not.toEqual(before.charges)
  }

  async function basketOf(count: number, priceMinor: number, id = eventId) {
    const sale = await venue.basket(count, id)
    const [basket] = (await allUnder(venue.keys, 'basket:')).filter(({ key }) => key.endsWith(sale.basketId))
    const lines = basket ? keyspace.basket.read(basket).lines : []
    const places = placesOf({ lines } as Order, count)
    await venue.page.selling.reprice({
      ...step(),
      basketId: sale.basketId,
      places,
      priceMinor,
      reason: 'Example',
    })
    return sale
  }

  /** The sale is refused unless it costs exactly `totalMinor`. */
  const sell = async (count: number, priceMinor: number, totalMinor: number, more = {}) =>
    (
      await venue.page.selling.commit({
        ...(await basketOf(count, priceMinor)),
        payments: card(totalMinor),
        ...more,
      })
    ).order

  /** Refunds the first ticket that is left, by default in full. @returns that refund */
  async function refundOne({ orderId }: Order, more = {}) {
    const order = await venue.page.orders.get({ orderId })
    const lines = keptLines(order).slice(0, 1)
    await venue.page.orders.refund({
      ...on(order),
      places: placesOf({ lines } as Order),
      amountMinor: refundableMinor(order, lines),
      ...more,
    })
    return (await venue.page.orders.get({ orderId })).refunds.at(-1)
  }

  async function exchange(order: Order, n: number, priceMinor: number, dueMinor: number) {
    const { basketId } = await basketOf(1, priceMinor)
    const from = placesOf({ lines: order.lines.slice(n) } as Order)
    await venue.page.orders.exchange({
      ...on(order),
      from,
      basketId,
      payments: dueMinor > 0 ? card(dueMinor) : [],
    })
    return venue.page.orders.get({ orderId: order.orderId })
  }

  const amounts = (rows: readonly { amountMinor: number }[]) => rows.map(({ amountMinor }) => amountMinor)
  const addedTaxReport = () => venue.books(read => read('added-tax', 0))

  it('rounds the tax once, shares it among tickets and fees, and keeps the tax on a kept fee', async () => {
    await charge({ addedTaxes: [tax(72_500)], fee: fee(2_00) })
    const order = await sell(2, 25_00, 57_92)
    expect(order.lines.map(line => amounts(taxSharesIn(line)))).toEqual([
      [1_81, 15],
      [1_81, 15],
    ])
    expect(await refundOne(order)).toMatchObject({ amountMinor: 26_81 })
    await venue.page.events.cancel({ eventId })
    await expect
      .poll(async () => amounts((await venue.page.orders.get({ orderId: order.orderId })).refunds))
      .toEqual([26_81, 28_96])
    expect(await addedTaxReport()).toEqual([['Sales tax', '7.25%', 2_00, 0, 15]])
    expect(await venue.booked(0)).toMatchObject([
      { card: 57_92, fees: -2_00, tax: -15, dueBack: -26_81 - 28_96 },
    ])
  })

  it('returns each ticket’s own share, so that the refunds add up to the total', async () => {
    await charge({ addedTaxes: [tax(88_750)] })
    const order = await sell(3, 10_00, 32_66)
    const refunds = [await refundOne(order), await refundOne(order), await refundOne(order)]
    expect(refunds.map(refund => refund?.amountMinor)).toEqual([10_89, 10_89, 10_88])
    expect(await addedTaxReport()).toEqual([['Sales tax', '8.875%', 0, 0, 0]])
  })

  it('carries a share over at an unchanged price, and taxes a dearer ticket afresh', async () => {
    await charge({ addedTaxes: [tax(88_750)] })
    const same = await exchange(await sell(3, 10_00, 32_66), 2, 10_00, 0)
    expect(same).toMatchObject({ totalMinor: 32_66, refunds: [] })
    expect(await exchange(same, 2, 15_00, 5_45)).toMatchObject({ totalMinor: 32_66 + 5_45 })
  })

  it('calculates two taxes on the price alone, and rounds cash afterwards', async () => {
    const qst = tax(99_750, { account: 'tax2', name: 'QST' })
    await charge({ addedTaxes: [tax(50_000, { name: 'GST' }), qst], roundsEuro: true })
    const order = await sell(2, 50_00, 0, { payments: cash(114_98, 115_00) })
    expect(amounts(addedTaxesIn(order))).toEqual([5_00, 9_98])
    expect(order.payments).toMatchObject([{ amountMinor: 114_98, roundingMinor: 2 }])
    expect(await refundOne(order)).toMatchObject({ amountMinor: 57_49, roundingMinor: 1 })
    expect(await venue.booked(0)).toMatchObject([{ tax: -2_50, tax2: -4_99, cash: 57_50 }])
  })

  it('applies each tax only to what it covers, and waives both for an exempt customer', async () => {
    const city = tax(30_000, { account: 'tax2', name: 'City tax', on: ['tickets'] })
    await charge({ addedTaxes: [tax(68_750, { name: 'State tax' }), city], fee: fee(1_50) })
    expect(amounts(addedTaxesIn(await sell(2, 20_00, 47_16)))).toEqual([2_96, 1_20])
    await venue.page.customers.create({ username: 'school', name: 'Lakeside School' })
    await venue.page.customerRecords.change({ username: 'school', wanted: { taxExemption: 'ES-20417' } })
    const exempt = await sell(2, 20_00, 43_00, { buyer: 'school' })
    expect(await exchange(exempt, 0, 30_00, 10_00)).toMatchObject({
      taxExemption: 'ES-20417',
      totalMinor: 53_00,
    })
    expect(await addedTaxReport()).toEqual([
      ['State tax', '6.875%', 43_00, 53_00, 2_96],
      ['City tax', '3%', 40_00, 50_00, 1_20],
    ])
  })

  it('refunds the tax that was paid after the rate has changed, and taxes an exchange at the new rate', async () => {
    await charge({ addedTaxes: [tax(72_500)] })
    const [refunded, exchanged] = [await sell(1, 40_00, 42_90), await sell(1, 40_00, 42_90)]
    await charge({ addedTaxes: [tax(80_000)] })
    expect(await refundOne(refunded)).toMatchObject({ amountMinor: 42_90 })
    expect(await exchange(exchanged, 0, 50_00, 11_10)).toMatchObject({ totalMinor: 54_00 })
  })

  it('taxes the discounted price and merchandise, but neither a gift card nor a donation', async () => {
    await charge({ addedTaxes: [tax(88_750)] })
    const { page } = venue
    const wanted = { name: 'Five off', discount: { kind: 'amount' as const, amountMinor: 5_00 } }
    await page.codes.setVoucher({ ...step(), code: 'FIVE', wanted })
    const goods = [aGift('GIFT-1', 50_00), { kind: 'donation', priceMinor: 20_00 }]
    expect(amounts(addedTaxesIn(await sell(1, 30_00, 97_22, { vouchers: ['FIVE'], goods })))).toEqual([2_22])

    await page.codes.setArticle({ ...step(), article: { ...programme, tax: undefined } })
    await expect.poll(async () => (await page.system.welcome()).goods?.articles).toHaveLength(1)
    const alone = { orderId: newId(), currency: 'EUR', goods: [aProgramme], payments: cash(4_90) }
    const { order } = await page.selling.sellGoods(alone)
    expect((await page.selling.sellGoods(alone)).order.number, 'a retry').toBe(order.number)
    await page.orders.refund({ ...on(order), places: [], goods: [0], amountMinor: 0 })
    expect(amounts((await page.orders.get({ orderId: order.orderId })).refunds)).toEqual([4_90])
  })

  it('taxes each date of a season ticket on its share, and returns tax in proportion to a reduced refund', async () => {
    const { page, keys } = venue
    const dates = datesOf('winter')
    await openDates(keys, dates)
    const last = keyspace.event.key('winter-3')
    const [stored] = (await allUnder(keys, last)).map(kv => keyspace.event.read(kv))
    if (stored)
      await keys.txn({
        compare: [],
        success: [put(last, keyspace.event.encode({ ...stored, productionId: 'gala' }))],
      })
    await charge({ addedTaxes: [tax(130_000)] })
    const none = { tax: null, fee: null }
    await page.settings.setCharges({
      productionId: 'gala',
      seen: none,
      wanted: { ...none, addedTaxes: [] },
    })
    const prices = [{ zone: 'Stalls', priceType: 'adult', priceName: 'Adult', priceMinor: 100_00 }]
    const season = await openPackage(page, 'winter', dates, { prices })
    const order = await season.sell(season.requestOf())
    expect(order.totalMinor).toBe(108_67)
    expect(order.lines.map(line => amounts(taxSharesIn(line)))).toEqual([[4_34], [4_33], []])
    const second = order.lines.slice(1, 2)
    expect(refundableMinor(order, second)).toBe(37_66)
    await page.orders.refund({
      ...on(order),
      places: placesOf({ lines: second } as Order),
      amountMinor: 32_01,
    })
    expect(await addedTaxReport()).toEqual([['Sales tax', '13%', 66_67 - 28_33, 0, 8_67 - 3_68]])
  })

  it('charges each fee on its channels, with its own refund rule, tax and account', async () => {
    const vat = (basisPoints: number) => ({ name: 'VAT', basisPoints })
    await charge({
      tax: vat(500),
      fee: { ...fee(1_05, 'Levy'), isRefunded: true },
      secondFee: { ...bookingFee, tax: vat(2_000) },
    })
    expect((await sell(1, 21_00, 22_05)).fees).toMatchObject([{ name: 'Levy' }])
    const byPhone = await sell(2, 21_00, 50_10, { isByPhone: true })
    expect(taxesIn(byPhone)).toMatchObject([
      { basisPoints: 500, amountMinor: 2_10 },
      { basisPoints: 2_000, amountMinor: 1_00 },
    ])
    expect(feesBorneMinor(byPhone, byPhone.lines)).toBe(6_00)
    expect(await refundOne(byPhone)).toMatchObject({ amountMinor: 22_05 })
    await charge({ secondFee: null })
    expect(await exchange(byPhone, 1, 21_00, 0), 'the order keeps its fees').toMatchObject({
      totalMinor: 50_10,
    })
    expect(await venue.booked(0)).toMatchObject([
      { 'fees 500': -2_10, 'fees2 2000': -6_00, 'ticketsOwed 500': -42_00 },
    ])
  })

  it('keeps an order’s fees in an exchange, even if its production has its own tax rate', async () => {
    const { page } = venue
    const levy = fee(2_00, 'Levy')
    await charge({ secondFee: levy })
    const none = { tax: null, fee: null }
    const event = (await allUnder(venue.keys, keyspace.event.key(eventId))).map(keyspace.event.read)[0]
    await page.settings.setCharges({
      productionId: event ? productionOf(event) : '',
      seen: none,
      wanted: { ...none, tax: { name: 'VAT', basisPoints: 500 } },
    })
    await expect.poll(async () => (await page.system.welcome()).charges?.productions).toBeDefined()
    const order = await sell(1, 20_00, 22_00)
    expect(order.lines[0]?.charges).toBeDefined()

    await charge({ fee: fee(1_00), secondFee: { ...levy, perTicketMinor: 3_00, isRefunded: true } })
    expect(await exchange(order, 0, 20_00, 0)).toMatchObject({ totalMinor: 22_00 })
    expect(await refundOne(order)).toMatchObject({ amountMinor: 20_00 })
  })

  it('tells a web shop the fees and the added tax, and takes the hold’s total', async () => {
    await charge({ addedTaxes: [tax(100_000)], fee: fee(2_00), secondFee: bookingFee })
    const shop = programAt(await serveApi(venue.page), await makeKey(venue.page, 'sell'))
    await expect.poll(async () => (await shop(`GET /events/${eventId}`)).body.feeMinor).toBe(5_00)
    const tickets = [{ eventId, ticketType: floor.ticketType, priceType: 'adult', count: 2 }]
    const sums = { totalMinor: 44_00, addedTaxMinor: 4_00 }
    const { body: hold } = await shop('POST /holds', { tickets })
    expect(hold).toMatchObject(sums)
    const { body: order } = await shop('POST /orders', { holdId: hold.holdId, payments: card(44_00) })
    expect(order).toMatchObject({ ...sums, status: 'sold', dueMinor: 0 })
  })

  it('gives added tax its own lines in the Z report and the settlement', async () => {
    await charge({ addedTaxes: [tax(72_500)], fee: fee(2_00) })
    const shift = await openShift(venue.page, 1, 0)
    await sell(2, 25_00, 0, { payments: cash(57_92) })
    const closing = await closeWith(venue.page, shift, 57_92)
    const printed = JSON.stringify(
      drawerPaper({ is: 'z', closing }, { ...catalogues.en, timeZone: 'UTC', people: {}, named: String })
        .sections,
    )
    expect(printed).toMatch(
      /€50\.00.*Fees.*€4\.00.*€54\.00.*Sales tax 7\.25%.*€3\.92.*€57\.92.*Taxable sales.{0,20}€54\.00/,
    )
    const { seen } = await settlementAt(venue.page, 2)
    expect(seen.lines).toMatchObject([{ gross: 57_92, fees: 4_00, addedTax: 3_92, tax: 0, net: 50_00 }])
  })

  it('never lets included and added tax meet', async () => {
    const { page } = venue
    const vat = { name: 'VAT', basisPoints: 2_000 }
    const mixed = (...names: string[]) => ({ code: 'TAXES_MIXED', data: { names } })
    await charge({ tax: vat })
    const earlier = await sell(1, 12_00, 12_00)
    await expect(charge({ addedTaxes: [tax(80_000)] })).rejects.toMatchObject(mixed())
    await page.codes.setArticle({ ...step(), article: programme })
    await expect.poll(async () => (await page.system.welcome()).goods?.articles).toHaveLength(1)
    await expect(charge({ tax: null, addedTaxes: [tax(80_000)] })).rejects.toMatchObject(mixed('Programme'))
    await page.codes.removeArticle({ ...step(), articleId: programme.articleId })
    await expect.poll(async () => (await page.system.welcome()).goods?.articles).toEqual([])

    await charge({ tax: null, addedTaxes: [tax(80_000)] })
    await expect(page.codes.setArticle({ ...step(), article: programme })).rejects.toMatchObject(
      mixed('Programme'),
    )
    const own = { productionId: eventId, seen: { tax: null, fee: null }, wanted: { tax: vat, fee: null } }
    await expect(page.settings.setCharges(own)).rejects.toMatchObject(mixed(eventId))
    await expect(exchange(earlier, 0, 12_00, 96)).rejects.toMatchObject(mixed())
    expect(await refundOne(earlier)).toMatchObject({ amountMinor: 12_00 })
    for (const rate of [8_875_000, -10_000])
      await expect(charge({ addedTaxes: [tax(rate)] })).rejects.toMatchObject({ code: 'BAD_REQUEST' })
  })
})

it('waits for the older tills before it adds tax or charges a second fee', async () => {
  await using venue = await startDrawerVenue({ isRaised: false })
  const { manager } = await venue.start()
  await enrolOlderTill(venue.keys)
  await expect.poll(async () => (await manager.system.welcome()).awaitedFormats).toContain('entries')
  const { selling: seen } = await manager.settings.read()
  for (const change of [{ addedTaxes: [tax(80_000)] }, { secondFee: fee(1_00) }, { fee: bookingFee }])
    await expect(manager.settings.setSelling({ seen, wanted: { ...seen, ...change } })).rejects.toMatchObject(
      { code: 'HOUSE_NOT_RAISED' },
    )
  await manager.settings.setSelling({ seen, wanted: { ...seen, fee: fee(1_00) } })
  expect((await venue.keys.get('config:selling'))?.value).toMatch(/^\{"v":1,/)
})
