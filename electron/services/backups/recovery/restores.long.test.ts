import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import { reportNames } from '#shared/reports/reports'
import { removePrefix } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { answerOf } from '../../../tools/testing/cli'
import { closeWith, openShift, sellFor, settlementAt } from '../../../tools/testing/drawer-venue'
import { admin } from '../../../tools/testing/printing-till'
import { booksOf, sellSeat, step } from '../../../tools/testing/restored-trade'
import {
  dayMs,
  missingAt,
  type RestoringTill,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'
import { soaking } from '../../../tools/testing/seed'
import { cash, inHundreds, newSale, seats } from '../../../tools/testing/terminal'
import { ticketcdData } from '../../../tools/testing/ticketcd-data'
import { smallVenue } from '../../../tools/testing/venue'

const nothing = { sales: [], conflicts: [] }

async function importAt({ endpoints, keys }: RestoringVenue, { dataDir }: RestoringTill, users: number) {
  const file = join(dataDir, 'old.json')
  await writeFile(file, JSON.stringify(ticketcdData({ users, events: 3 })))
  const where = ['--endpoints', endpoints.join(), '--namespace', keys.namespace, '--data-dir', dataDir]
  expect(await answerOf(['import', file, '--as', 'ticketcd', '--allow-rejected', ...where])).toMatchObject({
    status: 0,
  })
}

it('shows the same reports and daily reconciliation after restoring an hour-old backup', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  const { page } = till
  const shift = await openShift(page, 1, 100_00)
  const { orderId } = await sellSeat(till, 0)
  const backup = await venue.backUp()
  venue.moveClocks(dayMs / 24)
  await page.session.signIn({ username: admin.username, password: admin.password })
  await page.orders.void({ ...step(), orderId, reason: 'The wrong day' })
  await page.codes.issueGift({ ...step(), code: 'GIFT', amountMinor: 50_00, currency: 'EUR' })
  await sellSeat(till, 1, { payments: [{ method: 'gift', amountMinor: 40_00, code: 'GIFT' }] })
  await sellSeat(till, 2)
  await closeWith(page, shift, 140_00)
  await page.reports.settle({ ...(await settlementAt(page, 2)), paidBy: 'transfer' })
  const today = new Date(venue.clock.now()).toISOString().slice(0, 10)
  const filter = { from: today, until: today }
  async function figures() {
    const { revision } = await venue.keys.txn({ compare: [], success: [] })
    const read = async () => (await page.reports.read([{ names: [...reportNames], filter }]))[0]
    await expect.poll(async () => (await read())?.revision, untilRecovered).toBeGreaterThanOrEqual(revision)
    const { movedAtRevision: _new, ...day } = await page.drawers.days(filter)
    return [(await read())?.reports, day, await page.reports.settlements({})]
  }
  const before = await figures()

  await venue.restore(backup)
  await expect.poll(() => missingAt(till), untilRecovered).toMatchObject({ ...nothing, tills: [] })
  expect(await figures()).toEqual(before)
}, 180_000)

it('has every change exactly once after successive restores: a newer backup, an older one, and an undo', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  const older = await venue.backUp()
  const { orderId } = await sellSeat(till, 0)
  const newer = await venue.backUp()
  await till.page.orders.void({ ...step(), orderId, reason: 'The wrong day' })
  await sellSeat(till, 0)
  const backups = [newer, newer, older, await venue.backUp()]
  for (let n = 0; n < 5; n++) {
    const before = await booksOf(venue)
    await venue.restore(backups[n] ?? '')
    expect(await booksOf(venue)).toEqual(before)
    backups.push(await venue.backUp())
    expect((await sellSeat(till, n + 1)).number).toBe(`T01-00000${n + 3}`)
  }
  expect(await missingAt(till)).toMatchObject(nothing)
})

