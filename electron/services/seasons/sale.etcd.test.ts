import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { newId } from '#shared/base/ids'
import { withSharesOf } from '#shared/events/price-terms'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { checkFigures } from '../../checks/report-check'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { readNow } from '../../data/warehouse/read-now'
import { refusalOf, startFoyer, type TestFoyer } from '../../tools/testing/foyer'
import { stepOn } from '../../tools/testing/goods-venue'
import { openHall } from '../../tools/testing/hall'
import { quietLog } from '../../tools/testing/log'
import { printedPages } from '../../tools/testing/printed-pdf'
import { datesOf, holdSingle, openDates, openPackage } from '../../tools/testing/season-venue'
import { cash, newSale } from '../../tools/testing/terminal'

const dates = datesOf('spring')
const [first = '', second = '', third = ''] = dates

let foyer: TestFoyer
beforeEach(async () => {
  foyer = await startFoyer(async keys => {
    await openDates(keys, dates)
    // Another plan with longer rows, so the same seat has a different slot.
    await openHall(keys, { eventId: 'wide', rows: 3, blocks: [8] })
    const kv = await keys.get(keyspace.ticketType.key(third, 'stalls'))
    if (!kv) throw new Error('The third date is not on sale')
    const prices = [{ priceType: 'adult', name: 'Adult', priceMinor: 45_00 }]
    const later = { ...keyspace.ticketType.read(kv), prices, salesFrom: '2099-01-01T00:00:00.000Z' }
    await keys.txn({ compare: [], success: [put(kv.key, keyspace.ticketType.encode(later))] })
  })
})
afterEach(() => foyer[Symbol.asyncDispose]())

const placeOf = ({ eventId, areaId, slot }: TicketLine) => ({ eventId, areaId, slot })
const claims = async () => (await foyer.keys.range('claim:', 'claim:~')).kvs.length

it('sells one seat on all dates, even before they go on sale, and splits the price in proportion to the single-ticket prices', async () => {
  const { sell, requestOf } = await openPackage(foyer.staff, 'spring', dates)
  const order = await sell(requestOf(7, ['adult', 'child']))
  expect(order.lines.map(line => [line.eventId, line.slot, line.priceMinor])).toEqual([
    [first, 7, 20_00],
    [first, 8, 8_00],
    [second, 7, 20_00],
    [second, 8, 8_00],
    [third, 7, 30_00],
    // The third date has no child price, so its full price applies.
    [third, 8, 24_00],
  ])
  expect(order.totalMinor).toBe(110_00)
  expect(await refusalOf(holdSingle(foyer.staff, third, 0))).toMatchObject({ reason: 'not-yet' })

  await foyer.staff.events.cancel({ eventId: second })
  const refunds = async () => (await foyer.staff.orders.get({ orderId: order.orderId })).refunds
  await expect.poll(refunds).toMatchObject([{ status: 'due', amountMinor: 28_00 }])
  expect(await refusalOf(sell(requestOf(0)))).toMatchObject({ code: 'NOT_ON_SALE', reason: 'cancelled' })
  expect((await checkFigures(foyer.keys, quietLog)).differences).toEqual([])
})

it('finds a seat by name on another plan, and proposes the nearest seats for a date when it is taken', async () => {
  const { staff } = foyer
  const { requestOf, sell } = await openPackage(staff, 'mixed', [first, second, 'wide'])
  await holdSingle(staff, second, 7)
  await expect
    .poll(async () => (await staff.seasons.map(datesFor(requestOf()))).areas.stalls)
    .toBe('aaaaaaamaaaaaaaaaa')
  const best = await staff.seasons.propose(requestOf(undefined, ['adult', 'adult']))
  expect(best.people.flatMap(person => person.oddNights)).toEqual([])
  const { lines } = await sell(requestOf(7))
  expect(lines.map(line => line.placeLabel)).toEqual([
    lines[0]?.placeLabel,
    expect.stringMatching(/^Row 2, seat [13]$/),
    lines[0]?.placeLabel,
  ])
  expect(lines[2]?.slot).toBe(9)
})
const datesFor = ({ packageId, eventIds }: { packageId: string; eventIds: string[] }) => ({
  packageId,
  eventIds,
})

