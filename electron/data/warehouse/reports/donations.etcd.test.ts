import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { checkFigures } from '../../../checks/report-check'
import { card, on, openBooks, placesOf } from '../../../tools/testing/books-venue'
import { closeWith, openShift, sellFor, startDrawerVenue } from '../../../tools/testing/drawer-venue'
import { startGoodsVenue } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { enrolOlderTill } from '../../../tools/testing/older-till'
import { cash } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'

const donation = (priceMinor: number) => [{ kind: 'donation' as const, priceMinor }]
const alone = (priceMinor: number) => ({
  orderId: newId(),
  currency: 'EUR',
  goods: donation(priceMinor),
  payments: cash(priceMinor),
})

it('posts donations to their own account, without tax or fee, and never as ticket sales', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const { selling: seen } = await page.settings.read()
  const fee = { name: 'Fee', perTicketMinor: 1_00, currency: 'EUR' }
  await page.settings.setSelling({ seen, wanted: { ...seen, fee, tax: { name: 'VAT', basisPoints: 2_500 } } })
  await expect.poll(async () => (await page.system.welcome()).charges?.fee).toBeDefined()

  const { order } = await page.selling.commit({
    ...(await venue.basket(3)),
    goods: donation(2_00),
    payments: card(50_00),
  })
  for (const username of ['klara', 'clara']) await page.customers.create({ username, name: username })
  await page.selling.sellGoods({ ...alone(99_999_00), buyer: 'klara' })
  await page.customerRecords.merge({ username: 'klara', into: 'clara' })
  await expect(page.selling.sellGoods(alone(0))).rejects.toMatchObject({ code: 'BAD_REQUEST' })
  const to = { method: 'donation' as const }
  await page.orders.refund({ ...on(order), places: placesOf(order), amountMinor: 15_00, to })
  await page.events.cancel({ eventId: smallVenue.eventId })
  await expect
    .poll(async () => (await page.orders.get({ orderId: order.orderId })).refunds.at(-1)?.status)
    .toBe('due')
  await page.orders.paidBack({ ...on(order), to })

  const [booked] = await venue.booked(0)
  expect(booked).toMatchObject({
    card: 50_00,
    cash: 99_999_00,
    donations: -(99_999_00 + 2_00 + 15_00 + 32_00),
  })
  await venue.books(async read => {
    expect((await read('overview', 0))[0]?.[5], 'orders with tickets').toBe(1)
    expect(await read('by-goods', 0)).toEqual([['donations', 2, 100_001_00, 0, 100_001_00]])
    expect((await read('donors', 0)).map(row => row.slice(-2))).toEqual([
      [15_00 + 32_00, 2_00 + 15_00 + 32_00],
      [0, 99_999_00],
    ])
    expect((await read('donors', 0)).at(-1)).toContain('clara')
    expect((await read('by-shift', 0)).map(row => row[3]).sort(), 'as in a Z report').toEqual([
      'card',
      'cash',
    ])
    const received = await read('received', 0)
    expect(received.reduce((sum, row) => sum + Number(row[4]), 0)).toBe(100_049_00)
    const [[, , , , net] = []] = await read('overview', 0)
    expect(net, 'only the fee of the first refund stays').toBe(1_00)
  })
  expect(await venue.owed(0)).toEqual([[0, 0, 0, 0]])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('counts the deposit of a cancelled reservation as a donation if the customer donates it', async () => {
  await using venue = await openBooks()
  const { page } = venue
  const until = `${venue.day(1)}T12:00:00.000Z`
  const { order } = await page.selling.reserve({ ...(await venue.basket(1)), until })
  await page.orders.deposit({ ...on(order), payments: cash(5_00) })
  await page.events.cancel({ eventId: smallVenue.eventId })
  await expect
    .poll(async () => (await page.orders.get({ orderId: order.orderId })).refunds.at(-1)?.status)
    .toBe('due')
  await page.orders.paidBack({ ...on(order), to: { method: 'donation' } })

  expect((await venue.booked(0))[0]).toMatchObject({ cash: 5_00, donations: -5_00 })
  expect(await venue.owed(0)).toEqual([[0, 0, 0, 0]])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
  expect((await auditKeyspace(venue.keys)).violations).toEqual([])
})

it('accepts no donations until all tills support them', async () => {
  await using venue = await startGoodsVenue({ isRaised: false })
  await enrolOlderTill(venue.keys)
  await expect.poll(async () => (await venue.cashier.system.welcome()).awaitedFormats).toContain('changes')
  await expect(venue.cashier.selling.sellGoods(alone(5_00))).rejects.toMatchObject({
    code: 'HOUSE_NOT_RAISED',
  })
})

it('counts a donated refund among a shift’s donations, but not as money moved', async () => {
  await using venue = await startDrawerVenue()
  const { manager } = await venue.start()
  const shift = await openShift(manager, 1, 0)
  const order = await sellFor(manager, 'cash')
  await manager.orders.refund({
    ...on(order),
    places: placesOf(order),
    amountMinor: order.totalMinor,
    to: { method: 'donation' },
  })
  const [figures] = (await closeWith(manager, shift, order.totalMinor)).report.sections
  expect(figures?.money).toMatchObject([{ method: 'cash', amountMinor: order.totalMinor }])
  expect(figures?.goods).toMatchObject([{ kind: 'donation', isLeft: true, amountMinor: order.totalMinor }])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})
