import { afterEach, beforeEach, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { gridPlan } from '#shared/testing/grid-plan'
import { publishPlanAt } from '../../tools/testing/halls'
import { asProposed } from '../../tools/testing/moving'
import { adultPrice, newPerformance, seatOf } from '../../tools/testing/performances'
import { booksOf, filesUnder, step } from '../../tools/testing/restored-trade'
import {
  missingAt,
  type RestoringTill,
  type RestoringVenue,
  startRestoringVenue,
  untilRecovered,
} from '../../tools/testing/restoring-venue'
import { cash, newSale } from '../../tools/testing/terminal'
import { told } from '../../tools/testing/told'

/* One customer appears in every kind of record that an evening creates. The tests then change the venue around those records. */

const eventId = 'hamlet'
const name = 'Brid Ahern'
const hourMs = 3_600_000
const grid = { rows: 3, seats: 5 }
const press = { kind: 'press', reason: 'First night', stays: true } as const
const payments = cash(adultPrice.priceMinor)
/** All slots but the last are in the first row. */
const slots = { envelope: 0, entry: 1, blank: 2, guest: 3, frontHold: 4, backHold: 14 }
const ticket = (slot: number) => ({ areaId: 's1', slot, ticketType: 'front', priceType: 'adult' })
const rangeOf = (slot: number) => [{ areaId: 's1', first: slot, last: slot }]

let venue: RestoringVenue
let till: RestoringTill
let page: TerminalClient
let buyer: string
let morning: string
let entered: string
let soldHolds: string[]

const newCustomer = async (name: string) =>
  (await page.customers.create({ username: newId(), name, phone: '020 912 0000' })).username
/** Asks for more places than the hall has, so that no offer is made. */
const request = (username: string) => page.waiting.enter({ ...step(), eventId, username, count: 20 })
const typeManualTicket = () =>
  page.packs.enter({ eventId, orderId: newId(), blank: 101, choice: ticket(slots.blank), method: 'cash' })
const block = (slot: number) => page.blocks.block({ ...step(), eventId, ranges: rangeOf(slot), ...press })
const invite = () =>
  page.holds.addGuests({
    eventId,
    from: press,
    reason: 'Press',
    guests: [{ name, count: 1, host: 'The band' }],
  })

async function sell(slot: number, collector?: { customerName: string }) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: seatOf(eventId, slot) })
  return (await page.selling.commit({ ...sale, buyer, payments, collector })).order.orderId
}

async function sellHeld(slot: number) {
  const sale = newSale()
  await block(slot)
  await page.blocks.unblockIntoBasket({ ...step(), ...sale, wanted: [{ eventId, ...ticket(slot) }] })
  return (await page.selling.commit({ ...sale, buyer, payments })).order.orderId
}

async function admit() {
  const guest = { eventId, orderId: entered, ticketIds: [`s1.${slots.entry}`] }
  return (await page.door.admit({ ...guest, scanId: newId(), way: 'in' })).verdicts[0]
}

/** The data shown on the front-of-house screens. */
const lists = async () => ({
  envelopes: (await told(page.pickUps.list({ eventId }))).rows.filter(({ state }) => state !== 'delivered'),
  blanks: (await told(page.packs.blanks({ eventId }))).blanks,
  guests: (await page.holds.guests({ eventId })).guests,
  wishes: (await told(page.waiting.list({ eventId }))).wishes,
  tally: (await told(page.entries.of({ eventId }))).tally,
})

async function expectNothingTwice() {
  expect(await admit()).toMatchObject({ result: 'already-in' })
  expect(await invite()).toMatchObject({ added: 0, known: 1 })
  await expect(request(buyer)).rejects.toMatchObject({ code: 'WAITING_REFUSED' })
}

async function expectBackOnHold(...held: number[]) {
  for (const orderId of soldHolds) await page.orders.void({ ...step(), orderId })
  await expect
    .poll(() => page.holds.list({ eventId }))
    .toMatchObject({
      holds: [{ why: press, ranges: held.flatMap(rangeOf) }],
    })
}