it('holds all dates or none, when one is sold out or another sale takes the seat', async () => {
  const { staff } = foyer
  const { requestOf } = await openPackage(staff, 'spring', dates)
  const seen = await staff.seasons.propose(requestOf(3))
  const [asPackage, single] = await Promise.allSettled([
    staff.seasons.hold({ ...requestOf(3), ...newSale(), isOnCard: false, seen }),
    holdSingle(staff, second, 3),
  ])
  expect([asPackage.status, single.status].sort()).toEqual(['fulfilled', 'rejected'])
  const before = await claims()
  expect(before).toBe(asPackage.status === 'fulfilled' ? 3 : 1)

  for (let slot = 0; slot < 18; slot++) if (slot !== 3) await holdSingle(staff, second, slot)
  await expect
    .poll(() => refusalOf(staff.seasons.hold({ ...requestOf(), ...newSale(), isOnCard: false })))
    .toMatchObject({ code: 'SEASON_REFUSED', reason: 'sold-out' })
  expect(await claims()).toBe(before + 17)
})

it('sells any two of three dates, but no more and no fewer', async () => {
  const { staff } = foyer
  const { requestOf } = await openPackage(staff, 'pick', dates, { choose: 2 })
  expect(await refusalOf(staff.seasons.propose(requestOf()))).toMatchObject({ reason: 'dates' })
  const sale = newSale()
  const { lines } = await staff.seasons.hold({
    ...requestOf(),
    ...sale,
    eventIds: [third, first],
    isOnCard: false,
  })
  expect(lines.map(line => line.priceMinor)).toEqual([28_00, 42_00])
  const retyped = {
    basketId: sale.basketId,
    places: lines.slice(0, 1).map(placeOf),
    ticketType: 'stalls',
    priceType: 'child',
  }
  expect(await refusalOf(staff.selling.retype(retyped))).toMatchObject({ reason: 'whole' })
  await staff.selling.drop({ basketId: sale.basketId, places: lines.slice(1).map(placeOf) })
  expect(await refusalOf(staff.selling.commit({ ...sale, payments: cash(28_00) }))).toMatchObject({
    code: 'PRICE_NOT_MET',
    rule: 'season',
  })
})

it('keeps a date’s saving through an exchange', async () => {
  const { staff } = foyer
  const { sell, requestOf } = await openPackage(staff, 'spring', dates)
  const order = await sell(requestOf(0))
  const { basketId } = await holdSingle(staff, 'wide', 5)
  const changed = await staff.orders.exchange({
    ...stepOn(order),
    basketId,
    from: order.lines.slice(0, 1).map(placeOf),
    payments: [],
  })
  const kept = keptLines(changed)
  expect([changed.totalMinor, kept.find(line => line.eventId === 'wide')?.priceMinor]).toEqual([70_00, 20_00])

  // Exchanging for a cheaper ticket refunds the difference, and exchanging back costs the same amount.
  const [given] = kept.filter(line => line.eventId === third)
  if (!given) throw new Error('The third date is gone')
  const thereAndBack = (priceMinor: number) => {
    const cheaper = withSharesOf([given], [{ ...given, season: undefined, priceMinor }])
    const back = withSharesOf(cheaper, [{ ...given, season: undefined, priceMinor: 45_00 }])
    return [...cheaper, ...back].map(line => line.priceMinor)
  }
  expect([thereAndBack(39_00), thereAndBack(8_00)]).toEqual([
    [24_00, 30_00],
    [0, 30_00],
  ])
})

