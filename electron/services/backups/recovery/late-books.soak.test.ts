import { expect, it } from 'vitest'
import { scannedPaper } from '#shared/moves/moved-tickets'
import { lastDayOf, monthOf } from '#shared/reports/months'
import { checkFigures } from '../../../checks/report-check'
import { storedAt } from '../../../checks/report-check/stored'
import { keyspace } from '../../../data/keyspace'
import { readNow } from '../../../data/warehouse/read-now'
import { closeWith, openShift, sellFor } from '../../../tools/testing/drawer-venue'
import { stepOn } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { admin } from '../../../tools/testing/printing-till'
import { reserveSeat, sellSeat, step } from '../../../tools/testing/restored-trade'
import {
  dayMs,
  missingAt,
  type RestoringTill,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'
import { cash } from '../../../tools/testing/terminal'
import { readRestoreEpoch } from './restore-epoch'

const byCard = { payments: [{ method: 'card' as const, amountMinor: 40_00 }] }
const missing = (till: RestoringTill) => expect.poll(() => missingAt(till), untilRecovered)

async function restoreOnNewTill(venue: RestoringVenue, away: RestoringTill, backup: string) {
  await away.stop()
  await venue.replaceBy(backup)
  return venue.start('new')
}

it('books a gift card recovered without its record, but not a conflicting cancellation, even after a second restore', async () => {
  await using venue = await startRestoringVenue()
  const away = await venue.start('away')
  await away.page.codes.issueGift({ ...step(), code: 'SPENT', amountMinor: 40_00, currency: 'EUR' })
  const backup = await venue.backUp()
  await away.page.codes.cancelGift({ ...step(), code: 'SPENT' })
  await sellSeat(away, 0)
  await away.page.codes.issueGift({ ...step(), code: 'LATE', amountMinor: 25_00, currency: 'EUR' })
  const till = await restoreOnNewTill(venue, away, backup)
  await sellSeat(till, 0, { payments: [{ method: 'gift', amountMinor: 40_00, code: 'SPENT' }] })
  await venue.start('away')

  async function expectBooked() {
    await missing(till).toMatchObject({ conflicts: [{ name: 'SPENT' }], tills: [] })
    const { issuedGifts } = await storedAt(venue.keys, (await readRestoreEpoch(venue.keys)).revision)
    expect(issuedGifts.map(({ amountMinor }) => amountMinor)).toEqual([40_00, 25_00])
    expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
  }
  await expectBooked()
  await venue.restore(backup)
  await expectBooked()
}, 180_000)

it('keeps a recovered sale’s till, seller and receipt, and reports a sale that was written off', async () => {
  await using venue = await startRestoringVenue()
  const away = await venue.start('away')
  const shift = await openShift(away.page, 1, 100_00)
  await sellSeat(away, 0, byCard)
  const backup = await venue.backUp()
  const { terminalId, orderId, number } = await sellSeat(away, 1)
  await sellSeat(away, 2, byCard)
  await away.page.drawers.move({
    ...step(),
    shift,
    kind: 'drop',
    amountMinor: 5_00,
    currency: 'EUR',
    reason: '',
  })
  const till = await restoreOnNewTill(venue, away, backup)
  const { page } = till
  await sellSeat(till, 1)
  const faster = await sellSeat(till, 2)
  const back = await venue.start('away')
  await missing(till).toMatchObject({ sales: [{}, {}], conflicts: [], tills: [] })
  await back.stop()
  await page.orders.void({ ...stepOn(faster), reason: 'Sold twice' })
  await page.backups.settleLost({ ...step(), terminalId, lostId: orderId })
  await missing(till).toMatchObject({ sales: [] })

  expect
    .soft((await missingAt(till)).givenUp)
    .toMatchObject([{ number, settled: { left: { money: [{ method: 'cash', amountMinor: 40_00 }] } } }])
  expect
    .soft(await page.orders.find({ of: { by: 'text', text: number } }))
    .toMatchObject({ missing: [{ orderId }] })
  expect.soft(await page.drawers.activity({ shift })).toMatchObject({ sales: 2 })
  const counted = { cash: { EUR: 135_00 }, cardMachines: [{ terminalId, amountMinor: 80_00 }] }
  expect(await page.drawers.count({ ...step(), shift, counted })).toMatchObject({
    causes: { EUR: [{ is: 'given-up', orderNumber: number, amountMinor: 40_00 }] },
    shift: { counts: [{ cardsExpected: { [terminalId]: 80_00 } }] },
    report: {
      sections: [{ sellers: [{ username: admin.username, count: 2 }] }],
      tills: [{ terminalId, receipts: [1, 3], recovered: { EUR: 40_00 } }],
    },
  })
  await closeWith(page, shift, 95_00)
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
}, 180_000)

it('keeps both a note and a payment, whichever was lost, and books the late payment after the closed month', async () => {
  await using venue = await startRestoringVenue()
  const away = await venue.start('away')
  const orders = [await reserveSeat(venue, away, 0), await reserveSeat(venue, away, 1)] as const
  const backup = await venue.backUp()
  const note = 'Comes late'
  await away.page.orders.collect({ ...stepOn(orders[0]), payments: cash(40_00) })
  await away.page.orders.setNote({ ...stepOn(orders[1]), seen: '', note })
  let till = await restoreOnNewTill(venue, away, backup)
  await till.page.orders.setNote({ ...stepOn(orders[0]), seen: '', note })
  await till.page.orders.collect({ ...stepOn(orders[1]), payments: cash(40_00) })
  const day = new Date(venue.clock.now()).toISOString().slice(0, 10)
  venue.moveClocks(32 * dayMs)
  await till.stop()
  till = await venue.start('new')
  await till.page.reports.closeMonth({ month: monthOf(day) })
  await venue.start('away')
  await missing(till).toMatchObject({ sales: [], tills: [] })
  for (const { orderId } of orders)
    expect(await till.page.orders.get({ orderId })).toMatchObject({ status: 'sold', note, payments: [{}] })
  const filter = { from: day, until: lastDayOf(day, 2) }
  const { reports } = await readNow(venue.keys, { names: ['journal'], filter }, quietLog)
  expect(reports[0]?.rows.filter(([, account]) => account === 'cash')).toEqual([
    [day, 'cash', null, 40_00, 'sale', null, 0, null],
    [`${monthOf(lastDayOf(day, 1))}-01`, 'cash', null, 40_00, 'sale', null, 0, day],
  ])
}, 180_000)

it('moves a late standing ticket to another place as soon as one is available, and keeps the printed ticket valid', async () => {
  await using venue = await startRestoringVenue(2)
  const away = await venue.start('away')
  const backup = await venue.backUp()
  const late = await sellFor(away.page, 'cash')
  const till = await restoreOnNewTill(venue, away, backup)
  const since = [await sellFor(till.page, 'cash'), await sellFor(till.page, 'cash')]
  await venue.start('away')
  await missing(till).toMatchObject({ sales: [{ orderId: late.orderId }], tills: [] })
  const [place] = late.lines
  const other = since.find(({ lines }) => lines[0]?.slot !== place?.slot)
  if (!place || !other) throw new Error('the area has two places')
  await till.page.orders.void({ ...stepOn(other), reason: 'Ill' })
  await missing(till).toMatchObject({ sales: [] })
  const [stored = ''] = Object.values(await venue.stored(keyspace.order.key(late.orderId)))
  expect(scannedPaper(JSON.parse(stored), { place, issue: 1 })).toMatchObject({
    is: 'valid',
    line: { slot: other.lines[0]?.slot },
  })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
}, 180_000)
