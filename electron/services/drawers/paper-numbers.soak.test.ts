import { expect, it } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { reportLines } from '../../hosts/cli/audit/report'
import { makeKey, programAt, serveApi } from '../../tools/testing/api-venue'
import { closeWith, drawersWhen, openShift, sellFor, settlementAt } from '../../tools/testing/drawer-venue'
import { shopOrder, step } from '../../tools/testing/restored-trade'
import {
  missingAt,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../tools/testing/restoring-venue'

const needed = { code: 'PAPER_NUMBERS_NEEDED' }
const auditOf = async ({ keys }: RestoringVenue) => reportLines(await auditKeyspace(keys)).join('\n')
const oneShift = async (page: TerminalClient, drawer: number) =>
  closeWith(page, await openShift(page, drawer, 10_00), 10_00)
const settle = async (page: TerminalClient, tickets: number) =>
  page.reports.settle({ ...(await settlementAt(page, tickets)), paidBy: 'transfer' })

/** Recovery waits only for tills that have compared their journal with the cluster. Each till does so just after start-up. */
async function backUp(venue: RestoringVenue) {
  const haveCompared = async () =>
    Object.values(await venue.stored('terminal:')).every(text => text.includes('comparedWith'))
  await expect.poll(haveCompared, untilRecovered).toBe(true)
  return venue.backUp()
}

it('reuses no number on a new computer that has a dead till’s id, and lists what is missing', async () => {
  await using venue = await startRestoringVenue()
  const first = await venue.start('first')
  await programAt(await serveApi(first.page), await makeKey(first.page, 'sell'))(
    'POST /orders',
    shopOrder,
    'one',
  )
  const backup = await backUp(venue)
  const late = await venue.start('late')
  expect((await sellFor(late.page, 'card')).number).toBe('T03-000001')
  await oneShift(late.page, 1)
  const numbers = { ...(await late.page.drawers.lastNumbers({})), lastSettlement: 1, lastInvoice: 4 }
  await Promise.all([first.stop(), late.stop()])

  await venue.replaceBy(backup)
  expect(await auditOf(venue)).toMatch(/No violations were found[\s\S]* T01 has not reported/)
  const fresh = await venue.start('new')
  const { page } = fresh
  // T02 is the web shop's terminal, which runs in T01's process.
  await expect.poll(() => missingAt(fresh), untilRecovered).toMatchObject({ tills: [{ terminalId: 'T01' }] })
  await expect(openShift(page, 1, 0)).rejects.toMatchObject(needed)
  expect((await page.readiness.look({})).findings).toEqual(
    expect.arrayContaining([
      { about: 'tills', is: 'mind', names: ['T01'] },
      { about: 'shift', is: 'not-ready', state: 'numbers' },
    ]),
  )

  await page.backups.giveUpTill({ ...step(), terminalId: 'T01' })
  await expect.poll(() => missingAt(fresh), untilRecovered).toMatchObject({ tills: [] })
  await expect(settle(page, 1)).rejects.toMatchObject(needed)
  for (const [lastZ, why] of [
    [20_260_101, 'absurd'],
    [3, 'above-shifts'],
  ] as const)
    await expect(page.drawers.goOnAfter({ ...step(), numbers: { ...numbers, lastZ } })).rejects.toMatchObject(
      { data: { series: 'lastZ', why } },
    )
  const answer = { ...step(), numbers }
  await page.drawers.goOnAfter(answer)
  await page.drawers.goOnAfter(answer)
  await expect(page.drawers.goOnAfter({ ...step(), numbers: { lastShift: 19 } })).rejects.toMatchObject({
    code: 'EDITED_MEANWHILE',
  })

  expect(await sellFor(page, 'card')).toMatchObject({
    number: 'T12-000002',
    payments: [{ receipt: 'T12-R000002' }],
  })
  expect(await oneShift(page, 1)).toMatchObject({ z: 2, shift: { number: 13 } })
  await settle(page, 2)
  expect(await page.drawers.lastNumbers({})).toMatchObject({
    lastMovement: 2,
    lastSettlement: 2,
    lastInvoice: 4,
  })
  const { skippedZ, today } = await drawersWhen(page, state => !state.asksPaperOf)
  expect(skippedZ).toEqual([{ from: 1, to: 1, days: [today, today] }])
  expect(await auditOf(venue)).toMatch(/gaps in the accounts:\n {2}Z report 1 is missing/)
  expect(await auditOf(venue)).toContain('up to T12-000001, T12-R000001 and T12-I000004 were skipped')
}, 240_000)

it('asks for nothing if all tills are on, and asks once after each restore if one is absent', async () => {
  await using venue = await startRestoringVenue()
  const [{ page }, south] = [await venue.start('north'), await venue.start('south')]
  const backup = await backUp(venue)
  await oneShift(south.page, 1)
  await venue.restore(backup)
  expect(await oneShift(page, 2)).toMatchObject({ z: 2, shift: { number: 3 } })
  await expect.poll(() => auditOf(venue), untilRecovered).toContain('All checks passed')

  const shift = await openShift(page, 2, 10_00)
  await south.stop()
  const phases = await page.system.status({})
  const saidSo = (async () => {
    for await (const { value } of phases) if (value.phase === 'recovering') return
  })()
  await venue.restore(backup)
  await saidSo
  await drawersWhen(page, state => state.asksPaperOf?.[0] === 'T02')
  expect((await drawersWhen(page, () => true)).asksOwnPaperOf).toBeUndefined()
  await sellFor(page, 'cash')
  await expect(closeWith(page, shift, 25_00)).rejects.toMatchObject(needed)
  await expect(page.drawers.goOnAfter({ ...step(), numbers: { lastZ: 1 } })).rejects.toMatchObject({
    data: { why: 'lower', known: 2 },
  })
  await page.drawers.goOnAfter({ ...step(), numbers: {} })
  const closing = await page.drawers.close({ ...step(), shift })
  expect([closing.z, closing.shift.restoredWithout]).toEqual([3, undefined])

  await venue.restore(backup)
  await expect(openShift(page, 2, 0)).rejects.toMatchObject(needed)
  await venue.start('south')
  await drawersWhen(page, state => !state.asksPaperOf)
  expect(await oneShift(page, 2)).toMatchObject({ z: 4 })
}, 240_000)

it('marks a dead till’s shift as restored from backup, and asks each new till for its own numbers', async () => {
  await using venue = await startRestoringVenue()
  const first = await venue.start('first')
  const shift = await openShift(first.page, 1, 10_00)
  await sellFor(first.page, 'cash')
  const backup = await backUp(venue)
  await sellFor(first.page, 'cash')
  const onPaper = await closeWith(first.page, shift, 40_00)
  await first.stop()
  await venue.replaceBy(backup)
  const [{ page }, other] = [await venue.start('new'), await venue.start('other')]
  await drawersWhen(page, state => state.asksOwnPaperOf?.[0] === 'T01')

  await page.backups.giveUpTill({ ...step(), terminalId: 'T01' })
  expect(await page.drawers.count({ ...step(), shift, counted: { cash: { EUR: 10_00 } } })).toMatchObject({
    shift: { restoredWithout: ['T01'] },
    causes: { EUR: [] },
  })
  await page.drawers.goOnAfter({ ...step(), numbers: { ...onPaper.lastNumbers?.house } })
  const { lostTills, skippedMovements, today } = await drawersWhen(page, state => !state.asksOwnPaperOf)
  expect(lostTills).toEqual([{ terminalId: 'T01', name: 'T01', days: [shift.day, today] }])
  expect(skippedMovements).toEqual([{ from: 2, to: 2, days: [shift.day, today] }])
  const closing = await page.drawers.close({ ...step(), shift })
  expect(closing).toMatchObject({ z: 2, shift: { restoredWithout: ['T01'] } })
  expect(Object.keys(closing.lastNumbers?.tills ?? {})).toEqual(['T11'])
  expect((await oneShift(page, 1)).shift.restoredWithout).toBeUndefined()
  expect(await auditOf(venue)).toMatch(
    /No violations were found.*Cash movement 2 is missing.*The latest orders, receipts and invoices from T01/s,
  )

  expect((await drawersWhen(other.page, state => !state.asksPaperOf)).asksOwnPaperOf).toEqual(['T01'])
  await other.page.drawers.goOnAfter({ ...step(), numbers: { lastOrder: 3 } })
  await drawersWhen(other.page, state => !state.asksOwnPaperOf)
  expect((await sellFor(other.page, 'card')).number).toBe('T12-000004')
}, 240_000)