beforeEach(async () => {
  venue = await startRestoringVenue()
  till = await venue.start('north')
  page = till.page
  const plan = await publishPlanAt(page, gridPlan(grid))
  await page.events.create(
    newPerformance(eventId, { plan }, new Date(venue.clock.now() + hourMs).toISOString()),
  )
  buyer = await newCustomer(name)
  morning = await venue.backUp()

  await sell(slots.envelope, { customerName: name })
  entered = await sell(slots.entry)
  await typeManualTicket()
  await block(slots.guest)
  await invite()
  soldHolds = [await sellHeld(slots.frontHold), await sellHeld(slots.backHold)]
  await request(buyer)
  const { envelopes } = await page.pickUps.document({ eventId })
  await page.pickUps.markPrinted({ envelopes })
  await page.packs.save({ eventId })
  await page.door.open({ eventId, admitsSales: false })
  await expect.poll(admit).toMatchObject({ result: 'admitted' })
  await expect.poll(async () => Object.keys(await venue.stored('entry:'))).toHaveLength(1)
  await expect.poll(lists).toMatchObject({
    envelopes: Array(2).fill({ name, state: 'printed' }),
    blanks: [{ blank: 101, state: 'seated' }],
    guests: [{ name }],
    wishes: [{ name, standing: 'waiting' }],
    tally: { sold: 6, came: 2 },
  })
})
afterEach(() => venue[Symbol.asyncDispose]())

it('recovers the whole evening after restoring the morning’s backup', async () => {
  const [shown, books] = [await lists(), await booksOf(venue)]
  await venue.restore(morning)
  await expect
    .poll(() => missingAt(till), untilRecovered)
    .toMatchObject({ tills: [], sales: [], conflicts: [] })
  expect(await booksOf(venue)).toEqual(books)
  await expect.poll(lists).toEqual(shown)
  await expectNothingTwice()
  await expect(typeManualTicket()).rejects.toMatchObject({ code: 'BLANK_ENTERED' })
  await expectBackOnHold(slots.frontHold, slots.backHold)
})

it('moves the evening’s records to a plan without the first row', async () => {
  const shown = await lists()
  const withPit = gridPlan({
    ...grid,
    change: ({ seatId }) => (seatId.startsWith('s1-1-') ? null : undefined),
  })
  const to = { eventId, plan: await publishPlanAt(page, withPit) }
  await page.moves.move({
    ...step(),
    ...to,
    choices: asProposed(await page.moves.preview({ ...to, choices: [] })),
  })
  const seat = { placeLabel: expect.stringMatching(/^Row [23]/) }
  await expect.poll(lists).toMatchObject({
    ...shown,
    envelopes: Array(2).fill({ state: 'outdated', places: [seat] }),
    blanks: [{ ...shown.blanks[0], ...seat }],
    guests: [{ name, places: [seat] }],
  })
  await expect.poll(admit).toMatchObject({ seat })
  await expectNothingTwice()
  // When a seat is removed, its hold is removed too.
  await expectBackOnHold(slots.backHold)
  await expect.poll(() => venue.stored('lent:')).toEqual({})
})

it('follows a merge, and keeps the figures but not the name after an erasure, even across a restore', async () => {
  const { blanks, tally } = await lists()
  const username = buyer
  buyer = await newCustomer('Brid Walsh')
  await page.customerRecords.merge({ username, into: buyer, isConfirmed: true })
  await expect.poll(lists).toMatchObject({ wishes: [{ name: 'Brid Walsh' }] })
  await expect
    .poll(async () => (await page.door.find({ text: 'wal' })).parties.map(one => one.orderId))
    .toContain(entered)
  await expectNothingTwice()
  const evening = await venue.backUp()

  // Until the performance starts, the guest-list entry might belong to someone with the same name who still needs a
  // ticket.
  venue.moveClocks(1.5 * hourMs)
  await page.customerRecords.erase({ ...step(), username: buyer })
  const namings = async () =>
    `${JSON.stringify([await venue.stored(), await lists()])}${await filesUnder([till], /\.(ndjson|json|html)$/)}`.match(
      /.{0,80}(ahern|walsh|912 0000).{0,80}/gi,
    )
  await expect.poll(namings).toBeNull()
  await venue.restore(evening)
  await expect.poll(namings).toBeNull()
  await expect.poll(lists).toMatchObject({ blanks, tally, wishes: [], guests: [] })
  expect(await admit()).toMatchObject({ result: 'already-in' })
  await expectBackOnHold(slots.frontHold, slots.backHold)
})
