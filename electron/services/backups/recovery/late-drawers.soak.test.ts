import { expect, it } from 'vitest'
import type { Closing } from '#shared/drawers/report'
import { differenceMinor } from '#shared/drawers/report'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import { sinceClosing, takenIn } from '#shared/drawers/since-closing'
import { auditKeyspace } from '../../../checks/audit/audit-keyspace'
import { checkFigures } from '../../../checks/report-check'
import { readNow } from '../../../data/warehouse/read-now'
import { reportLines } from '../../../hosts/cli/audit/report'
import { closeWith, drawersWhen, openShift, sellFor } from '../../../tools/testing/drawer-venue'
import { firstOf } from '../../../tools/testing/foyer'
import { stepOn } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { booksOf, sellSeat, step } from '../../../tools/testing/restored-trade'
import {
  missingAt,
  type RestoringTill,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../../tools/testing/restoring-venue'

const nothingMissing = { sales: [], conflicts: [], tills: [] }
const missing = (till: RestoringTill) => expect.poll(() => missingAt(till), untilRecovered)

/** The current reasons of the open conflicts, oldest first. */
const reasons = ({ page }: RestoringTill) =>
  expect.poll(async () => {
    const { conflicts, review } = await firstOf(page.backups.state())
    const open = conflicts.filter(({ settled }) => !settled).reverse()
    return open.map(({ changeId, reason }) => review?.reasons?.[changeId] ?? reason)
  }, untilRecovered)

const drop = ({ page }: RestoringTill, shift: ShiftMark, amountMinor: number) =>
  page.drawers.move({ ...step(), shift, kind: 'drop', amountMinor, currency: 'EUR', reason: '' })

async function backUp(venue: RestoringVenue) {
  const hasCompared = async () =>
    Object.values(await venue.stored('terminal:'))
      .join()
      .includes('comparedWith')
  await expect.poll(hasCompared, untilRecovered).toBe(true)
  return venue.backUp()
}

/** Restores the backup without the foyer's till. The office then enters the numbers on the Z report, if there is one. */
async function failOver(venue: RestoringVenue, foyer: RestoringTill, backup: string, printed?: Closing) {
  await foyer.stop()
  await venue.replaceBy(backup)
  const office = await venue.start('office')
  await drawersWhen(office.page, state => state.asksPaperOf)
  await office.page.drawers.goOnAfter({ ...step(), numbers: { ...printed?.lastNumbers?.house } })
  return office
}

/** Each Z report's difference, and the amount by which it disagrees with the orders, as in the daily reconciliation. */
async function reconciled(venue: RestoringVenue, { page }: RestoringTill, { day }: ShiftMark) {
  const filter = { from: day, until: day }
  const { closings, ...books } = await page.drawers.days(filter)
  const { reports } = await readNow(venue.keys, { names: ['by-shift'], filter }, quietLog)
  const taken = takenIn(reports[0]?.rows ?? [])
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
  return Object.fromEntries(
    closings.map(closing => {
      const { leftMinor, disagreesMinor } = sinceClosing(closing, { ...books, taken, currency: 'EUR' })
      return [closing.z, [leftMinor, disagreesMinor]]
    }),
  )
}

/** @param netMinor the cash that has really gone into the safe, less what has been taken out */
async function expectInSafe({ page }: RestoringTill, netMinor: number) {
  const { drawers } = await drawersWhen(page, () => true)
  const { number = 0, drawer = 0, day = '' } = drawers[0]?.shift ?? {}
  const { report } = await page.drawers.interim({ ...step(), shift: { number, drawer, day } })
  expect(report.sections[0]?.expectedMinor).toBe(netMinor)
}

const balanced = [0, 0]

it('recovers a Z report exactly as printed, and the shift opened after it, also after a second restore', async () => {
  await using venue = await startRestoringVenue()
  const foyer = await venue.start('foyer')
  const first = await openShift(foyer.page, 1, 100_00)
  const backup = await backUp(venue)
  await sellSeat(foyer, 0)
  await drop(foyer, first, 5_00)
  const printed = await closeWith(foyer.page, first, 135_00)
  const second = await openShift(foyer.page, 1, 100_00)
  await sellSeat(foyer, 1)
  const office = await failOver(venue, foyer, backup, printed)
  const other = await openShift(office.page, 2, 50_00)
  await sellSeat(office, 2)
  await closeWith(office.page, other, 90_00)
  const back = await venue.start('foyer')

  await missing(office).toMatchObject(nothingMissing)
  expect(await office.page.drawers.closing({ shift: first })).toMatchObject(printed)
  const before = await booksOf(venue)
  await venue.restore(backup)
  await missing(office).toMatchObject(nothingMissing)
  expect(await booksOf(venue)).toEqual(before)

  await closeWith(back.page, second, 140_00)
  expect(await reconciled(venue, office, first)).toEqual({ 1: balanced, 2: balanced, 3: balanced })
  await expectInSafe(office, 3 * 40_00 - 150_00)
  expect(await drawersWhen(office.page, () => true)).toMatchObject({ skippedZ: [], skippedMovements: [] })
  expect(reportLines(await auditKeyspace(venue.keys)).join()).toContain('All checks passed')
}, 180_000)

it('recovers a shift once its drawer is available, sales first, and renumbers a movement whose number was reused', async () => {
  await using venue = await startRestoringVenue()
  const foyer = await venue.start('foyer')
  const backup = await backUp(venue)
  const late = await openShift(foyer.page, 1, 100_00)
  const { orderId } = await sellSeat(foyer, 0)
  await drop(foyer, late, 5_00)
  const office = await failOver(venue, foyer, backup)
  const since = await openShift(office.page, 1, 100_00)
  await drop(office, since, 7_00)
  await venue.start('foyer')

  await reasons(office).toEqual([{ why: 'in-use', number: since.number }, { why: 'earlier' }])
  await missing(office).toMatchObject({ sales: [], tills: [] })
  expect(await office.page.orders.get({ orderId })).toMatchObject({ status: 'sold' })
  await closeWith(office.page, since, 93_00)
  await missing(office).toMatchObject(nothingMissing)
  await expect
    .poll(() => office.page.drawers.activity({ shift: late }), untilRecovered)
    .toMatchObject({ sales: 1 })
  await closeWith(office.page, late, 135_00)
  expect(await reconciled(venue, office, late)).toEqual({ 1: balanced, 2: balanced })
  await expectInSafe(office, 40_00 - 100_00)
}, 180_000)

it('rebuilds a Z report under its number once its orders are recovered, outside every running total', async () => {
  await using venue = await startRestoringVenue()
  const foyer = await venue.start('foyer')
  const shift = await openShift(foyer.page, 1, 100_00)
  const backup = await backUp(venue)
  const { terminalId } = await sellSeat(foyer, 0)
  await drop(foyer, shift, 5_00)
  const printed = await closeWith(foyer.page, shift, 135_00)
  await foyer.page.drawers.approve({ ...step(), shift })
  const office = await failOver(venue, foyer, backup, printed)
  const other = await openShift(office.page, 2, 0)
  const faster = await sellSeat(office, 0)
  const back = await venue.start('foyer')
  await reasons(office).toEqual([{ why: 'orders' }, { why: 'earlier' }])
  await back.stop()

  await office.page.orders.void({ ...stepOn(faster), reason: 'Sold twice' })
  await missing(office).toMatchObject(nothingMissing)
  const rebuilt = await office.page.drawers.closing({ shift })
  expect(rebuilt).toMatchObject({ z: printed.z, at: printed.at, approved: {} })
  expect(rebuilt.report.tills).toMatchObject([{ terminalId, running: {}, recovered: { EUR: 40_00 } }])
  await sellFor(office.page, 'cash')
  expect((await closeWith(office.page, other, 15_00)).report.tills).toMatchObject([
    { running: { EUR: 15_00 } },
  ])
  expect(await reconciled(venue, office, shift)).toEqual({ 1: balanced, 2: balanced })
  await expectInSafe(office, 55_00 - 100_00)
}, 180_000)

it('names a lost sale at the count, and reconciles the day when it is recovered or discarded after the closing', async () => {
  await using venue = await startRestoringVenue()
  const foyer = await venue.start('foyer')
  const shift = await openShift(foyer.page, 1, 100_00)
  const backup = await backUp(venue)
  const [kept, discarded] = [await sellSeat(foyer, 0), await sellSeat(foyer, 1)]
  const office = await failOver(venue, foyer, backup)
  const faster = await sellSeat(office, 0)
  await sellSeat(office, 1)
  const { page } = await venue.start('foyer')
  await missing(office).toMatchObject({ sales: [{}, {}], tills: [] })

  expect(await page.drawers.count({ ...step(), shift, counted: { cash: { EUR: 180_00 } } })).toMatchObject({
    causes: {
      EUR: [kept, discarded].map(({ number }) => ({ is: 'lost', orderNumber: number, amountMinor: 40_00 })),
    },
  })
  const closing = await page.drawers.close({ ...step(), shift })
  expect(closing.report.sections.map(section => differenceMinor(closing.shift, section))).toEqual([80_00])
  await office.page.orders.void({ ...stepOn(faster), reason: 'Sold twice' })
  await page.backups.settleLost({ ...step(), terminalId: discarded.terminalId, lostId: discarded.orderId })
  await missing(office).toMatchObject(nothingMissing)
  expect(await reconciled(venue, office, shift)).toEqual({ 1: [40_00, 0] })
  const returned = { amountMinor: 40_00, currency: 'EUR', reason: discarded.number }
  await page.drawers.move({ ...step(), kind: 'correction-out', corrects: shift, ...returned })
  expect(await reconciled(venue, office, shift)).toEqual({ 1: balanced })
}, 180_000)

it('says who contradicted each change, and resolves all of a shift’s conflicts at once', async () => {
  await using venue = await startRestoringVenue()
  const foyer = await venue.start('foyer')
  const [paused, shift] = [await openShift(foyer.page, 3, 10_00), await openShift(foyer.page, 1, 100_00)]
  const gift = { code: 'GIFT', amountMinor: 40_00, currency: 'EUR' }
  await foyer.page.codes.issueGift({ ...step(), ...gift })
  const backup = await backUp(venue)
  await drop(foyer, paused, 2_00)
  await foyer.page.codes.cancelGift({ ...step(), code: gift.code })
  const printed = await closeWith(foyer.page, shift, 100_00)
  const office = await failOver(venue, foyer, backup, printed)
  const again = await drop(office, paused, 2_00)
  const { terminalId } = await sellSeat(office, 0, {
    payments: [{ method: 'gift', amountMinor: 40_00, code: gift.code }],
  })
  const { z } = await closeWith(office.page, shift, 100_00)
  await venue.start('foyer')

  const others = [
    { why: 'repeated', terminalId, number: again.number },
    { why: 'changed', terminalId },
  ]
  const closed = { why: 'closed', terminalId, number: z }
  await reasons(office).toEqual([...others, closed, closed])
  await office.page.backups.settleShift({ ...step(), shift })
  await reasons(office).toEqual(others)
  await office.page.backups.settleShift({ ...step(), shift: paused })
  await missing(office).toMatchObject({ locks: [{ kind: 'gift' }] })
  await closeWith(office.page, paused, 8_00)
  expect(await reconciled(venue, office, shift)).toEqual({ 2: balanced, 3: balanced })
}, 180_000)
