import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { lossesAt } from '#shared/cancelling/called-off'
import type { TerminalClient } from '#shared/contract/index'
import { drawerPaper } from '#shared/drawers/paper/index'
import { catalogues } from '#shared/languages/all'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { ticketIdOf } from '#shared/orders/ticket-id'
import { checkFigures } from '../../checks/report-check'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { on, openBooks } from '../../tools/testing/books-venue'
import { closeWith, drawersWhen, openShift, sellFor } from '../../tools/testing/drawer-venue'
import { firstOf, refusalOf } from '../../tools/testing/foyer'
import { hallTicket, openHall, type TestHallOptions } from '../../tools/testing/hall'
import { quietLog } from '../../tools/testing/log'
import { holdSingle, openPackage } from '../../tools/testing/season-venue'
import { cash, newSale } from '../../tools/testing/terminal'
import { stepPaper } from '../paper/step-paper'
import { placeOf } from '../selling'

/* From format version 6. An adult ticket costs 30.00 and a child's 15.00, unless a date has its own adult price. */

const { areaId, ticketType } = hallTicket
let venue: Awaited<ReturnType<typeof openBooks>>
let page: TerminalClient

beforeEach(async () => {
  venue = await openBooks()
  page = venue.page
  await openDate('friday')
})
afterEach(async () => {
  const { differences } = await checkFigures(venue.keys, quietLog)
  await venue[Symbol.asyncDispose]()
  expect(differences).toEqual([])
})

const write = (key: string, text: string) => venue.keys.txn({ compare: [], success: [put(key, text)] })
const stored = ({ orderId }: Order) => page.orders.get({ orderId })
const card = (amountMinor: number) => ({ method: 'card' as const, amountMinor })
const dueOf = ({ refunds }: Order) =>
  refunds.filter(({ status }) => status === 'due').map(({ method, amountMinor }) => [method, amountMinor])
const listed = async (eventId = 'friday') => (await page.cancelling.concerned({ eventId })).parties

async function openDate(eventId: string, priceMinor = 30_00, plan: Partial<TestHallOptions> = {}) {
  await openHall(venue.keys, { eventId, rows: 2, blocks: [6], ...plan })
  await page.events.setPrice({ eventId, type: ticketType, priceType: 'adult', seenMinor: 30_00, priceMinor })
}

async function sell(
  priceTypes: string[],
  more: Omit<Parameters<typeof page.selling.commit>[0], 'basketId' | 'orderId'>,
) {
  const sale = newSale()
  const of = { pick: 'slot' as const, eventId: 'friday', areaId, ticketType }
  await page.selling.hold({
    ...sale,
    wanted: priceTypes.map((priceType, slot) => ({ ...of, slot, priceType })),
  })
  return (await page.selling.commit({ ...sale, ...more })).order
}

async function requestFor(order: Order, eventId: string, toEventId: string) {
  const { event } = await page.cancelling.concerned({ eventId })
  const lostIn = lossesAt(await stored(order), event).at(-1)?.operationId ?? ''
  return { orderId: order.orderId, eventId, lostIn, toEventId, code: newId() }
}

async function cancel(order: Order, eventId = 'friday', toEventId = 'saturday') {
  await page.events.cancel({ eventId })
  await expect
    .poll(async () => (await page.cancelling.concerned({ eventId })).event.cancellation?.done)
    .toBe(true)
  return requestFor(order, eventId, toEventId)
}

async function giveUp(order: Order, eventId = 'friday') {
  const { start: seenStart } = (await page.cancelling.concerned({ eventId })).event
  await page.cancelling.postpone({ eventId, seenStart, start: `${venue.day(9)}T19:00:00.000Z` })
  const places = order.lines.filter(line => line.eventId === eventId).map(placeOf)
  await page.cancelling.giveUp({ ...on(order), eventId, places })
  return requestFor(order, eventId, 'saturday')
}

