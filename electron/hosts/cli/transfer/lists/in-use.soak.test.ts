import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { detailsOf } from '#shared/events/event-details'
import { allUnder } from '../../../../cluster/etcd/all-under'
import { keyspace } from '../../../../data/keyspace'
import { answerOf } from '../../../../tools/testing/cli'
import { refusalOf } from '../../../../tools/testing/foyer'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { holdSingle } from '../../../../tools/testing/season-venue'
import { cash } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

/* Tests how imports interact with the venue's own activity. */

let venue: Importing
const { orderWith, scan, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

const firstSeat = { eventId: 'play', areaId: 'stalls', slot: 0 }
const imported = (name: string, ...rows: string[]) =>
  venue.imported(name, ['Order,Barcode,Event,Row,Seat,Price,Name,Status', ...rows])

it('owes an exchange’s extra payment back to the original payment method when the new date is cancelled', async () => {
  const { staff } = venue.foyer
  await imported('a.csv', 'K1,770001,play,1,1,20,Ida Varga,paid', 'K1,770002,play,1,2,20,Ida Varga,paid')
  const { basketId } = await holdSingle(staff, 'gala', 0)
  const from = [firstSeat]
  await staff.orders.exchange({ ...stepOn(await orderWith('K1')), from, basketId, payments: cash(10_00) })
  await staff.events.cancel({ eventId: 'gala' })
  await expect
    .poll(async () => (await orderWith('K1')).refunds, { timeout: 20_000 })
    .toMatchObject([
      { amountMinor: 20_00, cameBefore: true },
      { amountMinor: 10_00, method: 'cash' },
    ])
})

it('keeps a comp free on another seat, and a subscriber’s saving on another date', async () => {
  await venue.imported('a.csv', [
    'Order,Event,Row,Seat,Price,Subscription',
    'C1,play,1,1,0,',
    'S1,play,1,2,18,Fridays',
    'S1,gala,1,2,18,Fridays',
  ])
  for (const [number, eventId, slot] of [
    ['C1', 'play', 0],
    ['S1', 'next-1', 1],
  ] as const) {
    const { basketId } = await holdSingle(venue.foyer.staff, eventId, 3)
    const from = [{ ...firstSeat, slot }]
    await venue.foyer.staff.orders.exchange({
      ...stepOn(await orderWith(number)),
      from,
      basketId,
      payments: [],
    })
  }
  expect([(await orderWith('C1')).totalMinor, (await orderWith('S1')).totalMinor]).toEqual([0, 36_00])
  await agreesWithReportCheck()
})

it('moves a ticket to another date when no performance has its price type, and does not void the exchange for cash', async () => {
  const { staff } = venue.foyer
  await venue.imported('a.csv', ['Order,Event,Row,Seat,Ticket type,Price', 'K1,gala,1,1,Student,12'])
  await staff.events.cancel({ eventId: 'gala' })
  await expect.poll(async () => (await orderWith('K1')).refunds, { timeout: 20_000 }).toHaveLength(1)
  const { orderId, refunds } = await orderWith('K1')
  const made = await staff.cancelling.rebook({
    orderId,
    eventId: 'gala',
    toEventId: 'next-1',
    lostIn: refunds[0]?.operationId ?? '',
    code: 'CARRY',
  })
  expect(made).toMatchObject({ totalMinor: 12_00, lines: [{ eventId: 'next-1' }] })
  expect(await refusalOf(staff.orders.void(stepOn(made)))).toMatchObject({ code: 'ORDER_IS' })
  await staff.events.cancel({ eventId: 'next-1' })
  await expect
    .poll(async () => (await staff.orders.get({ orderId: made.orderId })).refunds, { timeout: 20_000 })
    .toMatchObject([{ amountMinor: 12_00, cameBefore: true }])
})

it('still has to print an order that is left for collection', async () => {
  await imported('a.csv', 'K1,,play,1,1,20,Ida Varga,paid')
  const { orderId } = await orderWith('K1')
  expect(await venue.foyer.staff.pickUps.leave({ orderId })).toMatchObject({ isPrinted: false })
})

it('keeps a party’s barcode on the tickets that are still unpaid', async () => {
  const { staff } = venue.foyer
  await imported('a.csv', 'K1,770001,play,1,1-3,20,Ida Varga,reserved')
  const { orderId } = await orderWith('K1')
  await staff.orders.splitReservation({ orderId, places: [firstSeat], newOrderId: newId() })
  expect((await orderWith('770001')).lines).toHaveLength(2)
  expect(await scan('770001')).toBe('unpaid')
  const listed = async (state: string) =>
    (
      await venue.imported(
        'a.csv',
        ['Order,Barcode,Event,Row,Seat,Price,Status', `K1,770001,play,1,1-3,20,${state}`],
        '--trial',
      )
    ).said
  expect(await listed('reserved')).toContain('since paid here in full or in part: 1')
  expect(await listed('cancelled')).toContain('1 of them collected separately')
  const later = await imported('b.csv', 'K1,770001,play,1,1-3,20,Ida Varga,paid')
  expect(later).toMatchObject({ said: expect.stringContaining('Check the payment'), written: 0 })
})

it('finds a UPC that a scanner sends as EAN, and the other way round', async () => {
  await imported(
    'a.csv',
    'K1,036000291452,play,1,1,20,Ida Varga,paid',
    'K2,0012345678905,play,1,2,20,Ole Brandt,paid',
  )
  expect([await scan('0036000291452'), await scan('012345678905')]).toEqual(['admitted', 'admitted'])
})

it('does not issue a gift card with a code that the old system has blocked', async () => {
  await venue.imported('a.csv', ['Gift card,Balance,Status', 'G100,20,blocked'])
  const gift = { operationId: newId(), code: 'G100', amountMinor: 10_00, currency: 'EUR' }
  expect(await refusalOf(venue.foyer.staff.codes.issueGift(gift))).toHaveProperty('code')
})

it('erases a note that a later file has added to', async () => {
  const { staff } = venue.foyer
  for (const note of ['Call 07700 900123', 'Aisle'])
    await venue.imported(`${note}.csv`, [
      'Order,Event,Row,Seat,Price,Name,Notes',
      `K1,play,1,1,20,Ida Varga,${note}`,
    ])
  const { buyer: username = '' } = await orderWith('K1')
  await staff.customerRecords.erase({ operationId: newId(), username })
  await expect.poll(async () => JSON.stringify(await orderWith('X00-000001'))).not.toContain('900123')
})

it('keeps the start time that a ticket was sold for when a file is imported after a postponement', async () => {
  const sheet = (note: string) =>
    venue.imported(`${note}.csv`, ['Order,Event,Row,Seat,Price,Notes', `K1,gala,1,1,20,${note}`])
  await sheet('Aisle')
  const [stored] = await allUnder(venue.foyer.keys, keyspace.event.key('gala'))
  const seen = detailsOf(JSON.parse(stored?.value ?? ''))
  const start = new Date(Date.parse(seen.start) + 7 * 86_400_000).toISOString()
  await venue.foyer.staff.events.edit({ eventId: 'gala', seen, wanted: { ...seen, start } })
  expect(await sheet('Late')).toMatchObject({ written: 1 })
  expect((await orderWith('K1')).lines).toMatchObject([{ eventStart: seen.start }])
})

it('reports that a seat is only in a basket', async () => {
  await holdSingle(venue.foyer.staff, 'play', 0)
  expect((await imported('a.csv', 'K1,770001,play,1,1,20,Ida Varga,paid')).said).toContain(
    'but in the basket of',
  )
})

it('reports that a new customer is not given an address that another customer already has', async () => {
  await venue.imported('a.csv', ['Name,Email', 'Ken Lowe,ken@example.org'])
  const { said } = await venue.imported('b.csv', ['Name,Email', 'Pippa Stone,ken@example.org'], '--trial')
  expect(said).toMatch(/another customer has this email address.*Ken Lowe/s)
})

it('treats a corrected name on the same seats as the same booking, and a different name as a double sale', async () => {
  const sheet = (name: string) =>
    venue.imported(`${name}.csv`, ['Name,Event,Row,Seats,Total', `${name},play,1,1-2,40`])
  await sheet('Una Sim')
  expect(await sheet('Una Simm')).toMatchObject({ written: 1, rejected: 0 })
  expect(await sheet('Una Simm')).toMatchObject({ written: 0, unchanged: 1 })
  expect((await orderWith('Simm')).lines).toHaveLength(2)
  expect(await sheet('Ole Brandt')).toMatchObject({ rejected: 1 })
})

it('recognises a customer with an abbreviated street, and counts one that cannot be undone because of a later file', async () => {
  await venue.imported('a.csv', ['Name,Address', 'Ann Lee,9 Corve Street', 'Bo Day,2 Bell Lane'])
  expect(
    await venue.imported('b.csv', ['Name,Address,Phone', 'Ann Lee,9 Corve St,01584 876543']),
  ).toMatchObject({ written: 1 })
  await venue.takenBack('a.csv')
  const { imports } = await venue.foyer.staff.imports.list({})
  expect(imports).toMatchObject([{ made: 0, changed: 1 }, { stayed: 1 }])
})

it('does not refund to a gift card in another currency', async () => {
  const { staff } = venue.foyer
  await venue.imported('g.csv', ['Gift card,Balance,Currency', 'G100,15,GBP'])
  await imported('a.csv', 'K1,770001,play,1,1,20,Ida Varga,paid')
  const refund = { places: [firstSeat], amountMinor: 20_00, to: { method: 'gift', code: 'G100' } as const }
  expect(await refusalOf(staff.orders.refund({ ...stepOn(await orderWith('K1')), ...refund }))).toMatchObject(
    { reason: 'other-currency' },
  )
  expect(await staff.codes.gift({ code: 'G100' })).toMatchObject({ balanceMinor: 15_00 })
})

it('flags a gift card spent by the same amount in both systems, and keeps it after its sale is voided', async () => {
  const { staff } = venue.foyer
  await venue.imported('a.csv', ['Gift card,Balance', 'G100,50'])
  const payments = [{ method: 'gift', code: 'G100', amountMinor: 30_00 } as const]
  const { order } = await staff.selling.commit({ ...(await holdSingle(staff, 'play', 0)), payments })
  expect((await venue.imported('b.csv', ['Gift card,Balance', 'G100,20'])).said).toContain(
    'spent in both systems',
  )
  await staff.orders.void(stepOn(order))
  expect(await venue.takenBack('a.csv')).toMatchObject({ stay: [{ name: 'G100', why: 'has-paid' }] })
})

it('warns about a deposit that has increased in the old system since the balance was paid here', async () => {
  const sheet = (paid: number) =>
    venue.imported(`${paid}.csv`, [
      'Order,Event,Row,Seat,Total,Amount paid,Status',
      `K1,play,1,1,30,${paid},reserved`,
    ])
  await sheet(10)
  await venue.foyer.staff.orders.collect({ ...stepOn(await orderWith('K1')), payments: cash(20_00) })
  expect((await sheet(10)).said).not.toContain('Check the payment')
  expect((await sheet(20)).said).toContain('Check the payment')
})

it('counts a customer whose list still shows the old date as having bought before the postponement', async () => {
  const { staff } = venue.foyer
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,16'])
  const { eventId = '', start: seenStart = '' } =
    (await staff.imports.list({})).venue.performances.find(performance => performance.name === 'gig') ?? {}
  const start = new Date(Date.parse(seenStart) + 7 * 86_400_000).toISOString()
  await staff.cancelling.postpone({ eventId, seenStart, start })
  const sold = [
    'Order,Event,Date,Price,Status',
    'K1,gig,2099-01-01,16,paid',
    'K2,gig,2099-01-08,16,paid',
    'K3,gig,2099-01-01,16,unpaid',
  ]
  expect((await venue.imported('t.csv', sold)).said).toContain(
    'postponed performance. Tell the customers. (2)',
  )
  const giveUp = async (text: string) => {
    const order = await orderWith(text)
    const places = order.lines.map(({ areaId, slot }) => ({ eventId, areaId, slot }))
    return staff.cancelling.giveUp({ ...stepOn(order), eventId, places })
  }
  await giveUp('K1')
  expect((await orderWith('K1')).refunds).toMatchObject([{ amountMinor: 16_00, postponedEventId: eventId }])
  await expect(giveUp('K2')).rejects.toThrow()
  expect((await orderWith('K3')).reservedUntil).toBe(start)
  expect(await venue.imported('t.csv', sold)).toMatchObject({ written: 0 })
})

it('does not refer the manager to a later import when undoing it would not release a used card', async () => {
  const { staff } = venue.foyer
  for (const balance of [40, 30])
    await venue.imported(`${balance}.csv`, ['Gift card,Balance', `G100,${balance}`])
  const payments = [{ method: 'gift', code: 'G100', amountMinor: 30_00 } as const]
  await staff.selling.commit({ ...(await holdSingle(staff, 'play', 0)), payments })
  expect(await venue.takenBack('40.csv')).toMatchObject({ stay: [{ name: 'G100', why: 'changed-here' }] })
})