it('splits a reservation between season tickets, and never within one', async () => {
  const { staff } = foyer
  const { requestOf } = await openPackage(staff, 'spring', dates)
  const sale = newSale()
  const { lines } = await staff.seasons.hold({
    ...requestOf(0, ['adult', 'child']),
    ...sale,
    isOnCard: false,
  })
  await staff.selling.reserve({
    ...sale,
    customerName: 'Ada',
    until: new Date(Date.now() + 3_600_000).toISOString(),
  })
  const split = (chosen: TicketLine[]) =>
    staff.orders.splitReservation({ orderId: sale.orderId, newOrderId: newId(), places: chosen.map(placeOf) })
  expect(await refusalOf(split(lines.filter(line => line.eventId === first)))).toMatchObject({
    reason: 'whole',
  })
  await startSoon(first, 2 * 3_600_000)
  await staff.orders.deposit({ orderId: sale.orderId, operationId: newId(), payments: cash(10_00) })
  const part = await split(lines.filter(line => line.slot === 0))
  expect(part.totalMinor).toBe(70_00)
  expect(Date.parse(part.reservedUntil ?? '') - Date.now(), 'until the first date').toBeLessThan(
    2 * 3_600_000,
  )
})

/** A door only loads today's and tomorrow's performances. */
async function startSoon(eventId: string, inMs = 20 * 60_000) {
  const kv = await foyer.keys.get(keyspace.event.key(eventId))
  if (!kv) throw new Error(`There is no ${eventId}`)
  const soon = { ...keyspace.event.read(kv), start: new Date(Date.now() + inMs).toISOString() }
  await foyer.keys.txn({ compare: [], success: [put(kv.key, keyspace.event.encode(soon))] })
}

it('names the subscriber on the card, and the donor on the receipt', async () => {
  const { staff } = foyer
  const { sell, requestOf } = await openPackage(staff, 'spring', dates)
  await staff.customers.create({ username: 'ada', name: 'Ada Byrne' })
  const order = await sell(requestOf(0), { isOnCard: true, buyer: 'ada' })
  const goods = [{ kind: 'donation' as const, priceMinor: 5_00 }]
  const places = order.lines.slice(0, 1).map(placeOf)
  await staff.orders.refund({
    orderId: order.orderId,
    operationId: newId(),
    places,
    amountMinor: 20_00,
    to: { method: 'donation' },
  })
  const orderId = newId()
  await staff.selling.sellGoods({ orderId, currency: 'EUR', goods, payments: cash(5_00), buyer: 'ada' })
  for (const asked of [
    { orderId: order.orderId, what: 'tickets' },
    { orderId, what: 'receipt' },
    { orderId: order.orderId, what: 'refund' },
  ] as const) {
    const [page] = await printedPages(Buffer.from((await staff.paper.pdf(asked)).base64, 'base64'))
    expect(page?.text, asked.what).toContain('AdaByrne')
    expect(page?.text).not.toContain('−€20')
  }
})

it('shows a season ticket as one item on the receipt, even with a different seat on one date', async () => {
  const { sell, requestOf } = await openPackage(foyer.staff, 'spring', dates)
  await holdSingle(foyer.staff, second, 0)
  await expect
    .poll(async () => (await foyer.staff.seasons.propose(requestOf(0))).people[0]?.oddNights)
    .toHaveLength(1)
  const { orderId } = await sell(requestOf(0))
  const { base64 } = await foyer.staff.paper.pdf({ orderId, what: 'receipt' })
  const [page] = await printedPages(Buffer.from(base64, 'base64'))
  expect(page?.text).toMatch(/row1:1.*:Stalls,row\d:\d/)
  expect(page?.text).not.toContain('€20.00')
})

it('reprices a season ticket as a whole', async () => {
  const { requestOf } = await openPackage(foyer.staff, 'spring', dates)
  const sale = newSale()
  const { lines } = await foyer.staff.seasons.hold({ ...requestOf(0), ...sale, isOnCard: false })
  const step = {
    operationId: newId(),
    basketId: sale.basketId,
    reason: 'Friend',
    places: lines.slice(2).map(placeOf),
  }
  const basket = await foyer.staff.selling.reprice({ ...step, priceMinor: 35_00 })
  expect(basket.lines.map(line => line.priceMinor)).toEqual([10_00, 10_00, 15_00])
  await foyer.staff.selling.commit({ ...sale, payments: cash(35_00) })
  expect((await checkFigures(foyer.keys, quietLog)).differences).toEqual([])
})

