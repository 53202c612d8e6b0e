import { createHmac } from 'node:crypto'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { usualAudienceRules } from '#shared/audience/audience'
import { newId } from '#shared/base/ids'
import { textOf } from '#shared/codes/ticket-code'
import { auditKeyspace } from '../../checks/audit/audit-keyspace'
import { put } from '../../cluster/etcd/txn'
import { keyspace, printable } from '../../data/keyspace'
import { createVenueClock } from '../../terminal/venue-clock'
import { makeKey, programAt, serveApi } from '../../tools/testing/api-venue'
import { chosen, firstOf, refusalOf, startFoyer, type TestFoyer, visitWhen } from '../../tools/testing/foyer'
import { untilReportsStart } from '../../tools/testing/patience'
import { held, seats, standing } from '../../tools/testing/terminal'
import { startUnluckyTerminal, type UnluckyTerminal } from '../../tools/testing/unlucky-terminal'
import { smallVenue } from '../../tools/testing/venue'
import { lostStep } from '../selling'
import { openBaskets } from './baskets'
import type { KioskDependencies } from './parts'
import { clearUp } from './pickup'
import { Visit } from './visit'

const { eventId } = smallVenue
const phone = (address: string) => foyer.guest({ at: 'network', address })
const left = async () => (await firstOf(foyer.staff.audienceDesk.left())).orders
const placesLeft = async () => {
  const item = await firstOf(foyer.staff.events.feed({}))
  return item.kind === 'snapshot' && item.value.events[0]?.left
}

let foyer: TestFoyer
beforeEach(async () => {
  foyer = await startFoyer()
})
afterEach(() => foyer[Symbol.asyncDispose]())

it('row 33: a customer pays for several ticket types at the card terminal, and is charged once however often the page retries', async () => {
  const guest = foyer.guest()
  const basket = await chosen(guest, [...seats(0, 1), ...standing(1)])
  expect((await firstOf(foyer.staff.selling.baskets({}))).value.baskets).toEqual([])

  const presented = foyer.device.nextCard()
  const twice = Promise.all([guest.window.buy(basket), guest.window.buy(basket)])
  const answer = await presented
  expect((await visitWhen(guest, now => now.paying)).paying).toMatchObject({ amountMinor: 95_00 })
  answer('approves')
  const [served, again] = await twice
  expect(served).toMatchObject({ is: 'printed', order: { number: 'T02-000001', status: 'sold' } })
  expect([again, await guest.window.buy(basket)]).toEqual([served, served])
  expect(foyer.device.books.made()).toEqual(['payment 9500'])
  expect([foyer.printer.sheets.length, foyer.printer.kicks]).toEqual([3, 0])
  expect(await left()).toEqual([])

  expect((await auditKeyspace(foyer.keys)).kept).toEqual({ EUR: 95_00 })
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const tills = async () =>
    JSON.stringify(await foyer.staff.reports.read([{ names: ['by-terminal'], filter }]))
  await expect.poll(tills, untilReportsStart).toMatch(/T02.*9500/)
})

it('keeps an API client’s card payments separate from the card terminal’s, and stops it voiding tickets printed in the foyer', async () => {
  const program = programAt(await serveApi(foyer.staff), await makeKey(foyer.staff, 'sell'))
  const tickets = [{ eventId, ticketType: 'floor', priceType: 'adult', count: 1 }]
  const payments = [{ method: 'card', amountMinor: 15_00, cardLastFour: '4242' }]
  const { orderId, number } = (await program('POST /orders', { tickets, payments })).body
  const guest = foyer.guest()
  expect(await guest.window.collectByCard({ number, cardLastFour: '4242' })).toMatchObject({
    is: 'printed',
  })
  expect((await program(`POST /orders/${orderId}/cancel`)).body.code).toBe('APPROVAL_NEEDED')

  await guest.window.buy(await chosen(guest, seats(0)))
  const filter = { from: '2000-01-01', until: '2100-01-01' }
  const tills = async () => JSON.stringify(await foyer.staff.reports.read([{ names: ['by-shift'], filter }]))
  await expect
    .poll(tills, untilReportsStart)
    .toMatch(/"T01","[^"]*","card",4000\].*"T02","[^"]*","card",1500\]/)
})

