import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { KioskRules } from '#shared/audience/audience'
import { newId } from '#shared/base/ids'
import { scannedTicket } from '#shared/codes/ticket-code'
import { unpackPlan } from '#shared/halls/packed'
import { keyspace } from '../../data/keyspace'
import {
  chosen,
  firstOf,
  refusalOf,
  startFoyer,
  type TestFoyer,
  type TestKiosk,
} from '../../tools/testing/foyer'
import { publishPlanAt } from '../../tools/testing/halls'
import { asProposed } from '../../tools/testing/moving'
import { cash, newSale, seats, standing } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

const { eventId } = smallVenue
const minuteMs = 60_000
const mira = { name: 'Mira Okafor', email: 'mira@example.org', password: 'correct horse' }

let foyer: TestFoyer
beforeEach(async () => {
  foyer = await startFoyer()
})
afterEach(() => foyer[Symbol.asyncDispose]())

async function phone(address: string, key?: string) {
  const guest = foyer.guest({ at: 'network', address })
  return { ...guest, ...(await guest.window.rejoin({ key })) }
}
const visitOf = ({ window }: TestKiosk) => firstOf(window.visit())
const held = async (guest: TestKiosk) => (await visitOf(guest)).basket?.lines.length

async function setRules(change: Partial<KioskRules>) {
  const seen = await foyer.staff.audienceDesk.rules()
  await foyer.staff.audienceDesk.setRules({ seen, wanted: { ...seen, ...change } })
}

it('lets a basket grow while places are available, gives the last place to one of two phones, and always lets it shrink', async () => {
  await foyer.staff.selling.hold({ ...newSale(), wanted: standing(13) })
  const [one, other] = [await phone('10.0.0.1'), await phone('10.0.0.2')]
  for (let count = 1; count <= 5; count++) await chosen(one, standing(count))
  await chosen(other, standing(1))
  const oneMore = (guest: TestKiosk, has: number) =>
    refusalOf(chosen(guest, [...standing(has), ...standing(1)]))
  expect(await Promise.all([oneMore(one, 5), oneMore(other, 1)])).toEqual(
    expect.arrayContaining(['answered', expect.objectContaining({ code: 'SOLD_OUT', left: 0 })]),
  )
  expect([await held(one), await held(other)].join()).toMatch(/^(6,1|5,2)$/)

  await foyer.staff.events.setEventState({ eventId, state: 'closed' })
  await setRules({ placesAtMost: 2 })
  await chosen(one, standing(4))
  expect(await held(one)).toBe(4)
})

it('keeps a phone’s basket through a short break and its sign-in for half a day, and gives them to no other device', async () => {
  let guest = await phone('10.0.0.1')
  const keyBefore = guest.key
  async function lockedFor(minutes: number) {
    guest.hangUp()
    foyer.pass(minutes * minuteMs)
    guest = await phone('10.0.0.2', key)
  }
  await guest.window.register({ operationId: newId(), ...mira })
  const { key } = await visitOf(guest)
  const basket = await chosen(guest, seats(0, 1))
  await lockedFor(1)
  expect(await visitOf(guest)).toMatchObject({ basket, customer: { name: mira.name } })

  const [stranger, screen] = [await phone('10.0.0.1', keyBefore), foyer.guest()]
  expect([key, keyBefore]).not.toContain(stranger.key)
  expect(await screen.window.rejoin({ key })).toEqual({})
  expect([await visitOf(stranger), await visitOf(screen)]).toEqual([{}, {}])

  const reserved = await guest.window.reserve(basket)
  await lockedFor(0)
  expect(await guest.window.reserve(basket)).toEqual(reserved)

  await chosen(guest, seats(2))
  await lockedFor(6)
  await expect.poll(() => held(guest)).toBeUndefined()
  expect((await guest.window.purchases({})).orders).toHaveLength(1)
  await lockedFor(12 * 60)
  await expect.poll(() => visitOf(guest)).toEqual({})
})

