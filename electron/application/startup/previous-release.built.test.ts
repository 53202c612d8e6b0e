import { beforeAll, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { catalogues } from '#shared/languages/all'
import { startingMethod } from '#shared/orders/own-methods'
import { type ReportName, reportNames } from '#shared/reports/reports'
import { buildPreviousRelease, canRunBeside, previousRelease } from '../../tools/chaos/other-release'
import { ensureBuilt, inBuild } from '../../tools/testing/built'
import type { Computer } from '../../tools/testing/computers/computer'
import { mayMakeNetworks } from '../../tools/testing/computers/network'
import { openVenueAt, Site } from '../../tools/testing/computers/site'
import { until } from '../../tools/testing/computers/until'
import { sellAtCounter } from '../../tools/testing/released/sell-at-counter'
import { newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId, hall } = smallVenue
const dayMs = 86_400_000
const addedReports = ['added-tax', 'advance', 'by-channel', 'receivables', 'stripe-by-till', 'upcoming']
/** `seats-packed` repeats `seats` in lists whose order is arbitrary. */
const allReports = reportNames.filter(name => name !== 'seats-packed')
const earlierReports = allReports.filter(name => !addedReports.includes(name))
const patiently = { timeout: 60_000, interval: 500 }

/** A time zone in which it is about noon, so that no business day ends during the test. */
function zoneAtNoon(): string {
  const hoursWest = new Date().getUTCHours() - 12
  return `Etc/GMT${hoursWest < 0 ? '' : '+'}${hoursWest}`
}

/** These reports, for the whole venue and for one performance. The rows are sorted, because ties have no fixed order. */
async function reportsAt(till: Computer, names: ReportName[]) {
  const day = (days: number) => new Date(Date.now() + days * dayMs).toISOString().slice(0, 10)
  const period = { from: day(-2), until: day(30) }
  const questions = [period, { ...period, eventId, eventIds: [eventId] }].map(filter => ({ names, filter }))
  const pages = await until(`${till.name} has its reports`, () =>
    till.asAdmin(page => page.reports.read(questions)),
  )
  const reports = pages.flatMap(page => page.reports)
  return reports.map(({ name, rows }) => ({ name, rows: rows.toSorted() }))
}

/**
 * Both releases give the same figures. A later release may only add columns at the end of a row.
 * @param orders the number of orders with paid tickets, which shows that the reports include the last sale
 */
async function expectSameReports(updated: Computer, older: Computer, orders: number) {
  await expect
    .poll(async () => {
      const [now, before] = await Promise.all([updated, older].map(till => reportsAt(till, earlierReports)))
      const cut = now?.map(({ name, rows }, n) => ({
        name,
        rows: rows.map(row => row.slice(0, before?.[n]?.rows[0]?.length)).toSorted(),
      }))
      expect(cut).toEqual(before)
      return before?.find(({ name }) => name === 'orders')?.rows.length
    }, patiently)
    .toBe(orders)
}

async function update(till: Computer) {
  await till.shutDown()
  till.script = inBuild('main', 'command.js')
  await till.switchOn()
}

const refund = (till: Computer, orderId: string, slot: number) =>
  till.asAdmin(page =>
    page.orders.refund({
      orderId,
      operationId: newId(),
      places: [{ eventId, areaId: hall.areaId, slot }],
      amountMinor: hall.adultMinor,
      to: { method: 'cash' },
    }),
  )

beforeAll(ensureBuilt)

it.skipIf(!mayMakeNetworks() || !canRunBeside(previousRelease.commit))(
  'updates a venue of the previous release one till at a time, with every report unchanged (needs network namespaces and the git history)',
  { timeout: 600_000 },
  async () => {
    await using previous = await buildPreviousRelease()
    using site = new Site({ script: previous.script })
    const office = await openVenueAt(site.add('office'), 1, zoneAtNoon())
    const hatch = site.add('hatch')
    await hatch.switchOn('--join', await office.invite())
    const soldBefore = await hatch.sell(10)
    await office.asAdmin(sellAtCounter)
    await hatch.asAdmin(page => page.drawers.open({ operationId: newId(), drawer: 3, floatMinor: 100_00 }))

    await update(hatch)
    const [soldByUpdated, soldByOlder] = [await hatch.sell(11), await office.sell(12)]
    await expect(hatch.beginSale(12)()).rejects.toMatchObject({ code: 'SEAT_TAKEN' })
    await refund(office, soldByUpdated, 11)
    await refund(hatch, soldByOlder, 12)
    await hatch.sell(11)
    const enable = () => hatch.asAdmin(page => page.settings.raiseFormatVersion({}))
    await expect(enable()).rejects.toMatchObject({ code: 'OLDER_TILLS', data: { terminalIds: ['T01'] } })
    await expectSameReports(hatch, office, 11)
    const reports = await reportsAt(hatch, allReports)

    await update(office)
    expect(await reportsAt(office, allReports)).toEqual(reports)
    const wanted = startingMethod('cheque', 'own:cheque', catalogues.en.paymentMethodsText.starts.cheque)
    const addCheques = () => office.asAdmin(page => page.settings.setPaymentMethod({ wanted }))
    await expect(addCheques()).rejects.toMatchObject({ code: 'HOUSE_NOT_RAISED' })
    await until('the new features are enabled', enable)
    await until('the venue takes cheques', addCheques)
    for (const till of [office, hatch]) expect(await reportsAt(till, allReports)).toEqual(reports)

    await office.asAdmin(async page => {
      const sale = newSale()
      await page.selling.hold({ ...sale, wanted: seats(13) })
      const payments = [{ method: wanted.method, amountMinor: hall.adultMinor, reference: '100234' }]
      expect((await page.selling.commit({ ...sale, payments })).order).toHaveProperty('entries')
    })
    await refund(hatch, soldBefore, 10)
    expect(await office.command('audit')).toMatchObject({ violations: [] })
    expect(await office.command('check-figures')).toMatchObject({ differences: [] })
  },
)