it('takes no payment when out of paper, and keeps the places after a declined card', async () => {
  const guest = foyer.guest()
  const basket = await chosen(guest, seats(3))
  await foyer.printer.become('out-of-paper')
  expect(await refusalOf(guest.window.buy(basket))).toEqual({ code: 'WINDOW_CANNOT', why: 'no-paper' })
  const other = foyer.guest()
  expect(await other.window.reserve(await chosen(other, seats(4)))).toMatchObject({ hasSlip: false })
  await foyer.printer.become('well')
  foyer.device.plan('declines')
  expect(await guest.window.buy(basket)).toEqual({ is: 'not-paid', why: 'declined' })
  expect(foyer.device.books.made()).toEqual([])

  const { orderId = '', lines } = (await visitWhen(guest, now => now.basket)).basket ?? {}
  expect(lines).toMatchObject([{ slot: 3 }])
  expect(await guest.window.buy({ orderId })).toMatchObject({ is: 'printed' })
})

it('refers a paid order to the counter when the paper runs out, until a cashier prints it', async () => {
  const guest = foyer.guest()
  foyer.printer.becomeAfter(1, 'off')
  const served = await guest.window.buy(await chosen(guest, seats(0, 1)))
  if (served.is !== 'at-counter') throw new Error(served.is)
  await foyer.printer.become('well')
  const [open] = await left()
  expect(open).toMatchObject({ number: served.order.number, why: 'not-printed' })
  const collect = () => refusalOf(guest.window.collect({ codes: [served.order.code] }))
  expect(await collect()).toMatchObject({ code: 'ASK_AT_COUNTER' })

  const { orderId = '', places = [] } = open ?? {}
  await foyer.staff.paper.reprint({ orderId, places, operationId: newId() })
  await expect.poll(left).toEqual([])
  await foyer.printer.printed(3)
  await expect.poll(collect).toMatchObject({ code: 'ASK_AT_COUNTER', why: 'collected' })
})

it('sends a customer whose card payment got no response to the counter, until a supervisor settles the payment', async () => {
  const guest = foyer.guest()
  foyer.device.plan('reverses-itself')
  const served = await guest.window.buy(await chosen(guest, seats(0, 1)))
  if (served.is !== 'unknown') throw new Error(served.is)
  const [open] = await left()
  expect(open).toMatchObject({ number: served.order.number, why: 'card-unknown', servedAt: 'T01' })
  expect([await placesLeft(), foyer.printer.sheets.length]).toEqual([38, 0])
  const again = guest.window.collect({ codes: [served.order.code] })
  expect(await refusalOf(again)).toMatchObject({ code: 'ASK_AT_COUNTER', why: 'staff-only' })

  const { orderId = '' } = open ?? {}
  const { paymentId = '' } = (await foyer.staff.orders.get({ orderId })).payments[0] ?? {}
  const seen = { outcome: 'not-charged', by: 'supervisor', reason: 'Reversed' } as const
  await foyer.staff.orders.settlePayment({ orderId, paymentId, operationId: newId(), ...seen })
  await expect.poll(left).toEqual([])
  await expect.poll(placesLeft).toBe(40)
})

it('discovers at the next start that the card was charged, and refers the order to the counter', async () => {
  const guest = foyer.guest()
  const presented = foyer.device.nextCard()
  const buying = guest.window.buy(await chosen(guest, seats(0))).catch(() => {})
  const answer = await presented
  foyer.device.behaviour.isBusy = true
  answer('cut-after-charge')
  await visitWhen(guest, now => now.paying?.status === 'finding-out')
  await foyer.restart()
  foyer.device.behaviour.isBusy = false
  await buying
  await expect.poll(left, { timeout: 15_000 }).toMatchObject([{ why: 'not-printed' }])
  expect(foyer.device.books.made()).toEqual(['payment 4000'])
  expect((await auditKeyspace(foyer.keys)).kept).toEqual({ EUR: 40_00 })
})