it('keeps a visit while one of its tabs is open, and keeps only a device’s last four disconnected visits', async () => {
  const open = await phone('10.0.0.1')
  await chosen(open, seats(9))
  const tab = await phone('10.0.0.1', open.key)
  tab.hangUp()
  const keys = []
  for (let slot = 0; slot < 5; slot++) {
    const guest = await phone('10.0.0.1')
    await chosen(guest, seats(slot))
    guest.hangUp()
    keys.push(guest.key)
  }
  const back = await Promise.all(keys.map(key => phone('10.0.0.1', key)))
  expect(await Promise.all([open, ...back].map(held))).toEqual([1, undefined, 1, 1, 1, 1])
})

it('keeps a reservation for a later day for the configured time, a setting that older tills do not support', async () => {
  const stored = async () => JSON.parse((await foyer.keys.get(keyspace.config.audience.key()))?.value ?? '')
  await setRules({ placesAtMost: 8 })
  expect(await stored()).toMatchObject({ v: 1 })
  await setRules({ reserveLaterForMs: 120 * minuteMs })
  expect(await stored()).toMatchObject({ v: 5 })

  const guest = await phone('10.0.0.1')
  const { code, at, reservedUntil = '' } = await guest.window.reserve(await chosen(guest, seats(0)))
  expect(Math.round((Date.parse(reservedUntil) - Date.parse(at)) / minuteMs)).toBe(120)
  foyer.pass(121 * minuteMs)
  await expect
    .poll(() => guest.window.find({ codes: [code] }))
    .toMatchObject({ status: 'released', hasRunOut: true })
})

/** Mira's phone, after she has bought these seats at the counter for cash. */
async function withTickets(...slots: number[]) {
  const guest = await phone('10.0.0.1')
  await guest.window.register({ operationId: newId(), ...mira })
  const listed = () => foyer.staff.customerRecords.list({ text: 'mira', limit: 1 })
  const buyer = await vi.waitUntil(async () => (await listed()).customers[0]?.username, 10_000)
  const sale = newSale()
  const { lines, totalMinor } = await foyer.staff.selling.hold({ ...sale, wanted: seats(...slots) })
  const { order } = await foyer.staff.selling.commit({ ...sale, buyer, payments: cash(totalMinor) })
  const places = lines.map(({ areaId, slot }) => ({ eventId, areaId, slot }))
  return { ...guest, order, places, shown: async () => (await guest.window.purchases({})).orders[0] }
}

it('shows each ticket’s newest code on its buyer’s phone, but not in the foyer or for a collect code', async () => {
  const {
    window,
    order: { orderId },
    places,
    shown,
  } = await withTickets(0, 1)
  await foyer.staff.paper.reprint({ orderId, places: places.slice(1), operationId: newId() })
  const { code = '', lines = [] } = (await shown()) ?? {}
  expect(lines.map(({ doorCode = '' }) => scannedTicket(doorCode))).toEqual(
    places.map((place, n) => ({ orderId, place, issue: n + 1 })),
  )

  const screen = foyer.guest().window
  await screen.signIn({ email: mira.email, password: mira.password })
  for (const elsewhere of [await screen.purchases({}), await window.find({ codes: [code] })])
    expect(JSON.stringify(elsewhere)).toMatch(/^(?!.*doorCode).*placeLabel/)
})

it('keeps the codes on the phone after a move, and shows the new seats', async () => {
  const { halls, moves } = foyer.staff
  const { shown } = await withTickets(0, 1)
  const before = (await shown())?.lines ?? []
  const loose = unpackPlan((await halls.readLoose({})).pieces)
  const sections = loose.sections.map(section => ({ ...section, rows: section.rows.slice(1) }))
  const asked = { eventId, plan: await publishPlanAt(foyer.staff, { ...loose, sections }) }
  const choices = asProposed(await moves.preview({ ...asked, choices: [] }))
  await moves.move({ ...asked, choices, operationId: newId() })
  const after = (await shown())?.lines ?? []
  expect(after).toMatchObject(before.map(({ slot }) => ({ slot: slot + 10, hasMoved: true })))
  // A code also contains the second at which it was shown.
  expect(after.map(({ doorCode = '' }) => scannedTicket(doorCode))).toMatchObject(
    before.map(({ slot }) => ({ place: { slot }, issue: 1 })),
  )
})

