import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { canPayAgain } from '#shared/cancelling/called-off'
import { sinceClosing, takenIn } from '#shared/drawers/since-closing'
import { readNow } from '../../../../data/warehouse/read-now'
import { answerOf } from '../../../../tools/testing/cli'
import { closeWith, openShift } from '../../../../tools/testing/drawer-venue'
import { refusalOf } from '../../../../tools/testing/foyer'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { quietLog } from '../../../../tools/testing/log'
import { agency, holdQuota } from '../../../../tools/testing/quota'
import { holdSingle } from '../../../../tools/testing/season-venue'
import { cash } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

let venue: Importing
const { orderWith, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

it('lets an agency refund its own sale, which reduces what it owes and costs the venue no cash', async () => {
  const { staff, keys } = venue.foyer
  const list = [
    'Order,Barcode,Event,Row,Seat,Price',
    'A1,TL1,play,1,1,30',
    'A2,TL2,gala,1,1,25',
    'A3,TL3,gala,1,2,20',
  ]
  const imported = () => venue.imported('l.csv', list, '--agency', agency)
  expect(await imported(), 'the house does not know that agency').toMatchObject({ status: 1, written: 0 })
  for (const eventId of ['play', 'gala']) await holdQuota(venue, eventId)
  await imported()
  const to = { method: 'agency' } as const
  const shift = await openShift(staff, 1, 100_00)
  const { order: own } = await staff.selling.commit({
    ...(await holdSingle(staff, 'play', 5)),
    payments: cash(30_00),
  })
  const back = (slot: number) => ({
    places: [{ eventId: 'play', areaId: 'stalls', slot }],
    amountMinor: 30_00,
    to,
  })
  expect(await refusalOf(staff.orders.refund({ ...stepOn(own), ...back(5) }))).toMatchObject({
    code: 'REFUND_TOO_HIGH',
    askedMinor: 30_00,
    atMostMinor: 0,
  })

  await staff.orders.refund({ ...stepOn(await orderWith('A1')), ...back(0) })
  await staff.events.cancel({ eventId: 'gala' })
  for (const number of ['A2', 'A3'])
    await expect
      .poll(async () => (await orderWith(number)).refunds, { timeout: 20_000 })
      .toMatchObject([{ status: 'due', method: 'agency' }])
  const atGala = async () => (await staff.imports.quotas({})).quotas.find(quota => quota.eventId === 'gala')
  const { owesMinor } = (await atGala()) ?? {}
  expect(await atGala()).toMatchObject({ dueMinor: owesMinor, sold: 2 })
  const { parties } = await staff.cancelling.concerned({ eventId: 'gala' })
  expect(parties.flatMap(({ money }) => money.map(part => part.method))).toEqual(['agency', 'agency'])
  const lost = await orderWith('A2')
  expect(canPayAgain(lost, lost.refunds), 'the agency’s money pays for no other date').toBe(false)
  await agreesWithReportCheck()
  await staff.orders.paidBack({ ...stepOn(await orderWith('A3')), to: { method: 'cash' } })
  await staff.imports.agencyRefunded({ operationId: newId(), agency, eventId: 'gala' })
  expect((await orderWith('A2')).refunds).toMatchObject([{ status: 'paid', method: 'agency' }])
  expect(await atGala()).not.toHaveProperty('dueMinor')
  expect(await atGala()).toMatchObject({ sold: 1, refundedHere: 1 })
  const later = ['Order,Barcode,Event,Row,Seat,Price,Status', 'A3,TL3,gala,1,2,20,refunded']
  expect((await venue.imported('m.csv', later, '--agency', agency, '--trial')).said).toMatch(
    /also refunded here.*: 1/,
  )
  const { quotas } = await staff.imports.quotas({})
  expect(Object.fromEntries(quotas.map(quota => [quota.eventId, quota.owesMinor]))).toEqual({
    play: 0,
    gala: 20_00,
  })
  const { rows } = await staff.imports.statement({ agency })
  expect(
    rows.map(row => [row.oldNumber, row.listedMinor, row.refundedMinor, row.refundedHere]).sort(),
  ).toEqual([
    ['A1', 30_00, 30_00, 0],
    ['A2', 25_00, 25_00, 0],
    ['A3', 20_00, 0, 1],
  ])
  const lacking = await venue.imported(
    'n.csv',
    [...list.slice(0, 1), 'A2,TL2,gala,1,1,25'],
    '--agency',
    agency,
    '--final',
    '--trial',
  )
  expect(lacking.said, 'the agency still owes what the house has refunded').toMatch(
    /missing from this one: 1 ticket\nA3/,
  )

  const closing = await closeWith(staff, shift, 110_00)
  const filter = { currency: 'EUR', from: '2020-01-01', until: '2099-01-01' }
  const { reports } = await readNow(keys, { names: ['by-shift'], filter }, quietLog)
  const books = { currency: 'EUR', taken: takenIn(reports[0]?.rows ?? []), movements: [] }
  expect(sinceClosing(closing, books)).toMatchObject({ disagreesMinor: 0, leftMinor: 0 })
  expect(
    (await venue.run('report', 'received', '--from', filter.from, '--until', filter.until)).rows,
  ).toMatchObject([
    { method: 'cash', net: 10_00 },
    { method: 'agency', net: 0, spent: 20_00 },
  ])
  await agreesWithReportCheck()
})

it('lets an agency refund its part of an exchanged ticket, and recognises that refund in its next list', async () => {
  const { staff } = venue.foyer
  await holdQuota(venue, 'play')
  const list = (state: string) => [
    'Order,Barcode,Event,Row,Seat,Price,Status,Name',
    ...[1, 2].map(n => `A${n},TL${n},play,1,${n},22,${state},Dirk Ravel`),
  ]
  await venue.imported('l.csv', list('paid'), '--agency', agency)
  const place = (slot: number) => [{ eventId: 'play', areaId: 'stalls', slot }]
  const to = { method: 'agency' } as const
  const { basketId } = await holdSingle(staff, 'play', 5)
  await staff.orders.exchange({
    ...stepOn(await orderWith('A1')),
    from: place(0),
    basketId,
    payments: cash(8_00),
  })
  const { refunds } = await staff.orders.refund({
    ...stepOn(await orderWith('A1')),
    places: place(5),
    amountMinor: 30_00,
    to,
  })
  expect(refunds).toMatchObject([
    { method: 'agency', amountMinor: 22_00 },
    { method: 'cash', amountMinor: 8_00 },
  ])

  await staff.orders.refund({ ...stepOn(await orderWith('A2')), places: place(1), amountMinor: 22_00, to })
  expect((await venue.imported('m.csv', list('refunded'), '--agency', agency, '--trial')).said).toMatch(
    /Cancelled or expired, so not imported: 2/,
  )
  await agreesWithReportCheck()
})

it('limits an agency’s refund of an exchanged ticket to its own price, and does not offer it a cancelled performance', async () => {
  const { staff } = venue.foyer
  await holdQuota(venue, 'gala')
  await venue.imported(
    'l.csv',
    ['Order,Barcode,Event,Row,Seat,Price', 'A1,TL1,gala,1,1,18', 'A1,TL2,gala,1,2,18'],
    '--agency',
    agency,
  )
  const placeAt = (eventId: string, slot: number) => ({ eventId, areaId: 'stalls', slot })
  for (const slot of [0, 1]) {
    const { basketId } = await holdSingle(staff, 'play', slot)
    await staff.orders.exchange({
      ...stepOn(await orderWith('A1')),
      from: [placeAt('gala', slot)],
      basketId,
      payments: cash(12_00),
    })
  }
  await staff.orders.refund({
    ...stepOn(await orderWith('A1')),
    places: [placeAt('play', 0)],
    amountMinor: 30_00,
    to: { method: 'agency' },
  })
  expect((await orderWith('A1')).refunds).toMatchObject([
    { method: 'agency', amountMinor: 18_00 },
    { method: 'cash', amountMinor: 12_00 },
  ])
  await staff.events.cancel({ eventId: 'gala' })
  expect((await staff.imports.handOutQuota({ agency })).entries).toEqual([])
  expect((await staff.imports.quotas({})).quotas).toMatchObject([
    { held: 0, isCancelled: true, owesMinor: 18_00 },
  ])
  await staff.events.cancel({ eventId: 'play' })
  await expect
    .poll(async () => (await staff.imports.quotas({})).quotas.find(quota => quota.eventId === 'play'), {
      timeout: 20_000,
    })
    .toMatchObject({ dueMinor: 18_00, exchanged: ['A1'] })
})

it('deducts a refund that covers two dates from each of them', async () => {
  const { staff } = venue.foyer
  for (const eventId of ['play', 'gala']) await holdQuota(venue, eventId)
  await venue.imported(
    'a.csv',
    ['Order,Event,Row,Seat,Price', 'A1,play,1,1,30', 'A1,gala,1,1,20'],
    '--agency',
    agency,
  )
  const places = ['play', 'gala'].map(eventId => ({ eventId, areaId: 'stalls', slot: 0 }))
  await staff.orders.refund({
    ...stepOn(await orderWith('A1')),
    places,
    amountMinor: 50_00,
    to: { method: 'agency' },
  })
  expect((await staff.imports.quotas({})).quotas).toMatchObject([
    { sold: 0, owesMinor: 0 },
    { sold: 0, owesMinor: 0 },
  ])
})

it('shows that an agency still owes the rest of a cancelled ticket that it has partly refunded', async () => {
  const list = (state: string) =>
    venue.imported(
      `${state}.csv`,
      ['Order,Barcode,Event,Row,Seat,Price,Status', `A1,TL1,play,1,1,30,${state}`],
      '--agency',
      agency,
    )
  await holdQuota(venue, 'play')
  await list('paid')
  const places = [{ eventId: 'play', areaId: 'stalls', slot: 0 }]
  await venue.foyer.staff.orders.refund({
    ...stepOn(await orderWith('A1')),
    places,
    amountMinor: 20_00,
    to: { method: 'agency' },
  })
  expect((await list('cancelled')).said).toContain('still owes the rest')
})

it('forgets an undone list even if one of the agency’s customers has moved to that date', async () => {
  const { staff } = venue.foyer
  await holdQuota(venue, 'gala')
  for (const [n, date] of ['gala', 'play'].entries())
    await venue.imported(
      `${date}.csv`,
      ['Order,Event,Row,Seat,Price', `A${n},${date},1,1,30`],
      '--agency',
      agency,
    )
  const { basketId } = await holdSingle(staff, 'play', 5)
  const from = [{ eventId: 'gala', areaId: 'stalls', slot: 0 }]
  await staff.orders.exchange({ ...stepOn(await orderWith('A0')), from, basketId, payments: [] })
  await venue.takenBack('play.csv')
  expect((await staff.imports.quotas({})).quotas).toMatchObject([{ eventId: 'gala' }])
})
