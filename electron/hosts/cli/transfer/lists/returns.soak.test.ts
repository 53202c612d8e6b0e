import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { allUnder } from '../../../../cluster/etcd/all-under'
import { keyspace } from '../../../../data/keyspace'
import { answerOf } from '../../../../tools/testing/cli'
import { stepOn } from '../../../../tools/testing/goods-venue'
import type { Importing } from '../../../../tools/testing/importing'
import { cash } from '../../../../tools/testing/terminal'
import { ticketImportsForEachTest } from '../../../../tools/testing/ticket-imports'

let venue: Importing
const { orderWith, scan, agreesWithReportCheck } = ticketImportsForEachTest(answerOf, created => {
  venue = created
})

const file = (...rows: string[]) => ['Order,Sold on,Barcode,Event,Row,Seats,Qty,Price each,Name', ...rows]
const imported = (name: string, ...rows: string[]) =>
  venue.imported(name, file(...rows), '--answers', 'price-of=each')
const seatsOf = async (text: string) => (await orderWith(text)).lines.map(({ slot }) => slot + 1)

it('admits a party with its single barcode after its first seat is returned', async () => {
  await imported('a.csv', 'K1,2025-12-01,770001,play,1,1-3,3,20,Ida Varga')
  await imported('b.csv', 'K1,2025-12-02,,play,1,1,-1,20,Ida Varga')
  expect([await seatsOf('770001'), await scan('770001')]).toEqual([[2, 3], 'admitted'])
})

it('returns more tickets with each negative row, and never the same one twice', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,20'])
  await imported('a.csv', 'K1,2025-12-01,770001,gig,,,5,20,Ida Varga')
  const rows = ['K1,2025-12-02,770001,gig,,,-1,20,Ida Varga', 'K1,2025-12-03,,gig,,,-2,20,Ida Varga']
  const left: number[] = []
  for (const row of [...rows, ...rows]) {
    await imported('b.csv', row)
    left.push((await orderWith('770001')).lines.length)
  }
  expect(left).toEqual([4, 2, 2, 2])
  expect(await imported('c.csv', 'K1,2025-12-01,770001,gig,,,5,20,Ida Varga', ...rows)).toMatchObject({
    written: 0,
  })
  await agreesWithReportCheck()
})

it('counts a ticket added to an order later on the day it was sold', async () => {
  const rows = [
    'K1,2025-12-16,770001,gala,1,1,1,18,Ida Varga',
    'K1,2026-01-02,770002,gala,1,2,1,21,Ida Varga',
  ]
  await imported('a.csv', ...rows.slice(0, 1))
  await imported('b.csv', ...rows)
  const days = await Promise.all(
    ['770001', '770002'].map(async code => (await orderWith(code)).settledAt?.slice(0, 10)),
  )
  expect(days).toEqual(['2025-12-16', '2026-01-02'])
  for (const those of [rows, rows.toReversed()])
    expect(await imported('c.csv', ...those)).toMatchObject({ written: 0 })
})

it('does not restore a ticket for a performance that has since been cancelled', async () => {
  await imported('a.csv', 'K1,2025-12-01,770001,gala,1,1,1,20,Ida Varga')
  await imported('b.csv', 'K1,2025-12-02,770001,gala,1,1,-1,20,Ida Varga')
  await venue.foyer.staff.events.cancel({ eventId: 'gala' })
  expect(await venue.takenBack('b.csv')).toMatchObject({
    undone: 0,
    stay: [{ name: 'X00-000001, K1', why: 'places-gone' }],
  })
})

it.each([
  ['3-5,3', [3, 4, 5]],
  ['3-4,2', [3, 4]],
  ['1-4,4', [1, 2, 3, 4]],
])('moves a party from seats 2 to 4 to %s', async (later, seats) => {
  const party = (those: string) => `K1,2025-12-01,770001,gala,1,${those},20,Ida Varga`
  await imported('a.csv', party('2-4,3'))
  expect(await imported('b.csv', party(later))).toMatchObject({ ok: true })
  expect((await seatsOf('770001')).sort()).toEqual(seats)
  expect(await imported('b.csv', party(later))).toMatchObject({ written: 0, ok: true })
  expect(await venue.takenBack('b.csv')).toMatchObject({ stay: [] })
})