it('keeps a season ticket, so that a later change of seats is still free', async () => {
  for (const eventId of ['second', 'third']) await openDate(eventId)
  await openDate('saturday', 45_00)
  const { sell, requestOf } = await openPackage(page, 'spring', ['friday', 'second', 'third'])
  const order = await sell(requestOf(0), { isOnCard: true })
  const made = await page.cancelling.rebook(await giveUp(order))
  expect(made).toMatchObject({
    orderId: order.orderId,
    totalMinor: 70_00,
    payments: order.payments,
    refunds: [],
  })
  expect(made.lines.map(ticketIdOf).sort()).toEqual(order.lines.map(ticketIdOf).sort())
  const from = made.lines.filter(line => line.eventId === 'saturday')
  expect(from).toMatchObject([{ season: { holderId: order.lines[0]?.season?.holderId, card: 1 } }])
  const { basketId } = await holdSingle(page, 'saturday', 6)
  const moved = await page.orders.exchange({ ...on(made), from: from.map(placeOf), basketId, payments: [] })
  expect(moved.totalMinor).toBe(70_00)
})

it('keeps the note, the price types and the collection status, and does not print the tickets', async () => {
  await openDate('saturday')
  const collector = { customerName: 'Una Stray' }
  const order = await sell(['adult', 'child'], { payments: [card(45_00)], collector })
  await page.orders.setNote({ ...on(order), seen: '', note: 'Guide dog' })
  const made = await page.cancelling.rebook(await giveUp(order))
  expect(made.lines.map(line => line.priceType)).toEqual(['adult', 'child'])
  expect((await firstOf(page.pickUps.list({ eventId: 'saturday' }))).rows).toMatchObject([
    { orderId: order.orderId, name: 'Una Stray', note: 'Guide dog', state: 'unprinted' },
  ])
  expect(stepPaper(made, made.operations.at(-1) ?? '').lines).toEqual([])
  expect(await listed()).toMatchObject([
    { state: 'other-date', tickets: 2, givenUpTickets: 2, knowsDate: true },
  ])
})

it('shows on the X and Z report how much of the revenue was rebooked after a cancellation', async () => {
  await openDate('saturday')
  const order = await sell(['adult', 'child'], { payments: [card(45_00)] })
  const shift = await openShift(page, 1, 0)
  await page.cancelling.rebook(await cancel(order))
  // These tickets are returned within the shift, so their rebooking needs no explanation.
  await openDate('sunday')
  await page.cancelling.rebook({ ...(await giveUp(await stored(order), 'saturday')), toEventId: 'sunday' })
  await sellFor(page, 'card')

  const interim = await page.drawers.interim({ operationId: newId(), shift })
  const closing = await closeWith(page, shift, 0)
  const words = { ...catalogues.en, timeZone: 'UTC', people: {}, named: String }
  for (const paper of [{ is: 'x', interim } as const, { is: 'z', closing } as const]) {
    const lines = drawerPaper(paper, words).sections.flatMap(section => section.lines)
    expect(lines.slice(lines.findIndex(({ label }) => label === 'Revenue')).slice(0, 2)).toMatchObject([
      { value: '€60.00' },
      { label: 'Of which rebooked after a cancellation', value: '€45.00' },
    ])
  }
  const next = await openShift(page, 1, 0)
  await sellFor(page, 'card')
  expect((await closeWith(page, next, 0)).report.sections[0]).not.toHaveProperty('rebookedMinor')
})