it('shows a buyer a refund, a postponement, a cancellation and any refund due', async () => {
  const { staff } = foyer
  const { order, places, shown } = await withTickets(0, 1, 2)
  const step = { orderId: order.orderId, operationId: newId(), reason: 'Ill' }
  await staff.orders.refund({ ...step, places: places.slice(2), amountMinor: 40_00, to: { method: 'cash' } })
  expect(await shown()).toMatchObject({
    lines: [{ slot: 0 }, { slot: 1 }],
    goneLines: [{ slot: 2 }],
    givenBackMinor: 40_00,
    dueBack: [],
  })

  const seenStart = order.lines[0]?.eventStart ?? ''
  const start = new Date(Date.parse(seenStart) + 86_400_000).toISOString()
  const { name, location } = await staff.cancelling.postpone({ eventId, seenStart, start })
  await expect.poll(shown).toMatchObject({
    performances: [{ start, movedFrom: seenStart, mayGiveUp: true, place: { name: location } }],
  })

  await staff.events.cancel({ eventId })
  await expect.poll(shown).toMatchObject({
    performances: [{ name, state: 'cancelled' }],
    lines: [],
    givenBackMinor: 40_00,
    dueBack: [{ way: 'counter', amountMinor: 80_00 }],
  })
})

it('shows a reservation’s deposit, and no deadline once it has one', async () => {
  const guest = await phone('10.0.0.1')
  const basket = await chosen(guest, seats(1))
  const { code, reservedUntil } = await guest.window.reserve(basket)
  const payments = cash(10_00)
  await foyer.staff.orders.deposit({ orderId: basket.orderId, operationId: newId(), payments })
  expect(await refusalOf(guest.window.cancel({ codes: [code] }))).toMatchObject({ why: 'staff-only' })
  const shown = await guest.window.find({ codes: [code] })
  expect([reservedUntil, shown.reservedUntil, shown.depositMinor]).toEqual([
    expect.any(String),
    undefined,
    10_00,
  ])
})

it('confirms a reservation by email, and emails a customer’s own tickets on request, if the venue can send email', async () => {
  const { staff } = foyer
  const guest = await withTickets(0)
  const { number, orderId } = guest.order
  const mailBy = ({ window }: TestKiosk) => window.mailOrder({ operationId: newId(), number })
  const queued = async (order: { orderId: string }) => (await firstOf(staff.mail.ofOrder(order))).messages
  expect(await guest.shown()).toMatchObject({ canBeMailed: false })
  expect(await refusalOf(mailBy(guest))).toEqual({ code: 'NO_MAIL_ADDRESS' })

  await using silent = createServer(socket => socket.destroy()).listen(0, '127.0.0.1')
  await once(silent, 'listening')
  await staff.mail.setServer({
    operationId: newId(),
    server: {
      host: '127.0.0.1',
      port: (silent.address() as AddressInfo).port,
      encryption: 'tls',
      sender: 'house@example.org',
    },
  })
  await expect.poll(guest.shown).toMatchObject({ canBeMailed: true })
  expect(await mailBy(guest)).toEqual({ mailedTo: mira.email })
  expect(await queued({ orderId })).toHaveLength(1)
  const basket = await chosen(guest, seats(1))
  expect(await guest.window.reserve(basket)).toMatchObject({ mailedTo: mira.email })
  expect(await queued(basket)).toHaveLength(1)

  const kinds = (order: { orderId: string }) => async () =>
    (await queued({ orderId: order.orderId })).map(({ kind }) => kind).sort()
  await staff.paper.reprint({ orderId, places: guest.places, operationId: newId() })
  await expect.poll(kinds({ orderId })).toEqual(['order', 'tickets-replaced'])
  await staff.orders.releaseReservation({ orderId: basket.orderId, operationId: newId() })
  await expect.poll(kinds(basket)).toEqual(['order', 'reservation-released'])

  const other = await phone('10.0.0.2')
  expect((await other.window.reserve(await chosen(other, seats(2)))).mailedTo).toBeUndefined()
  await other.window.register({ ...mira, operationId: newId(), email: 'other@example.org' })
  expect(await refusalOf(mailBy(other))).toMatchObject({ code: 'NOT_FOUND' })
})