it('lets two tickets of one order swap their seats', async () => {
  const rows = (...seats: number[]) =>
    seats.map((seat, n) => `K1,2025-12-01,77000${n},gala,1,${seat},1,20,Ida Varga`)
  await imported('a.csv', ...rows(1, 2))
  expect(await imported('b.csv', ...rows(2, 1))).toMatchObject({ ok: true })
  expect(await seatsOf('770001')).toEqual([2, 1])
})

it('does not move a customer who has been admitted', async () => {
  await imported('a.csv', 'K1,2025-12-01,770001,play,1,1,1,20,Ida Varga')
  expect(await scan('770001')).toBe('admitted')
  await expect
    .poll(() => allUnder(venue.foyer.keys, keyspace.entry.prefix()), { timeout: 10_000 })
    .toHaveLength(1)
  const { said } = await imported('b.csv', 'K1,2025-12-01,770001,play,1,2,1,20,Ida Varga')
  expect([said, await seatsOf('K1')]).toEqual([
    expect.stringContaining('the customer has been admitted'),
    [1],
  ])
})

it('admits a party with its single barcode after the counter refunds that ticket', async () => {
  await imported('a.csv', 'K1,2025-12-01,770001,play,1,1-2,2,20,Ida Varga')
  const places = [{ eventId: 'play', areaId: 'stalls', slot: 0 }]
  await venue.foyer.staff.orders.refund({
    ...stepOn(await orderWith('K1')),
    places,
    amountMinor: 20_00,
    to: { method: 'transfer' },
  })
  expect(await scan('770001')).toBe('admitted')
  const path = join(venue.folder, 'out.csv')
  await venue.run('export', 'tickets', path)
  expect(await readFile(path, 'utf8')).toContain('770001')
  expect((await venue.run('import', path)).said).toContain('Already imported: 1')
})

it('refunds an old deposit by the chosen method, and the rest by the original method', async () => {
  const { staff } = venue.foyer
  await venue.imported(
    'a.csv',
    ['Order,Event,Row,Seat,Price,Paid', 'K1,gala,1,1,24,4.00'],
    '--answers',
    'part-paid=unpaid',
  )
  await staff.orders.collect({
    ...stepOn(await orderWith('K1')),
    payments: cash(20_00),
  })
  await staff.events.cancel({ eventId: 'gala' })
  await expect.poll(async () => (await orderWith('K1')).refunds, { timeout: 20_000 }).toHaveLength(2)
  const { parties } = await staff.cancelling.concerned({ eventId: 'gala' })
  expect(parties[0]?.money.map(refund => refund.method)).toEqual(['before', 'cash'])
  await staff.orders.paidBack({
    ...stepOn(await orderWith('K1')),
    to: { method: 'transfer' },
    onlyBefore: true,
  })
  expect((await orderWith('K1')).refunds).toMatchObject([
    { method: 'transfer', amountMinor: 4_00, status: 'paid' },
    { method: 'cash', amountMinor: 20_00, status: 'paid' },
  ])
  await agreesWithReportCheck()
})

it('lists a deposit under the performance that was cancelled', async () => {
  await venue.imported(
    'a.csv',
    ['Order,Event,Row,Seat,Price,Paid', 'K1,gala,1,1,24,4.00'],
    '--answers',
    'part-paid=unpaid',
  )
  await venue.foyer.staff.events.cancel({ eventId: 'gala' })
  await expect.poll(async () => (await orderWith('K1')).refunds, { timeout: 20_000 }).toHaveLength(1)
  expect((await venue.run('report', 'due-back')).rows).toMatchObject([{ events: 'gala', due: 4_00 }])
  await agreesWithReportCheck()
})

it('does not report an order as missing when its row is rejected', async () => {
  await imported(
    'a.csv',
    'K1,2025-12-01,770001,gala,1,1,1,20,Ida Varga',
    'K2,2025-12-01,770002,gala,1,2,1,20,Ole Brandt',
  )
  const { said } = await imported(
    'b.csv',
    'K1,2025-12-01,770001,gala,1,1,1,20,Ida Varga',
    'K2,2025-12-01,770009,gala,1,1,1,20,Ole Brandt',
  )
  expect([/taken by Ida/.test(said), /missing from this one/.test(said)]).toEqual([true, false])
})

