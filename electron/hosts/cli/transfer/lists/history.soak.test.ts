import { expect, it } from 'vitest'
import type { PlanSeat } from '#shared/halls/plan'
import { gridPlan } from '#shared/testing/grid-plan'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import { publishPlan } from '../../../../tools/testing/halls'
import type { Importing } from '../../../../tools/testing/importing'
import { holdSingle } from '../../../../tools/testing/season-venue'
import { cash, startTerminal } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'
import { openSmallVenue, smallVenue } from '../../../../tools/testing/venue'
import { workerCluster } from '../../../../tools/testing/worker-cluster'

let venue: Importing
const { orderWith } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

it.each(['770001', ''])(
  'records a party with the barcode “%s” as moved, and cancels none of its tickets',
  async code => {
    const party = (seats: string) => [
      'Order,Barcode,Event,Row,Seats,Total,Name',
      `K1,${code},gala,1,${seats},40,Ida Varga`,
    ]
    await venue.imported('a.csv', party('1-2'))
    await venue.imported('b.csv', party('3-4'))
    expect((await orderWith('K1')).elsewhere).toMatchObject({
      tickets: [{ slot: 2 }, { slot: 3 }],
      changes: [{ moved: [{}, {}], added: 0, moreMinor: 0 }],
    })
  },
)

it('records what a later file adds to a deposit, and asks when it reaches the full price', async () => {
  const reserved = (paid: number) => [
    'Order,Event,Row,Seats,Total,Amount paid,Status',
    `K1,gala,1,1-2,40,${paid},Reserved`,
  ]
  for (const paid of [10, 30]) await venue.imported(`${paid}.csv`, reserved(paid))
  expect((await orderWith('K1')).elsewhere?.changes).toMatchObject([{ depositMinor: 20_00 }])
  expect(await venue.imported('40.csv', reserved(40))).toMatchObject({ written: 0, ok: false })
  await venue.imported('40.csv', reserved(40), '--answers', 'paid-in-full=paid')
  expect((await orderWith('K1')).status).toBe('sold')
})

it('stores a buyer’s old customer number, so that a later file finds her at a new address', async () => {
  const people = (email: string) => ['Customer ID,Name,Email', `1014,Ida Varga,${email}`]
  await venue.imported('t.csv', ['Order,Event,Row,Seat,Name,Email', 'K1,gala,1,1,Ida Varga,ida@example.org'])
  await venue.imported('a.csv', people('ida@example.org'))
  expect(await venue.imported('a.csv', people('ida@example.org'))).toMatchObject({ written: 0 })
  await venue.imported('b.csv', people('varga@example.org'))
  expect((await orderWith('varga@example.org')).number).toBe('X00-000001')
})

it('updates the prices and text of a draft that has tickets, but not its time', async () => {
  const programme = (rest: string) => [
    'ID,Event,Capacity,Start,Price,Description',
    `7,talk,5,2099-01-03 ${rest}`,
  ]
  await venue.imported('p.csv', programme('20:00,TBC,'))
  await venue.imported('t.csv', ['Order,Event,Qty', 'K1,talk,1'])
  expect(await venue.imported('q.csv', programme('20:00,12,'))).toMatchObject({ written: 1 })
  const { said } = await venue.imported('r.csv', programme('20:00,12,With slides'), '--trial')
  expect(said).toContain('Updated: 1')
  await venue.imported('r.csv', programme('20:00,12,With slides'))
  expect(await venue.imported('s.csv', programme('21:00,12,With slides'))).toMatchObject({ written: 0 })
  expect(await venue.takenBack('r.csv')).toMatchObject({ undone: 1 })
  expect(await venue.takenBack('q.csv')).toMatchObject({ undone: 0 })
})