it('prefers seats together in a cheaper zone to seats apart, and never offers a dearer zone', async () => {
  const order = await sell(['adult', 'child'], { payments: [card(45_00)] })
  const zones = ['A', 'A', 'Box', 'Box', 'Rear', 'Rear']
  await openDate('saturday', 30_00, {
    rows: 1,
    blocks: [1, 1, 2, 2],
    change: ({ slot }) => ({ zone: zones[slot] ?? '' }),
  })
  const request = await cancel(order)
  const { toEventId: eventId, code: _, ...loss } = request
  async function openZone(name: string, priceMinor: number) {
    const prices = ['adult', 'child'].map((priceType, n) => ({
      priceType,
      name,
      priceMinor: priceMinor / (n + 1),
    }))
    const type = { eventId, type: name, name, rank: 2, limits: {}, state: 'on-sale' as const, prices }
    await write(
      keyspace.ticketType.key(eventId, name),
      keyspace.ticketType.encode({ ...type, sells: { by: 'zones', zones: [name] } }),
    )
    // Returns once the till has seen the new ticket type.
    await page.events.setPrice({ eventId, type: name, priceType: 'adult', seenMinor: priceMinor, priceMinor })
  }
  await openZone('Box', 50_00)
  expect((await page.cancelling.otherDates(loss)).dates).toMatchObject([{ places: 'apart' }])
  expect(await refusalOf(page.cancelling.rebook(request))).toMatchObject({ code: 'NO_LIKE_PLACES' })
  await openZone('Rear', 20_00)
  await expect
    .poll(async () => (await page.cancelling.otherDates(loss)).dates)
    .toMatchObject([{ places: 'other' }])
  const made = await page.cancelling.rebook(request)
  expect(made.lines).toMatchObject([{ ticketType: 'Rear', priceMinor: 20_00 }, { priceMinor: 10_00 }])
  expect(dueOf(made)).toEqual([['card', 15_00]])
})

it('leaves the figures for the day of the cancellation, and counts the new tickets on the day of the exchange', async () => {
  await openDate('saturday', 25_00)
  const order = await sell(['adult', 'adult'], { payments: [card(55_00), ...cash(5_00)] })
  venue.passDays(1)
  const request = await cancel(order)
  const daysBefore = () =>
    venue.books(read =>
      Promise.all(
        [0, 1].flatMap(day =>
          (['overview', 'journal', 'owed', 'corrections'] as const).map(name => read(name, day)),
        ),
      ),
    )
  const before = await daysBefore()
  venue.passDays(1)
  const made = await page.cancelling.rebook(request)
  expect(dueOf(made)).toEqual([
    ['card', 5_00],
    ['cash', 5_00],
  ])
  expect(await venue.keys.range('gift:', 'gift:~')).toMatchObject({ kvs: [] })
  const { kvs } = await venue.keys.range('audit:', 'audit:~')
  expect(kvs.map(keyspace.audit.read).find(({ action }) => action === 'exchange')?.posting).toMatchObject({
    money: [],
    tickets: [{ eventId: 'saturday', way: 'sold', count: 2, amountMinor: 50_00 }],
    heldMinor: -50_00,
  })
  expect(await listed()).toMatchObject([{ state: 'due', money: { length: 2 } }])
  venue.passDays(1)
  const bank = {
    eventId: 'friday',
    orderIds: [order.orderId],
    operationId: newId().slice(0, 20),
    reference: 'R1',
  }
  expect(await page.cancelling.paidByBank(bank)).toEqual({ paidBefore: [] })
  await page.orders.paidBack(on(order))
  expect(await daysBefore()).toEqual(before)
  expect(await venue.owed(0, 1, 2, 3)).toEqual([
    [60_00, 0, 0, 0],
    [0, 0, 0, 60_00],
    [50_00, 0, 0, 10_00],
    [50_00, 0, 0, 0],
  ])
  const corrections = await venue.books(async read =>
    (await read('corrections', 2)).filter(([, , minor]) => minor),
  )
  expect(corrections).toMatchObject([['Due back', expect.anything(), 50_00]])
})