it('derives an order’s code from a venue secret that survives a restart and is hidden in the query window', async () => {
  const home = phone('10.0.0.7')
  const basket = await chosen(home, seats(4))
  const { code, number } = await home.window.reserve(basket)
  await foyer.restart()
  expect(await phone('10.0.0.8').window.find({ codes: [code] })).toMatchObject({ number })

  const kv = await foyer.keys.get(keyspace.config.collectSecret.key())
  if (!kv) throw new Error('the house has no secret')
  const digest = createHmac('sha256', keyspace.config.collectSecret.read(kv).collectSecret)
  expect(code).toBe(`${number}-${textOf(digest.update(basket.orderId).digest().subarray(0, 5))}`)
  expect(printable(kv.key, kv.value)).toMatchObject({ collectSecret: '(hidden)' })
})

it('row 32: a customer reserves over the network, collects by code only once, and cancels', async () => {
  const [home, screen] = [phone('10.0.0.7'), foyer.guest()]
  const basket = await chosen(home, seats(4))
  expect(await refusalOf(home.window.buy(basket))).toEqual({ code: 'WINDOW_CANNOT', why: 'no-card-terminal' })
  const { code, number } = await home.window.reserve(basket)
  for (const guess of [number, `${number}-AAAAAAAA`, 'Self-service'])
    expect(await refusalOf(screen.window.collect({ codes: [guess] }))).toMatchObject({ code: 'NOT_FOUND' })
  expect((await foyer.staff.orders.find({ of: { by: 'text', text: code } })).rows).toMatchObject([{ number }])

  const codes = ['ß', code.toLowerCase()]
  const thrice = await Promise.all([1, 2, 3].map(() => screen.window.collect({ codes })))
  expect(thrice.map(({ is }) => is)).toEqual(['printed', 'printed', 'printed'])
  const collected = { code: 'ASK_AT_COUNTER', why: 'collected', number }
  expect(await refusalOf(screen.window.collect({ codes }))).toEqual(collected)
  expect([foyer.device.books.made(), foyer.printer.sheets.length]).toEqual([['payment 4000'], 1])

  const other = await screen.window.reserve(await chosen(screen, seats(5)))
  expect([other.hasSlip, foyer.printer.sheets[1]?.code]).toEqual([true, other.code])
  const cancel = () => screen.window.cancel({ codes: [other.code] })
  expect([await cancel(), await cancel()]).toMatchObject([{ status: 'released' }, { status: 'released' }])
  await expect.poll(placesLeft).toBe(39)
})

it('takes no money for a reservation that a restore has locked', async () => {
  const screen = foyer.guest()
  const basket = await chosen(screen, seats(4))
  const { code, number } = await screen.window.reserve(basket)
  const lost = lostStep(await foyer.staff.orders.get({ orderId: basket.orderId }), newId(), 'T09')
  await foyer.keys.txn({
    compare: [],
    success: [put(keyspace.lost.key('T09', lost.lostId), keyspace.lost.encode(lost))],
  })
  for await (const { locks } of await foyer.staff.backups.missing()) if (locks.length > 0) break
  for (const call of [screen.window.find, screen.window.collect])
    expect(await refusalOf(call({ codes: [code] }))).toMatchObject({ code: 'LOCKED_AFTER_RESTORE' })
  expect(await refusalOf(screen.window.find({ codes: [`${number}-AAAAAAAA`] }))).toMatchObject({
    code: 'NOT_FOUND',
  })
  expect(foyer.device.books.made()).toEqual([])
})

it('finds an order by its number and card, and throttles guessing of either', async () => {
  const screen = foyer.guest()
  const { code, number } = await screen.window.reserve(await chosen(screen, seats(4)))
  await screen.window.collect({ codes: [code] })
  const [row] = (await foyer.staff.orders.find({ of: { by: 'text', text: number } })).rows
  const { cardLastFour = '' } =
    (await foyer.staff.orders.get({ orderId: row?.orderId ?? '' })).payments[0] ?? {}
  const byCard = (digits: string) => refusalOf(screen.window.collectByCard({ number, cardLastFour: digits }))
  expect(await byCard(cardLastFour)).toMatchObject({ code: 'ASK_AT_COUNTER', why: 'collected' })
  for (let guess = 0; guess < 5; guess++)
    expect(await byCard(`000${guess}`)).toMatchObject({ code: 'NOT_FOUND' })
  expect(await byCard(cardLastFour)).toMatchObject({ code: 'SIGN_IN_PAUSED' })
  const ofAnother = screen.window.collectByCard({ number: 'T02-000002', cardLastFour })
  expect(await refusalOf(ofAnother)).toMatchObject({ code: 'SIGN_IN_PAUSED' })
  expect(await screen.window.find({ codes: [code] })).toMatchObject({ number })
})

