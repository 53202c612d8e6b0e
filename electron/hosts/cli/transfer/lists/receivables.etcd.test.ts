import { expect, it } from 'vitest'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { agency, holdQuota } from '../../../../tools/testing/quota'
import { openPackage } from '../../../../tools/testing/season-venue'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

let venue: Importing
const { orderWith, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

it('reports an agency’s balance and an imported reservation, and counts imported money in the advance', async () => {
  const { staff } = venue.foyer
  await holdQuota(venue, 'gala')
  const sold = ['Order,Barcode,Event,Row,Seat,Price', 'A1,TL1,gala,1,1,30', 'A2,TL2,gala,1,2,25']
  await venue.imported('agency.csv', sold, '--agency', agency)
  await venue.imported('old.csv', [
    'Order,Name,Event,Row,Seat,Total,Amount paid,Status',
    'B1,Ann Lee,next-1,1,1,20,20,paid',
    'B2,Bo Park,next-1,1,2,18,18,paid',
    'B3,Cy Dunn,next-1,1,3,40,15,reserved',
  ])
  for (const [number, method] of [
    ['A1', 'agency'],
    ['B2', 'transfer'],
  ] as const) {
    const order = await orderWith(number)
    const places = order.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
    await staff.orders.refund({ ...stepOn(order), places, amountMinor: order.totalMinor, to: { method } })
  }

  expect((await venue.run('report', 'receivables')).rows).toMatchObject([
    { name: 'Cy Dunn', kind: 'reservation', amount: 25_00 },
    { orderId: null, name: agency, kind: 'agency-sales', due: null, overdue: 0, amount: 25_00 },
  ])
  expect((await staff.imports.quotas({})).quotas).toMatchObject([{ agency, owesMinor: 25_00 }])
  expect((await venue.run('report', 'advance')).rows).toEqual([
    { amount: 60_00, today: 0, later: 25_00, imported: 20_00, deposits: 15_00 },
  ])
  await agreesWithReportCheck()
})

it('counts only the share of a season ticket that is for performances still to come', async () => {
  const { staff } = venue.foyer
  const season = await openPackage(staff, 'season', ['next-1', 'next-2'])
  await season.sell(season.requestOf(0))
  expect((await venue.run('report', 'advance')).rows).toMatchObject([{ amount: 70_00 }])
  await staff.events.cancel({ eventId: 'next-1' })
  expect((await venue.run('report', 'advance')).rows).toMatchObject([{ amount: 35_00 }])
})