if (soaking)
  it('resumes an interrupted recovery at another till or after another restore', async () => {
    await using venue = await startRestoringVenue(400)
    const north = await venue.start('north')
    await (await venue.start('south')).stop()
    const backup = await venue.backUp()
    for (let n = 0; n < 300; n++) await sellFor(north.page, 'cash')
    const before = await booksOf(venue)
    await venue.replaceBy(backup)
    const orders = (revision?: number) => venue.keys.range('order:', 'order;', { revision, countOnly: true })
    while ((await orders()).count === 0);
    // A snapshot simulates the node's disk at the moment of a power cut.
    const cutShort = await venue.backUp()
    await venue.replaceBy(backup)
    await venue.recovered()
    expect(await booksOf(venue)).toEqual(before)

    await north.stop()
    await venue.replaceBy(cutShort)
    expect((await orders()).count).toBeLessThan(300)
    await venue.start('south')
    expect(await booksOf(venue)).toEqual(before)
  })

if (soaking)
  it('recovers the sales and Z report of a lost computer, including those from before the other till started', async () => {
    await using venue = await startRestoringVenue(2_100)
    const gone = await venue.start('gone')
    const basket = newSale()
    await gone.page.selling.hold({ ...basket, wanted: seats(0) })
    const backup = await venue.backUp()
    const shift = await openShift(gone.page, 1, 10_00)
    await gone.page.selling.commit({ ...basket, payments: cash(40_00) })
    const south = await venue.start('south')
    await closeWith(gone.page, shift, 50_00)
    await openShift(gone.page, 1, 10_00)
    const group = newSale()
    for (const wanted of inHundreds(2_000)) await gone.page.selling.hold({ ...group, wanted })
    await gone.page.selling.commit({ ...group, payments: cash(2_000 * smallVenue.floor.adultMinor) })
    await gone.stop()
    const before = await booksOf(venue)
    await venue.restore(backup)
    expect(await booksOf(venue)).toEqual(before)
    await expect.poll(() => missingAt(south)).toMatchObject({ ...nothing, tills: [{ terminalId: 'T01' }] })
  })

it('undoes another program’s changes to the keys, and recovers a command’s changes made while no till was running', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  await till.stop()
  const backup = await venue.backUp()
  await importAt(venue, till, 20)
  const imported = await booksOf(venue)
  await venue.replaceBy(backup)
  const again = await venue.start('north')
  expect(await booksOf(venue)).toMatchObject(imported)

  await sellSeat(again, 0)
  const claims = await venue.stored('claim:')
  await venue.keys.txn({ compare: [], success: [removePrefix('claim:')] })
  await venue.restore(backup)
  expect(await venue.stored('claim:')).toEqual(claims)
})

if (soaking)
  it('lists an unrecoverable import once, and completes it when it is rerun', async () => {
    await using venue = await startRestoringVenue()
    const away = await venue.start('away')
    await away.stop()
    const backup = await venue.backUp()
    await importAt(venue, away, 20)
    const people = Object.keys(await venue.stored('user:'))
    await venue.replaceBy(backup)
    const south = await venue.start('south')
    await importAt(venue, south, 5)
    const orders = await venue.stored('order:')

    await venue.start('away')
    await expect.poll(() => missingAt(south), untilRecovered).toMatchObject({ sales: [], tills: [] })
    const { conflicts } = await missingAt(south)
    expect(conflicts.filter(({ topic }) => topic === 'import')).toMatchObject([{ name: 'TCD1' }])
    expect(await venue.stored('order:')).toEqual(orders)
    await importAt(venue, south, 20)
    expect(Object.keys(await venue.stored('user:'))).toEqual(people)
  }, 180_000)

it('recovers the sales of a till that has lost its change journal', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  const backup = await venue.backUp()
  await till.page.customers.create({ username: newId(), name: 'Erin Quill' })
  const { orderId } = await sellSeat(till, 0)
  await till.stop()
  await rm(join(till.dataDir, 'changes'), { recursive: true })
  await venue.replaceBy(backup)
  const again = await venue.start('north')
  await expect.poll(() => venue.stored('order:'), untilRecovered).toHaveProperty([`order:${orderId}`])
  expect((await sellSeat(again, 1)).number).toBe('T01-000002')
})