it('stops anyone from holding all the seats, and releases places that a customer has abandoned', async () => {
  const wanted = { ...usualAudienceRules, placesAtMost: 4, reservedAtMost: 4, reserveForMs: 60_000 }
  await foyer.staff.audienceDesk.setRules({ seen: usualAudienceRules, wanted })
  const [one, twin, second, third] = [
    phone('10.0.0.1'),
    phone('10.0.0.1'),
    phone('10.0.0.2'),
    phone('10.0.0.3'),
  ]
  const tooMany = (of: string, limit: number) => ({ code: 'TOO_MANY_PLACES', of, limit })
  expect(await refusalOf(chosen(one, standing(5)))).toEqual(tooMany('basket', 4))
  await one.window.reserve(await chosen(one, standing(4)))
  expect(await refusalOf(twin.window.reserve(await chosen(twin, standing(1))))).toEqual({
    ...tooMany('guest', 4),
    reserved: 4,
  })
  await chosen(second, standing(4))
  expect(await refusalOf(chosen(third, standing(2)))).toEqual(tooMany('event', 10))

  twin.hangUp()
  await second.window.leave({})
  await expect.poll(placesLeft).toBe(36)
  foyer.pass(61_000)
  await expect.poll(placesLeft).toBe(40)
})

it('releases a reservation on time after a restart, before any customer connects', async () => {
  const home = phone('10.0.0.7')
  await home.window.reserve(await chosen(home, seats(4)))
  await foyer.restart()
  expect(await placesLeft()).toBe(39)
  const later = () => {
    foyer.pass(usualAudienceRules.reserveForMs)
    return placesLeft()
  }
  await expect.poll(later).toBe(40)
})

/** The parts of a kiosk that sells through this terminal. It has no devices and no customers. */
function windowAt({ parts }: UnluckyTerminal) {
  const some: Partial<KioskDependencies> = { ...parts, clock: createVenueClock(parts.clock) }
  return some as KioskDependencies
}