it('keeps the discount and the fee through two cancellations, and then refunds the original payments', async () => {
  const { selling } = keyspace.config
  const charges = {
    tax: { name: 'VAT', basisPoints: 2_300 },
    fee: { name: 'Fee', perTicketMinor: 1_50, currency: 'EUR' },
  }
  await write(selling.key(), selling.encode({ holdTtlMs: 60_000, ...charges }))
  const voucher = {
    name: 'TEN',
    discount: { kind: 'amount' as const, amountMinor: 10_00 },
    eventIds: ['friday'],
    maxUses: 1,
  }
  await write(keyspace.voucher.key('TEN'), keyspace.voucher.encode({ ...voucher, uses: 0 }))
  await openDate('saturday', 45_00)
  await openDate('sunday')
  const order = await sell(['adult', 'child'], { payments: [...cash(8_00), card(30_00)], vouchers: ['TEN'] })
  const { totalMinor, fees, payments } = order
  const same = { totalMinor, fees, payments, discounts: [{ code: 'TEN', amountMinor: 10_00 }], refunds: [] }
  expect(await page.cancelling.rebook(await cancel(order))).toMatchObject(same)
  const request = await cancel(order, 'saturday', 'sunday')
  const made = await page.cancelling.rebook(request)
  expect(made).toMatchObject(same)
  expect(made.lines.map(ticketIdOf)).toEqual(order.lines.map(ticketIdOf))
  await cancel(order, 'sunday')
  expect(dueOf(await stored(order))).toEqual([
    ['cash', 8_00],
    ['card', 30_00],
  ])
  expect(await listed()).toMatchObject([{ state: 'other-date-ended' }])
})

it('keeps a discount whose voucher has since been used up', async () => {
  const discount = { kind: 'amount' as const, amountMinor: 10_00 }
  await write(
    keyspace.voucher.key('TEN'),
    keyspace.voucher.encode({ name: 'TEN', discount, maxUses: 1, uses: 0 }),
  )
  await openDate('saturday')
  const request = await cancel(await sell(['adult'], { payments: cash(20_00), vouchers: ['TEN'] }))
  await page.selling.commit({
    ...(await holdSingle(page, 'saturday', 5)),
    payments: cash(20_00),
    vouchers: ['TEN'],
  })
  expect(await page.cancelling.rebook(request)).toMatchObject({ discounts: [{ amountMinor: 10_00 }] })
})

it('charges the customer’s own gift card again, but only if the credit is unspent', async () => {
  await write(
    keyspace.gift.key('OWN'),
    keyspace.gift.encode({ balanceMinor: 40_00, issuedMinor: 40_00, currency: 'EUR' }),
  )
  const gift = (amountMinor: number) => ({ method: 'gift' as const, code: 'OWN', amountMinor })
  await openDate('saturday', 25_00)
  const order = await sell(['adult', 'adult'], { payments: [gift(40_00), card(20_00)] })
  const request = await cancel(order)
  const spent = await page.selling.commit({
    ...(await holdSingle(page, 'saturday', 5)),
    payments: [gift(25_00)],
  })
  expect(await refusalOf(page.cancelling.rebook(request))).toMatchObject({ balanceMinor: 15_00 })
  await page.orders.void(on(spent.order))
  expect(dueOf(await page.cancelling.rebook(request))).toEqual([])
  expect(await page.codes.gift({ code: 'OWN' })).toMatchObject({ balanceMinor: 10_00 })
  await cancel(order, 'saturday')
  expect(dueOf(await stored(order))).toEqual([['card', 20_00]])
  expect(await page.codes.gift({ code: 'OWN' })).toMatchObject({ balanceMinor: 40_00 })
})

it('refunds the original payment even if the customer first took a gift card', async () => {
  await openDate('saturday')
  const order = await sell(['adult'], { payments: [card(30_00)] })
  const request = await cancel(order)
  await page.cancelling.toGiftCard({ ...on(order), code: 'NEW' })
  await page.cancelling.rebook(request)
  await cancel(order, 'saturday')
  expect(dueOf(await stored(order))).toEqual([['card', 30_00]])
  expect(await page.codes.gift({ code: 'NEW' })).toMatchObject({ balanceMinor: 0 })
})