it('gives a standing ticket its new barcode from a later file, and distinguishes that from an additional ticket', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,9,20'])
  const rows = (...codes: number[]) => codes.map(code => `K1,2025-12-01,${code},gig,,,1,20,Ida Varga`)
  await imported('a.csv', ...rows(770001, 770002))
  await imported('b.csv', ...rows(770091, 770003, 770002))
  expect(
    (await orderWith('K1')).elsewhere?.tickets.map(ticket => [
      ticket.code,
      ticket.formerCodes,
      ticket.isCancelled,
    ]),
  ).toEqual([
    ['770091', ['770001'], undefined],
    ['770002', undefined, undefined],
    ['770003', undefined, undefined],
  ])
})

it('counts the remainder of a party in the totals, and does not label a ticket cancelled by a file as refunded', async () => {
  const { orders } = venue.foyer.staff
  const rows = ['K1,2025-12-01,770001,gala,1,1-3,3,20,Ida Varga', 'K1,2025-12-02,,gala,1,3,-1,20,Ida Varga']
  const refund = async (slot: number) =>
    orders.refund({
      ...stepOn(await orderWith('K1')),
      places: [{ eventId: 'gala', areaId: 'stalls', slot }],
      amountMinor: 20_00,
      to: { method: 'transfer' },
    })
  await imported('a.csv', ...rows.slice(0, 1))
  await imported('b.csv', ...rows)
  await refund(1)
  const one = { tickets: 1, minor: 20_00 }
  expect((await imported('b.csv', ...rows)).proof).toMatchObject([
    { old: { tickets: 2 }, new: one, changedHere: one },
  ])
  await refund(0)
  expect((await imported('b.csv', ...rows)).said).not.toContain('refunded twice')
})

const withSums = (name: string, ...rows: string[]) =>
  venue.imported(name, ['Order,Barcode,Event,Qty,Total,Name', ...rows], '--allow-rejected')
const pricesOf = async (text: string) => (await orderWith(text)).lines.map(line => line.priceMinor)

it('interprets a negative row the same way in a later file as next to its sale', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,40,16'])
  const refunds = ['0,-6', ',-6', ',-32', '-1,-10']
  const sale = (n: number) => `K${n},77000${n},gig,3,48,Guest ${n}`
  const refund = (n: number) => `K${n},77000${n},gig,${refunds[n % 4]},Guest ${n}`
  const [apart, together] = [
    [0, 1, 2, 3],
    [4, 5, 6, 7],
  ]
  const first = await withSums('a.csv', ...[...apart, ...together].map(sale), ...together.map(refund))
  const later = await withSums('b.csv', ...apart.map(refund))
  expect([first, later]).toMatchObject([{ rejected: 2 }, { rejected: 2 }])
  const whole = [16_00, 16_00, 16_00]
  for (const orders of [apart, together])
    expect(await Promise.all(orders.map(n => pricesOf(`77000${n}`)))).toEqual([
      whole,
      whole,
      [16_00],
      [19_00, 19_00],
    ])
  expect(await withSums('c.csv', refund(2), refund(3))).toMatchObject({ written: 0 })
  await withSums('d.csv', 'K3,770003,gig,-1,-19,Guest 3')
  expect(await pricesOf('770003')).toEqual([19_00])
  await agreesWithReportCheck()
})

it('seats a party in the row it specifies, alongside the seats specified by other lines', async () => {
  await imported(
    'a.csv',
    'K1,2025-12-01,770001,play,2,,2,20,Ida Varga',
    'K2,2025-12-01,770002,play,2,1,1,20,Ole Brandt',
  )
  expect((await orderWith('770001')).lines.map(line => line.placeLabel)).toEqual([
    'Row 2, seat 2',
    'Row 2, seat 3',
  ])
})

it('cancels a party’s unused tickets after one member has been admitted', async () => {
  const list = (state: string) => ['Order,Barcode,Event,Row,Seats,Status', `K1,770001,play,1,1-3,${state}`]
  await venue.imported('a.csv', list('paid'))
  expect(await scan('770001')).toBe('admitted')
  expect((await venue.imported('b.csv', list('cancelled'))).said).toContain(
    'some of the party have been admitted',
  )
  expect(await seatsOf('770001')).toEqual([1])
})

