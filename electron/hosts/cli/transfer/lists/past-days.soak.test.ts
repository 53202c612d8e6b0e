import { expect, it } from 'vitest'
import type { ReportName } from '#shared/reports/reports'
import { withCopyNow } from '../../../../data/warehouse/read-now'
import { readReport } from '../../../../data/warehouse/reports/read'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { quietLog } from '../../../../tools/testing/log'
import { agency, holdQuota } from '../../../../tools/testing/quota'
import { cash } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

let venue: Importing
const { orderWith, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

const [soldOn, nextDay, ever] = ['2026-01-05', '2026-01-06', '2099-01-01']

const read = (from: string, until: string, ...names: ReportName[]) =>
  withCopyNow(venue.foyer.keys, quietLog, ({ store }) =>
    Promise.all(names.map(name => readReport(store, name, { from, until, currency: 'EUR' }))),
  )

async function dayOfSale() {
  const [overview, ...others] = await read(
    soldOn,
    soldOn,
    ...(['overview', 'owed', 'journal', 'tax', 'by-order', 'by-method', 'by-goods', 'corrections'] as const),
  )
  return {
    // The value of reservations is a current figure.
    overview: overview?.map(row => row.toSpliced(6, 1)),
    others,
    exported: (await venue.run('bookings', '--from', soldOn, '--until', soldOn)).lines,
  }
}

async function setTax(basisPoints: number) {
  const { settings } = venue.foyer.staff
  const { selling } = await settings.read()
  await settings.setSelling({ seen: selling, wanted: { ...selling, tax: { name: 'VAT', basisPoints } } })
}

it('counts an agency’s cancelled, added, moved and repriced tickets on the day of its later list', async () => {
  const { staff } = venue.foyer
  await staff.settings.raiseFormatVersion({})
  await setTax(700)
  for (const eventId of ['play', 'gala']) await holdQuota(venue, eventId)
  const imported = (name: string, ...rows: string[]) =>
    venue.imported(
      name,
      ['Order,Barcode,Event,Row,Seat,Price,Status,Order date', ...rows.map(row => `${row},${soldOn}`)],
      '--agency',
      agency,
    )
  await imported(
    'first.csv',
    ...['A1,TL1,play,1,1,10.10,paid', 'A1,TL2,gala,1,1,10.10,paid', 'A1,TL3,play,1,2,10.10,paid'],
    'A2,TL4,gala,1,2,20,paid',
  )
  const before = await dayOfSale()
  expect(before.overview).toEqual([[4, 50_30, 0, 0, 50_30, 2, 0]])
  const noted = await orderWith('A1')
  await staff.orders.setNote({ ...stepOn(noted), seen: noted.note ?? '', note: 'A1 is arriving late' })

  const second = () =>
    imported(
      'second.csv',
      ...['A1,TL1,play,1,1,10.10,cancelled', 'A1,TL2,gala,1,3,10.10,paid', 'A1,TL3,play,1,2,10.10,paid'],
      'A2,TL4,gala,1,2,20,cancelled',
    )
  await second()
  await venue.takenBack('second.csv')
  expect(await read(nextDay, ever, 'by-day')).toEqual([[]])
  await second()
  expect(await dayOfSale()).toEqual(before)
  const afterSecond = await read(nextDay, ever, 'overview', 'by-shift')
  expect(afterSecond).toEqual([[[-2, 0, -30_10, 0, -30_10, 0, 0, 0]], []])

  await setTax(1_900)
  const third = () =>
    imported(
      'third.csv',
      ...['A1,TL2,gala,1,3,10.10,paid', 'A1,TL3,play,1,2,12,paid', 'A1,TL5,play,1,1,5,paid'],
    )
  await third()
  await agreesWithReportCheck()
  expect(await venue.takenBack('third.csv')).toMatchObject({ status: 0 })
  expect(await read(nextDay, ever, 'overview', 'by-shift')).toEqual(afterSecond)

  await third()
  const places = [{ eventId: 'play', areaId: 'stalls', slot: 1 }]
  const to = { method: 'agency' } as const
  await staff.orders.refund({ ...stepOn(await orderWith('A1')), places, amountMinor: 12_00, to })
  expect(await dayOfSale()).toEqual(before)
  expect(await read(soldOn, ever, 'by-method')).toEqual([[['agency', 3, 57_20, -42_10, 15_10]]])
  await agreesWithReportCheck()
}, 120_000)

it('counts a changed payment in the previous system on the day of the later file, unless it corrects the date of sale', async () => {
  const { staff } = venue.foyer
  await staff.settings.raiseFormatVersion({})
  const imported = (paid: number[], day = soldOn) =>
    venue.imported(
      `paid-${paid.join('-')}-${day}.csv`,
      [
        'Order,Name,Event,Seats,Total,Paid so far,Order date',
        `G1,Gil Group,gala,"Row 1, seats 1-2",60,${paid[0]},${day}`,
        `G2,Hal Half,gala,"Row 1, seats 3-4",50,${paid[1]},${day}`,
      ],
      '--answers',
      'part-paid=unpaid',
    )
  await imported([25, 50])
  const before = await dayOfSale()
  expect(before.overview).toEqual([[2, 50_00, 0, 0, 50_00, 1, 25_00]])
  for (const paid of [
    [40, 20],
    [60, 10],
  ]) {
    await imported(paid)
    expect(await dayOfSale()).toEqual(before)
    await agreesWithReportCheck()
  }
  expect(await read(nextDay, ever, 'overview', 'by-shift')).toEqual([
    [[0, 60_00, -50_00, 0, 10_00, 1, 50_00, -15_00]],
    [],
  ])
  expect((await venue.run('report', 'advance')).rows).toMatchObject([{ imported: 60_00 }])

  await imported([60, 10], nextDay)
  expect((await dayOfSale()).overview).toEqual([[0, 0, 0, 0, 0, 0, 0]])
  expect(await read(nextDay, nextDay, 'overview')).toEqual([[[2, 50_00, 0, 0, 50_00, 1, 50_00, 25_00]]])
  await staff.orders.collect({ ...stepOn(await orderWith('G2')), payments: cash(40_00) })
  await agreesWithReportCheck()
}, 120_000)

it('rounds the tax of a refund from an imported order so that the tax on the remaining tickets is right', async () => {
  await setTax(700)
  await venue.imported('old.csv', [
    'Order,Barcode,Event,Row,Seat,Price,Order date',
    ...[16, 40, 20].map((price, n) => `R1,RT${n},play,1,${n + 1},${price},${soldOn}`),
  ])
  const places = [{ eventId: 'play', areaId: 'stalls', slot: 0 }]
  const refund = { places, amountMinor: 16_00, to: { method: 'cash' } } as const
  await venue.foyer.staff.orders.refund({ ...stepOn(await orderWith('R1')), ...refund })
  // €76 includes €4.97 and €60 includes €3.93, although €16 alone would include €1.05.
  expect(await read(soldOn, ever, 'tax')).toEqual([[[700, -14_96, -1_04, -16_00, 0]]])
  await agreesWithReportCheck()
})