it('prints one card that admits once on each date, until it is reprinted', async () => {
  const { staff } = foyer
  const { sell, requestOf } = await openPackage(staff, 'spring', dates)
  await staff.customers.create({ username: 'ida', name: 'Ida Marsh' })
  const order = await sell(requestOf(0), { isOnCard: true, buyer: 'ida' })
  await startSoon('wide')
  const cardOf = async () => {
    const { base64 } = await staff.paper.pdf({ orderId: order.orderId, what: 'tickets' })
    return (await printedPages(Buffer.from(base64, 'base64'))).flatMap(page => page.codes)
  }
  async function scan(eventId: string, code = '') {
    await vi.waitFor(() => staff.door.open({ eventId, admitsSales: false }), 10_000)
    const { verdicts } = await staff.door.scan({ scanId: newId(), way: 'in', readings: [code] })
    return verdicts[0]?.result
  }
  const [card = '', ...more] = await cardOf()
  expect(more).toEqual([])
  await scan('wide', card)
  expect((await staff.door.scan({ scanId: newId(), way: 'in', readings: [card] })).verdicts).toMatchObject([
    { result: 'other-performance', name: 'Ida Marsh', performance: { eventId: first } },
  ])
  for (const eventId of dates) await startSoon(eventId)
  expect([
    await scan(first, card),
    await scan(first, card),
    await scan(second, card),
    await scan('wide', card),
  ]).toEqual(['admitted', 'already-in', 'admitted', 'other-performance'])
  await staff.paper.reprint({ ...stepOn(order), places: order.lines.slice(0, 1).map(placeOf) })
  const [again] = await cardOf()
  expect([await scan(third, card), await scan(third, again)]).toEqual(['replaced', 'admitted'])
})

it('keeps a chosen seat when the dates change, and removes an unpaid donation', async () => {
  const { staff } = foyer
  const { requestOf } = await openPackage(staff, 'any', [first, second, 'wide'], { choose: 2 })
  const at = { areaId: 'stalls', slot: 9, name: 'stalls\nrow 2, seat 2' }
  const { people } = await staff.seasons.propose({ ...requestOf(), eventIds: [first, second], at })
  expect(people[0]?.seat).toMatchObject({ slot: 7 })

  const goods = [{ kind: 'donation' as const, priceMinor: 50_00 }]
  const until = new Date(Date.now() + 3_600_000).toISOString()
  const { order } = await staff.selling.reserve({
    ...(await holdSingle(staff, first, 0)),
    goods,
    until,
    customerName: 'Ada',
  })
  const filter = { currency: 'EUR', from: '2020-01-01', until: '2099-01-01' }
  const { reports } = await readNow(foyer.keys, { names: ['overview'], filter }, quietLog)
  expect(reports[0]?.rows[0]?.[6], 'what is reserved of tickets').toBe(30_00)
  const changed = await staff.orders.changeReservation({ ...stepOn(order), withoutDonations: true })
  expect([order.totalMinor, changed.totalMinor, changed.goods]).toEqual([80_00, 30_00, undefined])
})