it('recovers a customer merge, a postponement and a cancellation', async () => {
  await using venue = await startRestoringVenue()
  const till = await venue.start('north')
  const { page } = till
  const { eventId } = smallVenue
  const [username, into] = [newId(), newId()]
  await page.customers.create({ username, name: 'Erin Quil' })
  await page.customers.create({ username: into, name: 'Erin Quill' })
  await sellSeat(till, 0, { buyer: username })
  const backup = await venue.backUp()
  const expectAllBack = async () => {
    const before = await booksOf(venue)
    await venue.restore(backup)
    await expect.poll(() => missingAt(till), untilRecovered).toMatchObject({ ...nothing, tills: [] })
    expect(await booksOf(venue)).toMatchObject(before)
  }

  await page.customerRecords.merge({ username, into, isConfirmed: true })
  const [event = ''] = Object.values(await venue.stored(keyspace.event.key(eventId)))
  const seen = detailsOf(JSON.parse(event))
  const start = new Date(Date.parse(seen.start) + 7 * 86_400_000).toISOString()
  await page.events.edit({ eventId, seen, wanted: { ...seen, start } })
  await sellSeat(till, 1, { buyer: into })
  await expectAllBack()

  await page.events.cancel({ eventId })
  const stored = async () => Object.values(await venue.stored('event:')).map(text => JSON.parse(text))
  await expect.poll(stored, untilRecovered).toMatchObject([{ cancellation: { done: true } }])
  await expectAllBack()
  await expect(sellSeat(till, 2)).rejects.toMatchObject({ code: 'NOT_ON_SALE' })
})

it('recovers a parked basket, unless it has since been recalled', async () => {
  await using venue = await startRestoringVenue()
  const { page, stop } = await venue.start('north')
  const [waiting, recalled] = [newId(), newId()]
  for (const [slot, newBasketId] of [waiting, recalled].entries()) {
    const sale = newSale()
    await page.selling.hold({ ...sale, wanted: seats(slot) })
    await page.baskets.putAside({ basketId: sale.basketId, newBasketId, customerName: 'Byrne' })
  }
  const backup = await venue.backUp()
  const { basketId, orderId } = newSale()
  await page.baskets.recall({ terminalId: 'T01', basketId: recalled, newBasketId: basketId, orderId })
  await page.selling.release({ basketId })
  await stop()

  await venue.replaceBy(backup)
  await venue.start('north')
  const { kvs } = await venue.keys.range('basket:', 'basket;')
  expect(kvs.map(({ key }) => key)).toEqual([keyspace.basket.key('T01', waiting)])
})

if (soaking)
  it('ends a running till’s basket that is not in the backup, and releases a backed-up basket that has since ended', async () => {
    await using venue = await startRestoringVenue()
    const { page } = await venue.start('north')
    // The recovery waits for a till that is off. That takes longer than a call is willing to wait for the recovery.
    await (await venue.start('south')).stop()
    const without = await venue.backUp()
    await page.selling.hold({ ...newSale(), wanted: seats(1) })
    const withBasket = await venue.backUp()
    async function shown() {
      for await (const item of await page.selling.baskets({})) return item
      return undefined
    }
    expect(await shown()).toMatchObject({ value: { baskets: [{ lines: [{ slot: 1 }] }] } })

    await venue.restore(without)
    await expect.poll(shown).toMatchObject({ value: { baskets: [] } })
    await page.selling.hold({ ...newSale(), wanted: seats(1) })
    await venue.restore(withBasket)
    await expect.poll(async () => (await venue.keys.range('claim:', 'claim;')).count).toBe(0)
  })