it.each(['issued for the refund', 'used to pay', 'issued for a manual ticket without a place'])(
  'asks for and charges the replacement of a gift card that was %s',
  async how => {
    const code = 'STOLEN-1111'
    const block = (code: string, moveTo?: string) =>
      page.codes.blockGift({ operationId: newId(), code, moveTo })
    const isOwn = how === 'used to pay'
    const isManual = how.includes('manual')
    await openDate('saturday')
    if (isOwn) await page.codes.issueGift({ operationId: newId(), code, amountMinor: 30_00, currency: 'EUR' })
    let order = await sell(['adult'], {
      payments: isOwn ? [{ method: 'gift', code, amountMinor: 30_00 }] : cash(30_00),
    })
    if (isManual) {
      // The seat on the manual ticket is the one that has just been sold.
      const [offer] = (await page.packs.offers({ eventId: 'friday', seat: 'row 1, seat 1' })).offers
      if (!offer) throw new Error('no offer')
      const orderId = newId()
      await page.packs.enter({ eventId: 'friday', orderId, blank: 101, choice: offer.choice, method: 'cash' })
      order = await page.orders.get({ orderId })
      expect(order.lines).toEqual([])
    }
    if (isOwn) await block(code, 'LOST-2222')
    const request = await cancel(order)
    const { toEventId: _, code: __, ...loss } = request
    const toShow = async () => (await page.cancelling.otherDates(loss)).giftEndings
    if (!isOwn) {
      await page.cancelling.toGiftCard({ ...on(order), code })
      expect(await toShow()).toEqual(['1111'])
      await block(code, 'LOST-2222')
    }
    await block('LOST-2222')
    const refusal = await refusalOf(page.cancelling.rebook(request))
    expect(refusal).toMatchObject({ code: 'LOST-2222', reason: 'blocked' })
    expect(await toShow()).toEqual([])

    await block('LOST-2222', 'SECRET-3333')
    expect(await toShow()).toEqual(['3333'])
    const unseen = page.cancelling.rebook({ ...request, giftEndings: ['1111'] })
    expect(await refusalOf(unseen)).toMatchObject({ code: 'EDITED_MEANWHILE' })
    const made = await page.cancelling.rebook({ ...request, giftEndings: ['3333'] })
    expect(keptLines(made)).toMatchObject([{ eventId: 'saturday' }])
    expect(made.orderId !== order.orderId).toBe(isManual)
    expect(JSON.stringify(made)).not.toContain('SECRET')
    const balance = async () => (await page.codes.gift({ code: 'SECRET-3333' })).balanceMinor
    expect(await balance()).toBe(0)

    await cancel(made, 'saturday')
    expect([dueOf(await stored(made)), await balance()]).toEqual(isOwn ? [[], 30_00] : [[['cash', 30_00]], 0])
  },
)

it('happens once when two tills try at the same time, and a retry returns the order', async () => {
  await openDate('saturday', 30_00, { blocks: [5] })
  await openDate('sunday')
  const order = await sell(['adult'], { payments: cash(30_00) })
  const request = await cancel(order)
  // A second till starts only in a venue that requires shifts.
  const { rules } = await drawersWhen(page, () => true)
  await page.drawers.setRules({ seen: rules, wanted: { ...rules, isRequired: true } })
  const other = (await venue.start()).manager
  await Promise.allSettled([
    page.cancelling.rebook(request),
    other.cancelling.rebook({ ...request, toEventId: 'sunday' }),
  ])
  const made = await stored(order)
  expect([made.exchanges?.length, keptLines(made).length]).toEqual([1, 1])
  for (const till of [page, other]) expect((await till.cancelling.rebook(request)).lines).toEqual(made.lines)
  expect((await venue.keys.range('claim:', 'claim:~')).kvs).toHaveLength(1)
  expect(await refusalOf(page.orders.paidBack(on(order)))).toMatchObject({ code: 'ORDER_IS' })
})
