import { readdir, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import { checkFigures } from '../../../checks/report-check'
import { closeWith, openShift } from '../../../tools/testing/drawer-venue'
import { aGift, holdSeats, stepOn } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { admin } from '../../../tools/testing/printing-till'
import { reserveSeat, sellSeat, step } from '../../../tools/testing/restored-trade'
import {
  missingAt,
  type RestoringTill,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'
import { cash } from '../../../tools/testing/terminal'

const byGift = (code: string) => ({ payments: [{ method: 'gift' as const, amountMinor: 40_00, code }] })
const byVoucher = { vouchers: ['TEN'], payments: cash(30_00) }
const seat = (slot: number) => ({ eventId: 'recital', areaId: 'hall', slot })
const locked = { code: 'LOCKED_AFTER_RESTORE' }

const refund = ({ page }: RestoringTill, order: Order, slot: number) =>
  page.orders.refund({ ...stepOn(order), places: [seat(slot)], amountMinor: 40_00, reason: 'Ill' })

async function makeCodes({ page }: RestoringTill) {
  await page.codes.issueGift({ ...step(), code: 'GIFT', amountMinor: 40_00, currency: 'EUR' })
  const wanted = { name: 'Ten off', discount: { kind: 'amount', amountMinor: 10_00 }, maxUses: 1 } as const
  await page.codes.setVoucher({ ...step(), code: 'TEN', wanted })
}

/** Leaves the till with only its sales journal, as in release 0.10.0. */
async function stopAsOlder({ stop, dataDir }: RestoringTill) {
  await stop()
  for (const name of await readdir(dataDir, { recursive: true }))
    if (basename(name) === 'changes') await rm(join(dataDir, name), { recursive: true })
}

async function listAt({ page }: RestoringTill) {
  for await (const { review } of await page.backups.state()) if (review) return review.orders
  return []
}
const reasonsAt = (till: RestoringTill) =>
  expect.poll(async () => (await listAt(till)).map(({ obstacle }) => obstacle?.why), untilRecovered)
const nothingMissingAt = (till: RestoringTill) =>
  expect.poll(() => missingAt(till), untilRecovered).toMatchObject({ sales: [], locks: [], tills: [] })

it('recovers steps, gift cards and vouchers from a sales journal, and books their money once', async () => {
  await using venue = await startRestoringVenue()
  let till = await venue.start('north')
  const shift = await openShift(till.page, 1, 100_00)
  await makeCodes(till)
  const sellCard = async (code: string) =>
    (
      await till.page.selling.sellGoods({
        orderId: newId(),
        currency: 'EUR',
        goods: [aGift(code, 50_00)],
        payments: cash(50_00),
      })
    ).order
  const [reserved, refunded, card] = [
    await reserveSeat(venue, till, 0),
    await sellSeat(till, 1),
    await sellCard('OLD'),
  ]
  const backup = await venue.backUp()

  await till.page.orders.collect({ ...stepOn(reserved), payments: cash(40_00) })
  const { basketId } = await holdSeats(till.page, 9)
  await till.page.orders.exchange({ ...stepOn(reserved), from: [seat(0)], basketId, payments: [] })
  await refund(till, refunded, 1)
  await sellSeat(till, 1, byGift('GIFT'))
  await sellSeat(till, 2, byVoucher)
  await sellCard('NEW')
  await sellSeat(till, 3, byGift('NEW'))
  await till.page.orders.void({ ...stepOn(card), reason: 'The wrong sum' })
  const books = async () => ({
    keys: Object.entries(await venue.stored()).flatMap(([key, text]) =>
      /^(claim|gift|voucher):/.test(key) ? { key, ...JSON.parse(text) } : [],
    ),
    cashMinor: (await till.page.drawers.interim({ ...step(), shift })).report.sections[0]?.expectedMinor,
    orders: (await till.page.orders.find({ of: { by: 'recent', at: 'all' } })).rows
      .map(({ number, status }) => `${number} ${status}`)
      .sort(),
  })
  const before = await books()
  await stopAsOlder(till)
  await venue.replaceBy(backup)
  till = await venue.start('north')

  await nothingMissingAt(till)
  expect(Object.keys(await venue.stored('lost:'))).toHaveLength(8)
  expect(await books()).toEqual(before)
  await closeWith(till.page, shift, 220_00)
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
}, 180_000)

it('explains in advance why something cannot be recovered, and recovers it once possible, with its till off', async () => {
  await using venue = await startRestoringVenue()
  let [north, south] = [await venue.start('north'), await venue.start('south')]
  const shift = await openShift(south.page, 1, 100_00)
  await makeCodes(south)
  const erin = { username: newId(), name: 'Erin Quill' }
  await south.page.customers.create(erin)
  const refunded = await sellSeat(south, 1, { buyer: erin.username })
  const reserved = await reserveSeat(venue, south, 8)
  await north.stop()
  const backup = await venue.backUp()
  await refund(south, refunded, 1)
  const taken = await sellSeat(south, 2)
  await sellSeat(south, 3, byGift('GIFT'))
  await sellSeat(south, 4, byVoucher)
  await south.page.orders.collect({ ...stepOn(reserved), payments: cash(40_00) })
  await south.stop()

  await venue.replaceBy(backup)
  north = await venue.start('north')
  await refund(north, refunded, 1)
  const faster = await sellSeat(north, 2)
  await sellSeat(north, 5, byGift('GIFT'))
  await sellSeat(north, 6, byVoucher)
  await north.page.drawers.goOnAfter({ ...step(), numbers: {} })
  await closeWith(north.page, shift, 210_00)
  south = await venue.start('south')
  await reasonsAt(north).toEqual(['changed', 'taken', 'gift', 'voucher'])
  await south.stop()
  expect(await listAt(north)).toMatchObject([
    {
      customer: [erin.name],
      happened: [{ action: 'refund', byName: admin.name }],
      money: [{ amountMinor: -40_00 }],
    },
    { obstacle: { places: ['Row A, seat 3'], orders: [{ number: faster.number }] } },
    { money: [{ code: 'GIFT' }], codes: [{ kind: 'gift', id: 'GIFT' }], keptPlaces: 1 },
    { obstacle: { code: 'TEN' } },
  ])
  const { page } = north
  expect((await missingAt(north)).sales.at(-1)).toMatchObject({ action: 'refund', totalMinor: 40_00 })
  expect(await page.orders.get({ orderId: reserved.orderId })).toMatchObject({ status: 'sold' })
  expect(await page.orders.find({ of: { by: 'text', text: taken.number } })).toMatchObject({
    rows: [],
    missing: [{ orderId: taken.orderId }],
  })

  // The locks are reported before any payment is taken.
  const sale = await holdSeats(page, 7)
  await expect(page.codes.gift({ code: 'gift' })).rejects.toMatchObject(locked)
  await expect(page.selling.quote({ basketId: sale.basketId, vouchers: ['ten'] })).rejects.toMatchObject(
    locked,
  )
  await page.selling.commit({ ...sale, payments: cash(40_00) })

  await refund(north, faster, 2)
  await reasonsAt(north).toEqual(['changed', 'gift', 'voucher'])
  const late = { ...step(), terminalId: taken.terminalId, lostId: taken.orderId }
  await expect(page.backups.settleLost(late)).rejects.toMatchObject({ code: 'EDITED_MEANWHILE' })
  for (const { terminalId, lostId } of await listAt(north))
    await page.backups.settleLost({ ...step(), terminalId, lostId })
  await expect.poll(() => missingAt(north)).toMatchObject({ sales: [], locks: [] })
  await sellSeat(north, 3)
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
}, 180_000)

it('lists both orders of a swap that cannot be recovered', async () => {
  await using venue = await startRestoringVenue()
  let [north, south] = [await venue.start('north'), await venue.start('south')]
  const [one, other] = [await sellSeat(south, 0), await sellSeat(south, 1)]
  await north.stop()
  const backup = await venue.backUp()
  const taken = await sellSeat(south, 2)
  await south.page.orders.swap({
    ...stepOn(one),
    place: seat(0),
    with: { orderId: other.orderId, place: seat(1) },
  })
  await south.stop()
  await venue.replaceBy(backup)
  north = await venue.start('north')
  await sellSeat(north, 2)
  south = await venue.start('south')

  const listed = async () => (await listAt(north)).map(({ number }) => number).sort()
  await expect.poll(listed, untilRecovered).toEqual([one.number, other.number, taken.number])
  for (const { terminalId, lostId } of await listAt(north))
    await north.page.backups.settleLost({ ...step(), terminalId, lostId })
  await nothingMissingAt(south)
}, 180_000)

it('waits for the till that numbered an order, until that till is written off', async () => {
  await using venue = await startRestoringVenue()
  let [north, south] = [await venue.start('north'), await venue.start('south')]
  await nothingMissingAt(north)
  await sellSeat(south, 5)
  const backup = await venue.backUp()
  const reserved = await reserveSeat(venue, south, 0)
  await north.page.orders.collect({ ...stepOn(reserved), payments: cash(40_00) })
  for (const till of [north, south]) await stopAsOlder(till)
  await venue.replaceBy(backup)
  north = await venue.start('north')
  await reasonsAt(north).toEqual(['till'])
  await north.page.backups.giveUpTill({ ...step(), terminalId: reserved.terminalId })
  await nothingMissingAt(north)
  expect(await north.page.orders.get({ orderId: reserved.orderId })).toMatchObject({ status: 'sold' })
  south = await venue.start('south')
  expect((await sellSeat(south, 1)).number).toBe('T02-000003')
}, 180_000)

it('recovers the payment of a reservation that has expired only because that payment was missing', async () => {
  await using venue = await startRestoringVenue()
  let [north, south] = [await venue.start('north'), await venue.start('south')]
  await north.stop()
  const reserved = await reserveSeat(venue, south, 0)
  const backup = await venue.backUp()
  await south.page.orders.collect({ ...stepOn(reserved), payments: cash(40_00) })
  await south.stop()
  await venue.replaceBy(backup)
  const { now } = venue.clock
  venue.clock.now = () => now() + 2 * 3_600_000
  north = await venue.start('north')
  // The backup contains the other till's heartbeat, which holds back the venue's clock until its lease expires.
  const faster = await vi.waitFor(() => sellSeat(north, 0), { ...untilRecovered, interval: 500 })
  south = await venue.start('south')
  await reasonsAt(north).toEqual(['taken'])
  await refund(north, faster, 0)
  await nothingMissingAt(south)
  expect(await north.page.orders.get({ orderId: reserved.orderId })).toMatchObject({ status: 'sold' })
}, 180_000)
