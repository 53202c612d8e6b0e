import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import { answerOf } from '../../../cli/testing'
import { removePrefix } from '../../../cluster/txn'
import { keyspace } from '../../../keyspace'
import { closeWith, openShift, sellFor } from '../../../testing/drawer-house'
import { smallHouse } from '../../../testing/house'
import { booksOf, sellSeat, step } from '../../../testing/restored-trade'
import { missingAt, startRestoringHouse, untilRecovered } from '../../../testing/restoring-house'
import { cash, inHundreds, newSale, seats } from '../../../testing/terminal'
import { ticketcdData } from '../../../testing/ticketcd-data'

const nothing = { sales: [], conflicts: [] }

it('has every change once after restores in a row: a newer backup, an older one, and the way back', async () => {
  await using house = await startRestoringHouse()
  const till = await house.start('north')
  const older = await house.backUp()
  const { orderId } = await sellSeat(till, 0)
  const newer = await house.backUp()
  await till.page.orders.void({ ...step(), orderId, reason: 'The wrong day' })
  await sellSeat(till, 0)
  const backups = [newer, newer, older, await house.backUp()]
  for (let n = 0; n < 5; n++) {
    const before = await booksOf(house)
    await house.restore(backups[n] ?? '')
    expect(await booksOf(house)).toEqual(before)
    backups.push(await house.backUp())
    expect((await sellSeat(till, n + 1)).number).toBe(`T01-00000${n + 3}`)
  }
  expect(await missingAt(till)).toMatchObject(nothing)
})

it('goes on where a recovery was cut short, at another till or after another restore', async () => {
  await using house = await startRestoringHouse(400)
  const north = await house.start('north')
  await (await house.start('south')).stop()
  const backup = await house.backUp()
  for (let n = 0; n < 300; n++) await sellFor(north.page, 'cash')
  const before = await booksOf(house)
  await house.replaceBy(backup)
  const orders = (revision?: number) => house.keys.range('order:', 'order;', { revision, countOnly: true })
  while ((await orders()).count === 0);
  // A snapshot is what the node's disk has when the power fails.
  const cutShort = await house.backUp()
  await house.replaceBy(backup)
  await house.recovered()
  expect(await booksOf(house)).toEqual(before)

  await north.stop()
  await house.replaceBy(cutShort)
  expect((await orders()).count).toBeLessThan(300)
  await house.start('south')
  expect(await booksOf(house)).toEqual(before)
})

it('brings back the sales and the Z report of a computer that is gone, also from before the other till started', async () => {
  await using house = await startRestoringHouse(2_100)
  const gone = await house.start('gone')
  const basket = newSale()
  await gone.page.selling.hold({ ...basket, wanted: seats(0) })
  const backup = await house.backUp()
  const shift = await openShift(gone.page, 1, 10_00)
  await gone.page.selling.commit({ ...basket, payments: cash(40_00) })
  const south = await house.start('south')
  await closeWith(gone.page, shift, 50_00)
  const group = newSale()
  for (const wanted of inHundreds(2_000)) await gone.page.selling.hold({ ...group, wanted })
  await gone.page.selling.commit({ ...group, payments: cash(2_000 * smallHouse.floor.adultMinor) })
  await gone.stop()
  const before = await booksOf(house)
  await house.restore(backup)
  expect(await booksOf(house)).toEqual(before)
  await expect.poll(() => missingAt(south)).toMatchObject({ ...nothing, tills: [{ terminalId: 'T01' }] })
})

it('undoes what another program did to the keys, and brings back what a command did while no till ran', async () => {
  await using house = await startRestoringHouse()
  const till = await house.start('north')
  await till.stop()
  const backup = await house.backUp()
  const file = join(till.dataDir, 'old.json')
  await writeFile(file, JSON.stringify(ticketcdData({ users: 20, events: 3 })))
  const where = [
    '--endpoints',
    house.endpoints.join(),
    '--namespace',
    house.keys.namespace,
    '--data-dir',
    till.dataDir,
  ]
  expect(await answerOf(['import', file, '--as', 'ticketcd', ...where])).toMatchObject({ status: 0 })
  const imported = await booksOf(house)
  await house.replaceBy(backup)
  const again = await house.start('north')
  expect(await booksOf(house)).toMatchObject(imported)

  await sellSeat(again, 0)
  const claims = await house.stored('claim:')
  await house.keys.txn({ compare: [], success: [removePrefix('claim:')] })
  await house.restore(backup)
  expect(await house.stored('claim:')).toEqual(claims)
})

it('recovers the sales of a journal that knows nothing else, as those of 0.10.0 do', async () => {
  await using house = await startRestoringHouse()
  const till = await house.start('north')
  const backup = await house.backUp()
  await till.page.customers.create({ username: newId(), name: 'Erin Quill' })
  const { orderId } = await sellSeat(till, 0)
  await till.stop()
  await rm(join(till.dataDir, 'changes'), { recursive: true })
  await house.replaceBy(backup)
  const again = await house.start('north')
  await expect.poll(() => house.stored('order:'), untilRecovered).toHaveProperty([`order:${orderId}`])
  expect((await sellSeat(again, 1)).number).toBe('T01-000002')
})

it('brings back a merge of customers, a postponement and a cancellation', async () => {
  await using house = await startRestoringHouse()
  const till = await house.start('north')
  const { page } = till
  const { eventId } = smallHouse
  const [username, into] = [newId(), newId()]
  await page.customers.create({ username, name: 'Erin Quil' })
  await page.customers.create({ username: into, name: 'Erin Quill' })
  await sellSeat(till, 0, { buyer: username })
  const backup = await house.backUp()
  const expectAllBack = async () => {
    const before = await booksOf(house)
    await house.restore(backup)
    await expect.poll(() => missingAt(till), untilRecovered).toMatchObject({ ...nothing, tills: [] })
    expect(await booksOf(house)).toMatchObject(before)
  }

  await page.customerRecords.merge({ username, into, isConfirmed: true })
  const [event = ''] = Object.values(await house.stored(keyspace.event.key(eventId)))
  const seen = detailsOf(JSON.parse(event))
  const start = new Date(Date.parse(seen.start) + 7 * 86_400_000).toISOString()
  await page.events.edit({ eventId, seen, wanted: { ...seen, start } })
  await sellSeat(till, 1, { buyer: into })
  await expectAllBack()

  await page.events.cancel({ eventId })
  const stored = async () => Object.values(await house.stored('event:')).map(text => JSON.parse(text))
  await expect.poll(stored, untilRecovered).toMatchObject([{ cancellation: { done: true } }])
  await expectAllBack()
  await expect(sellSeat(till, 2)).rejects.toMatchObject({ code: 'NOT_ON_SALE' })
})