it('changes a reserved season ticket to another of its package’s price types, only as a whole', async () => {
  const { staff } = foyer
  const { requestOf } = await openPackage(staff, 'spring', dates)
  const { basketId, orderId } = newSale()
  const { lines } = await staff.seasons.hold({
    ...requestOf(0, ['adult', 'adult']),
    basketId,
    orderId,
    isOnCard: true,
  })
  await staff.selling.reserve({
    basketId,
    orderId,
    customerName: 'Ada',
    until: new Date(Date.now() + 3_600_000).toISOString(),
  })
  const retype = (chosen: TicketLine[]) =>
    staff.orders.changeReservation({
      orderId,
      operationId: newId(),
      retype: { places: chosen.map(placeOf), priceType: 'child' },
    })
  const own = lines.filter(line => line.slot === 0)
  expect(await refusalOf(retype(own.slice(1)))).toMatchObject({ code: 'NOT_FOUND' })
  await retype(own)
  const order = await staff.orders.get({ orderId })
  expect(order.totalMinor).toBe(70_00 + 40_00)
  // The last date only has an adult price.
  expect(order.lines.filter(line => line.slot === 0)).toMatchObject(
    [8_00, 8_00, 24_00].map(priceMinor => ({ priceMinor, season: { priceType: 'child', card: 1 } })),
  )
})

it('excludes a donation from the tax on the receipt, and on the receipt for a donated refund', async () => {
  const { staff } = foyer
  const { selling: seen } = await staff.settings.read()
  await staff.settings.setSelling({ seen, wanted: { ...seen, tax: { name: 'VAT', basisPoints: 2_500 } } })
  await expect.poll(async () => (await staff.system.welcome()).charges?.tax).toBeDefined()
  const goods = [{ kind: 'donation' as const, priceMinor: 4_00 }]
  const { order } = await staff.selling.commit({
    ...(await holdSingle(staff, first, 0)),
    goods,
    payments: cash(34_00),
  })
  const { orderId } = order
  const textOf = async (what: 'receipt' | 'refund') =>
    (await printedPages(Buffer.from((await staff.paper.pdf({ orderId, what })).base64, 'base64')))[0]?.text
  expect(await textOf('receipt')).toMatch(/€24.00.*Donation\(notax\).*€4.00/s)
  await staff.orders.refund({
    orderId,
    operationId: newId(),
    places: order.lines.map(placeOf),
    amountMinor: 30_00,
    to: { method: 'donation' },
  })
  expect((await textOf('refund'))?.match(/Includes|Donated/g)).toEqual(['Includes', 'Donated'])
})

it('prints a separate ticket alongside the card for a reservation’s second seat on one date', async () => {
  const { staff } = foyer
  const { requestOf } = await openPackage(staff, 'spring', dates)
  const sale = newSale()
  const { orderId } = sale
  const { lines } = await staff.seasons.hold({ ...requestOf(0), ...sale, isOnCard: true })
  await staff.selling.reserve({
    ...sale,
    customerName: 'Ada',
    until: new Date(Date.now() + 3_600_000).toISOString(),
  })
  const { basketId } = await holdSingle(staff, first, 5)
  await staff.orders.changeReservation({
    orderId,
    operationId: newId(),
    basketId,
    without: lines.slice(1, 2).map(placeOf),
  })
  const onFirst = (await staff.orders.get({ orderId })).lines.filter(line => line.eventId === first)
  expect(onFirst.map(line => line.season?.card)).toEqual([1, undefined])
})

it('flags a date added to a package after a season ticket was sold, until its owner has a ticket for it', async () => {
  const { staff } = foyer
  const { sell, requestOf, terms } = await openPackage(staff, 'spring', dates.slice(1))
  const { username: buyer } = await staff.customers.create({ username: 'ada', name: 'Ada Byrne' })
  await sell(requestOf(0), { buyer })
  await staff.seasons.set({
    operationId: newId(),
    packageId: 'spring',
    seen: terms,
    wanted: { ...terms, eventIds: [...dates] },
  })
  const subscribers = async () => (await staff.seasons.subscribers({ packageId: 'spring' })).subscribers
  await expect.poll(subscribers).toMatchObject([{ lacks: dates.slice(0, 1) }])
  const sale = await holdSingle(staff, first, 0)
  await staff.selling.commit({ ...sale, buyer, payments: cash(30_00) })
  expect(await subscribers()).toMatchObject([{ lacks: [] }])
})