it('exports a party’s barcode and admissions, for this venue and for another', async () => {
  await imported('a.csv', 'K1,2025-12-01,770001,play,1,1-3,3,20,Ida Varga')
  expect(await scan('770001')).toBe('admitted')
  const path = join(venue.folder, 'out.csv')
  await venue.run('export', 'tickets', path)
  expect(await venue.run('import', path)).toMatchObject({ written: 0, unchanged: 3 })
  const [headings = '', ...rows] = (await readFile(path, 'utf8')).trim().split(/\r?\n/)
  const another = rows.map(row =>
    row.replace('X00-000001', 'Y1').replace('770001', '770002').replace(',1,', ',2,'),
  )
  expect(await venue.imported('b.csv', [headings, ...another])).toMatchObject({ written: 3, rejected: 0 })
  expect((await orderWith('770002')).elsewhere?.tickets).toMatchObject([
    { code: '770002', isCodeShared: true, wasScanned: true },
    { partyCode: '770002' },
    { partyCode: '770002' },
  ])
})

it('keeps only the admitted members when a later file reduces a party', async () => {
  const list = (count: number, scanned: string) => [
    'Order,Barcode,Event,Qty,Total,Scanned',
    `K1,770001,play,${count},${count * 20},${scanned}`,
  ]
  await venue.imported('a.csv', list(5, '2 of 5'))
  expect((await venue.imported('b.csv', list(1, ''))).said).toContain('some of the party have been admitted')
  expect((await orderWith('770001')).lines).toHaveLength(2)
})

it('does not count a scan undone by an usher as an admission', async () => {
  const { door } = venue.foyer.staff
  await imported(
    'a.csv',
    'K1,2025-12-01,770001,play,1,1,1,20,Ida Varga',
    'K2,2025-12-01,770002,play,1,2,1,20,Ole Brandt',
  )
  await scan('770002')
  const scanId = newId()
  expect(await scan('770001', scanId)).toBe('admitted')
  await door.takeBack({ scanId })
  await expect
    .poll(async () =>
      (await allUnder(venue.foyer.keys, keyspace.entry.prefix())).some(kv => kv.value.includes('takesBack')),
    )
    .toBe(true)
  expect((await venue.takenBack('a.csv')).stay).toMatchObject([
    { name: expect.stringContaining('K2') },
    { name: 'Ole Brandt' },
  ])
})

it('matches a party without seats to the tickets that the venue has not refunded', async () => {
  const sheet = (name: string, figures: string) =>
    venue.imported(name, ['Order,Barcode,Event,Tickets,Total', `K1,770001,play,${figures}`])
  await sheet('a.csv', '3,60')
  const order = await orderWith('K1')
  const places = order.lines.slice(0, 1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  await venue.foyer.staff.orders.refund({
    ...stepOn(order),
    places,
    amountMinor: 20_00,
    to: { method: 'cash' },
  })
  const { said, proof } = await sheet('b.csv', '2,40')
  expect(said).toContain('Already imported: 1')
  expect(said).not.toContain('missing from this one')
  expect(proof).toMatchObject([{ old: { tickets: 2 }, new: { tickets: 2 } }])
})

it('finds no changes in its own export of a standing party whose first ticket was reprinted', async () => {
  await venue.imported('p.csv', ['Event,Start,Capacity,Price', 'gig,2099-01-01 20:00,5,20'])
  await venue.imported('a.csv', ['Order,Barcode,Event,Section,Tickets,Total', 'K1,770001,gig,Floor,3,60'])
  const order = await orderWith('K1')
  const places = order.lines.slice(0, 1).map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot }))
  await venue.foyer.staff.paper.reprint({ ...stepOn(order), places })
  const path = join(venue.folder, 'own.csv')
  await venue.run('export', 'tickets', path)
  const { said } = await venue.imported('b.csv', (await readFile(path, 'utf8')).trim().split('\r\n'))
  expect(said).toContain('Already imported: 3')
  expect(said).not.toContain('missing from this one')
})