it('keeps namesakes with different phone numbers separate, within a file and across files', async () => {
  const booked = (...rows: string[]) => [
    'Name,Phone,Event,Row,Seats,Amount',
    ...rows.map(row => `Ida Varga,030 555000${row},20`),
  ]
  const [one, two] = ['1,gala,1,1', '2,gala,1,2']
  await venue.imported('a.csv', booked(one, two))
  expect(await venue.imported('a.csv', booked(two, one))).toMatchObject({ written: 0, unchanged: 2 })
  await venue.imported('b.csv', booked('3,gala,1,3'))
  for (const n of [1, 2, 3])
    expect((await orderWith(`030 555000${n}`)).lines).toMatchObject([{ slot: n - 1 }])
})

it('moves a ticket without a seat number to the area that a later file names', async () => {
  await openSmallVenue(venue.foyer.keys)
  for (const area of ['Hall', 'Floor'])
    expect(
      await venue.imported(`${area}.csv`, [
        'Order,Barcode,Event,Section,Price',
        `K1,770001,A Recital,${area},20`,
      ]),
    ).toMatchObject({ written: 1 })
  expect((await orderWith('K1')).lines).toMatchObject([{ areaId: smallVenue.floor.areaId }])
})

it('takes a performance off sale when a later programme lists it as postponed', async () => {
  const programme = (state: string) => [
    'Event,Capacity,Start,Price,Status',
    `talk,5,2099-01-03 20:00,12,${state}`,
  ]
  await venue.imported('p.csv', programme('On sale'))
  expect(await venue.imported('q.csv', programme('Postponed'))).toMatchObject({ written: 1 })
  const { entries } = await venue.foyer.staff.imports.all({ kind: 'events' })
  expect(entries.at(-1)).toMatchObject({ name: 'talk', isOnSale: false })
})

it('splits a row’s total by the venue’s prices if they add up to it, and finds a barcode without its hyphens', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price,Child', 'gig,2099-01-01 20:00,9,16,9'])
  const sold = [
    'Order,Barcode,Event,Tickets,Total',
    'K1,5500-1234-0001,gig,2 Adult + 1 Child,41',
    'K2,,gig,1 Adult + 1 Child,20',
  ]
  expect((await venue.imported('t.csv', sold)).said).toContain('Adult €16.00, Child €9.00')
  const pricesOf = async (text: string) => (await orderWith(text)).lines.map(line => line.priceMinor)
  expect([await pricesOf('550012340001'), await pricesOf('K2')]).toEqual([
    [16_00, 16_00, 9_00],
    [10_00, 10_00],
  ])
  expect(await venue.imported('t.csv', sold)).toMatchObject({ written: 0 })
})

it('records an import as undone even if a later import keeps part of it', async () => {
  const sold = (seat: number) => ['Order,Event,Row,Seat', 'K1,gala,1,1', `K2,gala,1,${seat}`]
  for (const seat of [2, 3]) await venue.imported(`${seat}.csv`, sold(seat))
  await venue.takenBack('2.csv')
  const { imports } = await venue.foyer.staff.imports.list({})
  expect(imports.find(record => record.fileName === '2.csv')).toMatchObject({ state: 'done', stayed: 1 })
})

it('keeps both prices when two columns could be the same price type', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price,Kids,Child', 'gig,2099-01-01 20:00,9,16,7,4'])
  const { entries } = await venue.foyer.staff.imports.all({ kind: 'events' })
  expect(entries.at(-1)).toMatchObject({
    otherPrices: [
      { name: 'Kids', priceMinor: 7_00 },
      { name: 'Child', priceMinor: 4_00 },
    ],
  })
})

it('leaves an order with its customer if another list uses its number with a different name and barcode', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,16'])
  const sold = (rest: string) => ['Order,Event,Name,Barcode', `2007,gig,${rest}`]
  await venue.imported('a.csv', sold('Ida Varga,880041'))
  await venue.imported('b.csv', sold('Ole Brandt,990041'))
  for (const [name, code] of [
    ['Varga', '880041'],
    ['Brandt', '990041'],
  ] as const)
    expect((await orderWith(name)).elsewhere?.tickets).toMatchObject([{ code }])
})