it('counts a reservation whose response was lost, and releases it even though the first attempt fails', async () => {
  const wanted = { ...usualAudienceRules, reservedAtMost: 1 }
  await foyer.staff.audienceDesk.setRules({ seen: usualAudienceRules, wanted })
  await using unlucky = await startUnluckyTerminal(foyer.keys.namespace)
  const timers: (() => void)[] = []
  const after = (_: number, work: () => void) => {
    timers.push(work)
    return () => {}
  }
  const parts = { ...windowAt(unlucky), clock: createVenueClock({ ...unlucky.parts.clock, after }) }
  const visit = new Visit({ at: 'foyer' }, parts.signal)
  const baskets = await openBaskets(parts, unlucky.parts, new Set())
  const reserve = async (slot: number) => {
    await baskets.choose(visit, seats(slot))
    return baskets.reserve(visit, { orderId: visit.state.basket?.orderId ?? '' })
  }
  unlucky.fail('reservedUntil', 'answer-lost')
  await expect(reserve(4)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  await expect.poll(() => [timers.length, baskets.of(visit)]).toEqual([1, undefined])
  await expect(reserve(5)).rejects.toMatchObject({ code: 'TOO_MANY_PLACES' })
  await baskets.release(visit)

  unlucky.fail('reservation-expired', 'not-taken')
  timers[0]?.()
  await expect.poll(placesLeft).toBe(40)
})

it('stops a delayed message from starting the payment of a reservation whose pickup was cleaned up', async () => {
  await using unlucky = await startUnluckyTerminal(foyer.keys.namespace)
  const { selling, seller } = unlucky.till
  const { basketId, orderId } = await held(unlucky.till, 4)
  await selling.reserve(seller, { basketId, orderId, until: '2100-01-01T00:00:00.000Z' })
  const step = { orderId, operationId: newId(), payments: [{ method: 'card' as const, amountMinor: 40_00 }] }
  unlucky.fail('payment-begun', 'delayed')
  await expect(selling.collect(seller, step)).rejects.toMatchObject({ kind: 'outcome-unknown' })
  await clearUp(windowAt(unlucky), orderId, step.operationId)
  expect(await unlucky.arrive()).toEqual([false])
})

it('prints an API client’s order once, given its code or its number and card', async () => {
  const shop = programAt(await serveApi(foyer.staff), await makeKey(foyer.staff, 'sell'))
  const { window } = foyer.guest()
  const login = { email: 'zoe@example.org', password: 'correct horse' }
  const { session } = (await shop('POST /auth/sign-up', { ...login, name: 'Zoë' })).body
  const tickets = [{ eventId, ticketType: 'floor', priceType: 'adult', count: 1 }]
  const payments = [{ method: 'card', amountMinor: 15_00, cardLastFour: '4242' }]
  await shop('POST /orders', { tickets, payments, session })
  const { number } = (await shop('POST /orders', { tickets, payments })).body

  await window.signIn(login)
  const codes = (await window.purchases({})).orders.map(({ code }) => code)
  for (const collect of [
    () => window.collect({ codes }),
    () => window.collectByCard({ number, cardLastFour: '4242' }),
  ]) {
    expect(await collect()).toMatchObject({ is: 'printed' })
    expect(await refusalOf(collect())).toMatchObject({ code: 'ASK_AT_COUNTER', why: 'collected' })
  }
  expect([foyer.device.books.made(), foyer.printer.sheets.length]).toEqual([[], 2])
})

it('shows full prices and only whether a seat is available, and does not sell comps or drafts', async () => {
  const { keys, staff } = foyer
  const { selling: seen } = await staff.settings.read()
  const fee = { name: 'Fee', perTicketMinor: 1_50, currency: 'EUR' }
  await staff.settings.setSelling({ seen, wanted: { ...seen, fee: { ...fee, perTicketMinor: 9_00 } } })
  const none = { tax: null, fee: null }
  await staff.settings.setCharges({ productionId: eventId, seen: none, wanted: { ...none, fee } })
  await staff.events.setPrice({ eventId, type: 'hall', priceType: 'child', priceMinor: 0, seenMinor: 20_00 })
  await staff.selling.hold({ basketId: newId(), orderId: newId(), wanted: seats(1) })
  const guest = foyer.guest()
  const venue = async () => (await firstOf(guest.window.inventory({ eventId }))).value
  await expect.poll(venue).toMatchObject({
    event: { feeMinor: 1_50 },
    ticketTypes: [
      { prices: [{ priceType: 'adult', priceMinor: 41_50 }] },
      { prices: [{ priceMinor: 16_50 }] },
    ],
    areas: expect.arrayContaining([expect.objectContaining({ states: '.s'.padEnd(20, '.'), holders: {} })]),
  })
  const { value } = await firstOf(guest.window.events({}))
  expect(value).toMatchObject({ events: [{ fromMinor: 16_50 }] })
  expect(JSON.stringify(value)).not.toMatch(/sold|held|blocked/)
  expect(JSON.stringify(await refusalOf(chosen(guest, seats(1))))).toMatch(/^(?!.*(T01|hold)).*SEAT_TAKEN/)
  const comp = seats(2).map(seat => ({ ...seat, priceType: 'child' }))
  expect(await refusalOf(chosen(guest, comp))).toMatchObject({ code: 'NOT_FOUND' })
  const { basket } = await guest.window.choose({ wanted: seats(2) })
  expect(basket).toMatchObject({ totalMinor: 41_50, feeMinor: 1_50, lines: [{ priceMinor: 41_50 }] })

  await staff.events.setPrice({ eventId, type: 'floor', priceType: 'adult', priceMinor: 0, seenMinor: 15_00 })
  await expect.poll(async () => JSON.stringify(await venue())).toMatch(/"priceMinor":0/)
  expect(await guest.window.buy(await chosen(guest, standing(1)))).toMatchObject({ is: 'printed' })
  expect(foyer.device.books.made()).toEqual([])

  const key = keyspace.event.key(eventId)
  const stored = await keys.get(key)
  const draft = stored && keyspace.event.encode({ ...keyspace.event.read(stored), status: 'draft' })
  await keys.txn({ compare: [], success: [put(key, draft ?? '')] })
  await expect.poll(() => refusalOf(venue())).toMatchObject({ code: 'NOT_FOUND' })
  expect(await guest.window.search({ text: 'recital' })).toEqual({ eventIds: [] })
})
