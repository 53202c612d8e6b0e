import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { drawerPaper } from '#shared/drawers/paper/index'
import type { Closing } from '#shared/drawers/report'
import { catalogues } from '#shared/languages/all'
import { keyspace } from '../../data/keyspace'
import { closeWith, openShift, sellFor, startDrawerVenue } from '../../tools/testing/drawer-venue'
import { holdSeats, stepOn } from '../../tools/testing/goods-venue'
import { soaking } from '../../tools/testing/seed'
import { smallVenue } from '../../tools/testing/venue'
import { placeOf } from '../selling'

const { eventId } = smallVenue
const { drawerPaperText } = catalogues.en
const card = (amountMinor: number) => [{ method: 'card' as const, amountMinor }]

type Venue = Awaited<ReturnType<typeof startDrawerVenue>>

async function eventIn({ keys }: Venue) {
  const kv = await keys.get(keyspace.event.key(eventId))
  if (!kv) throw new Error('the event is missing')
  return keyspace.event.read(kv)
}

async function cancel(venue: Venue, manager: TerminalClient) {
  await manager.events.cancel({ eventId })
  await expect.poll(async () => (await eventIn(venue)).cancellation?.done, { timeout: 20_000 }).toBeTruthy()
}

/** The running total on a printed Z report, and the note that explains it. */
function runningTotalOn(closing: Closing) {
  const words = { ...catalogues.en, timeZone: 'UTC', people: {}, named: String }
  const lines = drawerPaper({ is: 'z', closing }, words).sections.flatMap(section => section.lines)
  const at = lines.findIndex(({ label }) => label === drawerPaperText.running)
  return [lines[at]?.value, lines[at + 1]?.label]
}

/** A reservation with a deposit of 50.00, paid by card. */
async function reserveWithDeposit(page: TerminalClient, until: string, ...slots: number[]) {
  const sale = await holdSeats(page, ...slots)
  const { order } = await page.selling.reserve({ ...sale, until, customerName: 'Ines Prado' })
  const { payments } = await page.orders.deposit({ ...stepOn(order), payments: card(50_00) })
  const paymentId = payments[0]?.paymentId ?? ''
  return page.orders.settlePayment({ ...stepOn(order), paymentId, by: 'device', outcome: 'charged' })
}

it('lists a cancelled performance once, next to the shift’s own card refunds', async () => {
  await using venue = await startDrawerVenue()
  const [{ cashier, manager }, other] = [await venue.start(), await venue.start()]
  const shift = await openShift(cashier, 1, 0)
  await sellFor(other.cashier, 'card', 4)
  await sellFor(cashier, 'card', 2)
  const own = await reserveWithDeposit(cashier, `${venue.day(2)}T12:00:00.000Z`, 0, 1)
  await manager.orders.changeReservation({ ...stepOn(own), without: own.lines.slice(1).map(placeOf) })
  await cancel(venue, manager)

  const { openRefunds, calledOff } = await cashier.drawers.toCount({ shift })
  const { orderId, number } = own
  expect(openRefunds).toEqual([{ orderId, number, name: 'Ines Prado', amountMinor: 10_00, currency: 'EUR' }])
  const { name, start } = await eventIn(venue)
  expect(calledOff).toEqual([{ eventId, name, start }])
})

it.each([true, false])(
  'leaves a cancellation out of the running total on a Z report (new features enabled: %s)',
  async isRaised => {
    await using venue = await startDrawerVenue({ isRaised })
    const [{ cashier, manager }, other] = [await venue.start(), await venue.start()]
    const elsewhere = await sellFor(other.cashier, 'card', 20)
    const first = await openShift(cashier, 1, 0)
    const early = await sellFor(cashier, 'cash')
    const before = await closeWith(cashier, first, 15_00)
    expect(runningTotalOn(before)).toEqual(['€15.00', drawerPaperText.runningMeans])

    const shift = await openShift(cashier, 1, 15_00)
    await sellFor(cashier, 'cash', 2)
    await cancel(venue, manager)
    const transfer = { eventId, operationId: newId(), orderIds: [elsewhere.orderId], reference: 'March' }
    await manager.cancelling.paidByBank(transfer)
    await cashier.orders.paidBack(stepOn(early))
    const closing = await closeWith(cashier, shift, 30_00)
    expect(runningTotalOn(closing)).toEqual(['€45.00', drawerPaperText.runningWithoutCancelled])
    expect(closing.report).toMatchObject({
      sections: [{ money: [{ amountMinor: 30_00 }, { amountMinor: -15_00 }], tickets: [{ count: 2 }] }],
      // Earlier releases read and audit this total, so it still includes everything.
      tills: [{ running: { EUR: -300_00 } }],
    })
  },
)

it('lists a postponed performance until its refunds are paid, and no other shift’s refunds', async () => {
  await using venue = await startDrawerVenue()
  const [{ cashier, manager }, other] = [await venue.start(), await venue.start()]
  const shift = await openShift(cashier, 1, 0)
  const otherShift = await openShift(other.cashier, 2, 0)
  const { start: seenStart } = await eventIn(venue)
  const reserved = await reserveWithDeposit(other.cashier, seenStart, 0, 1)
  const without = reserved.lines.slice(1).map(placeOf)
  await other.manager.orders.changeReservation({ ...stepOn(reserved), without })
  const sold = await sellFor(other.cashier, 'card')
  // This till extends the reservation, whose refund belongs to the other shift.
  await manager.cancelling.postpone({ eventId, seenStart, start: `${venue.day(14)}T19:00:00.000Z` })
  await cashier.cancelling.giveUp({ ...stepOn(sold), eventId, places: sold.lines.map(placeOf) })

  const { openRefunds, calledOff } = await cashier.drawers.toCount({ shift })
  expect(openRefunds).toBeUndefined()
  expect(calledOff).toMatchObject([{ eventId }])
  expect(await cashier.drawers.toCount({ shift: otherShift })).toMatchObject({
    openRefunds: [{ number: reserved.number }],
  })
  await manager.cancelling.paidByBank({
    eventId,
    operationId: newId(),
    orderIds: [sold.orderId],
    reference: 'May',
  })
  expect(await cashier.drawers.toCount({ shift })).not.toHaveProperty('calledOff')
})

it('lists a pending card payment only in its own shift, until that shift is closed', async () => {
  await using venue = await startDrawerVenue()
  const { cashier } = await venue.start()
  const first = await openShift(cashier, 1, 0)
  const sale = await holdSeats(cashier, 0)
  const { order } = await cashier.selling.beginPayment({ ...sale, payments: card(40_00) })
  const second = await openShift(cashier, 2, 0)
  const pendingIn = async (shift: typeof first) => (await cashier.drawers.toCount({ shift })).openPayments
  expect(await pendingIn(first)).toMatchObject([{ number: order.number }])
  expect(await pendingIn(second)).toEqual([])
  await closeWith(cashier, first, 0)
  await expect.poll(() => pendingIn(second)).toMatchObject([{ number: order.number }])
})

if (soaking)
  it('finds the day’s card payments behind a long run of steps that moved no money', async () => {
    await using venue = await startDrawerVenue()
    const { cashier } = await venue.start()
    const shift = await openShift(cashier, 1, 0)
    const order = await sellFor(cashier, 'card')
    for (let n = 0; n < 500; n++) await cashier.orders.setNote({ ...stepOn(order), note: '', seen: '' })
    expect(await cashier.drawers.toCount({ shift })).toMatchObject({ cardMachines: ['T01'] })
  })