it('removes an imported price type with the last performance that uses it, and keeps the venue’s own', async () => {
  const listed = async () =>
    (await venue.foyer.staff.events.lists({})).priceTypes.map(priceType => priceType.name)
  const before = await listed()
  const programme = (name: string, day: string) =>
    venue.imported(`${name}.csv`, [
      'Event,Start,Capacity,Price,Child,Student',
      `${name},${day} 20:00,9,16,4,7`,
    ])
  await programme('gig', '2099-01-01')
  await programme('recital', '2099-01-02')
  await venue.takenBack('gig.csv')
  await expect.poll(listed).toContain('Student')
  await venue.takenBack('recital.csv')
  await expect.poll(listed).not.toContain('Student')
  expect(await listed()).toEqual(expect.arrayContaining(before))
})

it('flags a price missing its decimal point, and a total with no quantity that exceeds one ticket’s price', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,16'])
  const { said } = await venue.imported(
    't.csv',
    ['Order,Event,Total', 'K1,gig,1600', 'K2,gig,48', 'K3,gig,16'],
    '--trial',
  )
  expect(said).toMatch(/over ten times the highest price.*point\. K1: 1600/)
  expect(said).toMatch(/admits one person.*\(2\).*K2: 48/)
})

it('treats a senior ticket as a concession if the venue has no senior price', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price,Concession', 'gig,2099-01-01 20:00,9,16,12'])
  await venue.imported('t.csv', ['Order,Event,Type,Price', 'K1,gig,Senior,12'])
  expect((await orderWith('K1')).lines).toMatchObject([{ priceType: 'concession' }])
})

it('reports that a performance with customers stays on sale, and that a blocked card is valid again', async () => {
  const programme = (state: string) => [
    'Event,Start,Capacity,Price,Status',
    `gig,2099-01-01 20:00,9,16,${state}`,
  ]
  await venue.imported('p.csv', programme('On sale'))
  await venue.imported('t.csv', ['Order,Event,Price', 'K1,gig,16'])
  expect((await venue.imported('q.csv', programme('Cancelled'))).said).toContain('but still on sale here')
  const cards = (state: string) => ['Gift card,Balance,Status', `G100,40,${state}`]
  for (const state of ['active', 'lost']) await venue.imported(`${state}.csv`, cards(state))
  expect((await venue.imported('again.csv', cards(''), '--trial')).said).toContain('Valid again')
})

it('adds a party with another barcode to its order, if the file only adds', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,16'])
  const party = (rest: string) => ['Order,Event,Barcode,Tickets,Total', `K1,gig,${rest}`]
  await venue.imported('a.csv', party('6001000,3,48'))
  for (const name of ['b.csv', 'c.csv'])
    await venue.imported(name, party('6002000,2,32'), '--answers', 'later-file=adds')
  const { tickets = [] } = (await orderWith('K1')).elsewhere ?? {}
  expect(tickets.map(ticket => ticket.code ?? ticket.partyCode)).toEqual([
    '6001000',
    '6001000',
    '6001000',
    '6002000',
    '6002000',
  ])
})

it('lists the prices that it skips for a performance whose time has changed', async () => {
  const programme = (rest: string) => ['ID,Event,Capacity,Start,Price,Child', `7,gig,9,2099-01-01 ${rest}`]
  await venue.imported('p.csv', programme('20:00,16,5'))
  expect((await venue.imported('q.csv', programme('20:30,16,6'), '--trial')).said).toMatch(
    /Not imported: .*Child €6.00/,
  )
})

it('counts all tickets of an order whose payment is reversed by an undo, and prices an unpaid reservation', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,16'])
  const sold = (rest: string) => ['Order,Event,Tickets,Amount paid,Status', `K1,gig,${rest}`]
  await venue.imported('a.csv', sold('3,0,reserved'))
  expect((await orderWith('K1')).totalMinor).toBe(48_00)
  await venue.imported('b.csv', sold('2,32,paid'))
  expect(await venue.takenBack('b.csv')).toMatchObject({ undone: 3, restored: 3 })
})

