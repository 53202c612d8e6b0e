import { join } from 'node:path'
import { expect, it } from 'vitest'
import { restMinor } from '#shared/orders/deposits'
import { answerOf } from '../../../../tools/testing/cli'
import { closeWith, openShift } from '../../../../tools/testing/drawer-venue'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { holdSingle } from '../../../../tools/testing/season-venue'
import { cash } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

let venue: Importing
const { orderWith, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

it('imports the amount paid on a reservation as its deposit, which can be used or refunded here', async () => {
  const { staff } = venue.foyer
  const list = (paid: number) => [
    'Order,Name,Event,Seats,Total,Paid so far,Order date',
    `G1,Gil Group,play,"Row 1, seats 1-4",100,${paid},2026-01-05`,
    'G2,Hal Half,gala,"Row 1, seats 1-2",60,30,2026-01-05',
  ]
  const imported = (paid: number) => venue.imported('d.csv', list(paid), '--answers', 'part-paid=unpaid')
  expect(await imported(25)).toMatchObject({ written: 2 })
  expect(await imported(25)).toMatchObject({ written: 0 })
  expect(await imported(40)).toMatchObject({ written: 1 })
  expect(restMinor(await orderWith('G1'))).toBe(60_00)
  const owed = async () => (await venue.run('report', 'owed', '--until', '2099-01-01')).rows
  expect(await owed()).toContainEqual(expect.objectContaining({ account: 'deposits', amount: 70_00 }))
  await agreesWithReportCheck()
  const cancelled = (paid: number) =>
    venue.imported(
      'e.csv',
      [
        'Order,Name,Event,Seats,Total,Amount paid,Status',
        `G2,Hal Half,gala,"Row 1, seats 1-2",60,${paid},Cancelled`,
      ],
      '--trial',
    )
  expect(await cancelled(30)).toMatchObject({
    wouldWrite: 0,
    said: expect.stringContaining('a deposit has been paid'),
  })
  expect(await cancelled(0)).toMatchObject({ wouldWrite: 1 })
  const own = join(venue.folder, 'own.csv')
  await venue.run('export', 'tickets', own)
  expect((await venue.run('import', own, '--trial')).said).toMatch(/order deposit €40\.00/)

  const shift = await openShift(staff, 1, 100_00)
  await staff.orders.collect({ ...stepOn(await orderWith('G1')), payments: cash(60_00) })
  await staff.orders.releaseReservation(stepOn(await orderWith('G2')))
  expect((await orderWith('G2')).refunds).toMatchObject([{ amountMinor: 30_00, status: 'due' }])
  await staff.orders.paidBack({ ...stepOn(await orderWith('G2')), to: { method: 'cash' } })
  expect((await closeWith(staff, shift, 130_00)).report.sections).toMatchObject([
    { expectedMinor: 130_00, heldMinor: -70_00 },
  ])
  expect(await owed()).toContainEqual(expect.objectContaining({ account: 'deposits', amount: 0 }))
  expect(await imported(40)).toMatchObject({ written: 0 })
  const { rows } = await venue.run('report', 'by-goods', '--from', '2026-01-05', '--until', '2026-01-05')
  expect(rows, 'the first file’s deposits stay on their day').toMatchObject([{ net: 55_00 }])
  await agreesWithReportCheck()
})

it('takes an outstanding payment for a past performance, and records a partial refund', async () => {
  const list = [
    'Order,Name,Event,Date,Quantity,Total,Status',
    'S1,Clun School,Old Gig,2020-02-01 19:30,12,96,Unpaid',
    'S2,Pat Part,Old Gig,2020-02-01 19:30,2,40,Partially refunded',
  ]
  const { said, wouldWrite } = await venue.imported('s.csv', list, '--trial')
  expect([said, wouldWrite]).toEqual([
    expect.stringMatching(/is over\. What are they\? S1 Clun School 96\.00/s),
    1,
  ])
  await venue.imported('s.csv', list, '--answers', 'unpaid-past=owed')
  expect(
    Date.parse((await orderWith('S1')).reservedUntil ?? ''),
    'it does not run out at once',
  ).toBeGreaterThan(Date.now())
  expect((await orderWith('S2')).note).toContain('Partially refunded')
  const paid = await venue.foyer.staff.orders.collect({
    ...stepOn(await orderWith('S1')),
    payments: cash(96_00),
  })
  expect(paid.status).toBe('sold')
  await agreesWithReportCheck()

  const own = join(venue.folder, 'own.csv')
  await venue.run('export', 'tickets', own)
  expect((await venue.run('import', own, '--trial')).said).toMatch(/Already imported: 14/)
})

it('counts a reservation paid here under the venue’s price of the same name', async () => {
  const { staff } = venue.foyer
  await venue.imported('a.csv', ['Order,Event,Row,Seat,Price,Status', 'K1,gala,1,1,30,unpaid'])
  await staff.orders.collect({ ...stepOn(await orderWith('K1')), payments: cash(30_00) })
  expect((await venue.run('import', join(venue.folder, 'a.csv'))).said).toContain(
    'but since paid here in full or in part: 1',
  )
  await staff.selling.commit({ ...(await holdSingle(staff, 'gala', 2)), payments: cash(30_00) })
  const { rows } = await venue.run(
    'report',
    'by-ticket-type',
    '--from',
    '2000-01-01',
    '--until',
    '2099-01-01',
  )
  expect(rows).toMatchObject([{ tickets: 2, net: 60_00 }])
  await agreesWithReportCheck()
})

it('warns about a booking without a number that may have moved, and moves it with its deposit on request', async () => {
  await venue.imported('p.csv', [
    'Show,Date,Venue,Capacity,Price',
    ...[3, 4].map(day => `Hamlet,2099-05-0${day} 19:30,Barn,80,20`),
  ])
  const imported = (day: number, answers: string, ...flags: string[]) =>
    venue.imported(
      `${day}.csv`,
      ['Name,Event,Date,Qty,Total,Deposit', `Sea Scouts,Hamlet,2099-05-0${day} 19:30,4,80,30`],
      ...['--answers', `part-paid=unpaid${answers}`, ...flags],
    )
  await imported(3, '')
  expect((await imported(4, '', '--trial')).said).toContain('has the same number of tickets for another date')
  await imported(4, ',later-file=all')
  const { rows } = await venue.run('report', 'owed', '--until', '2099-01-01')
  expect(rows).toContainEqual(expect.objectContaining({ account: 'deposits', amount: 30_00 }))
  expect(await imported(4, ',later-file=all')).toMatchObject({ written: 0 })
  await agreesWithReportCheck()
})

it('does not take an additional paid ticket for the payment of a larger reservation', async () => {
  const list = (row: string) => ['Name,Event,Qty,Total,Paid', row]
  await venue.imported('a.csv', list('Ned Kiely,gala,2,36,no'))
  for (const name of ['b.csv', 'c.csv'])
    await venue.imported(name, list('Ned Kiely,gala,1,18,yes'), '--answers', 'later-file=adds')
  const { rows } = await venue.foyer.staff.orders.find({ of: { by: 'text', text: 'Kiely' } })
  expect(rows.map(({ status, totalMinor }) => `${status} ${totalMinor}`).sort()).toEqual([
    'reserved 3600',
    'sold 1800',
  ])
})