it('does not duplicate an order changed here when a later file has it with a different date and barcode', async () => {
  const sold = (rest: string) => [
    'Order,Name,Seats,Total,Event,Barcode',
    `K1,Mo Mann,Row 1 Seats 1-3,60,${rest}`,
  ]
  await venue.imported('a.csv', sold('gala,770001'))
  const order = await orderWith('K1')
  const places = [{ eventId: 'gala', areaId: 'stalls', slot: 2 }]
  await venue.foyer.staff.orders.refund({
    ...stepOn(order),
    places,
    amountMinor: 20_00,
    to: { method: 'transfer' },
  })
  const later = await venue.imported('b.csv', sold('next-1,770003'))
  expect(later).toMatchObject({ written: 0, said: expect.stringContaining('Different here') })
  const other = await venue.imported('c.csv', ['Order,Event,Row,Seat', 'K2,gala,2,1'], '--trial')
  expect(other.said.match(/770001/g), 'only one of its tickets has the barcode').toHaveLength(1)
})

it('shows the old and new doors times', async () => {
  const programme = (doors: string) => ['Event,Capacity,Start,Doors', `gig,9,2099-01-01 20:00,${doors}`]
  await venue.imported('p.csv', programme('19:00'))
  expect((await venue.imported('q.csv', programme('19:30'), '--trial')).said).toContain(
    'Changed: Doors 19:00 → 19:30',
  )
})

it('counts the tickets that remain after an undo as they were in their own import', async () => {
  const sold = (seats: string) => ['Order,Event,Row,Seats', `K1,gala,1,${seats}`]
  for (const seats of ['1-3', '1-4']) await venue.imported(`${seats}.csv`, sold(seats))
  await venue.takenBack('1-3.csv')
  const { imports } = await venue.foyer.staff.imports.list({})
  expect(imports.find(record => record.fileName === '1-3.csv')).toMatchObject({ stayed: 3 })
})

it('recognises a partly used voucher by its remaining uses', async () => {
  const list = (uses: number) => ['Promo code,Discount,Max uses', `FIVER,5%,${uses}`]
  await venue.imported('a.csv', list(20))
  const { staff } = venue.foyer
  await staff.selling.commit({
    ...(await holdSingle(staff, 'play', 0)),
    vouchers: ['FIVER'],
    payments: cash(28_50),
  })
  expect((await venue.imported('b.csv', list(19), '--trial')).said).toContain('the same reduced balance')
  expect((await venue.imported('b.csv', list(5), '--trial')).said).toContain('Different here')
})

it('reports that a new voucher has the same code as a gift card', async () => {
  await venue.imported('a.csv', ['Gift card,Balance', 'GV-0001,20'])
  expect((await venue.imported('b.csv', ['Promo code,Discount', 'GV-0001,5%'], '--trial')).said).toContain(
    'has the same code as',
  )
})

it('gives a wheelchair user a wheelchair space, and the carer the seat beside it', async () => {
  const marks: Record<string, Partial<PlanSeat>> = {
    's1-2-1': { kind: 'wheelchair' },
    's1-2-2': { kind: 'companion', companionOf: 's1-2-1' },
  }
  await using till = await startTerminal(await workerCluster(), {
    id: 'T02',
    namespace: venue.foyer.keys.namespace,
  })
  await publishPlan(till.halls, gridPlan({ rows: 2, seats: 4, change: seat => ({ ...marks[seat.seatId] }) }))
  const { venue: terms } = await venue.foyer.staff.imports.list({})
  await venue.imported('p.csv', [
    'Event,Start,Location,Price',
    `gig,2099-01-01 20:00,${terms.layouts[0]?.hall},16`,
  ])
  await venue.imported('a.csv', ['Order,Event,Type,Qty,Total', 'K1,gig,Wheelchair + carer,2,16'])
  expect((await orderWith('K1')).lines.map(line => line.seatKind)).toEqual(['wheelchair', 'companion'])
})
