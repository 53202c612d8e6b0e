import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { dueBackMinor } from '#shared/orders/order-rules'
import { checkFigures } from '../../../checks/report-check'
import { aProgramme, holdSeats, startGoodsVenue, stepOn } from '../../../tools/testing/goods-venue'
import { quietLog } from '../../../tools/testing/log'
import { cash } from '../../../tools/testing/terminal'
import { smallVenue } from '../../../tools/testing/venue'

const refused = (work: Promise<unknown>, code: string) => expect(work).rejects.toMatchObject({ code })
const at = (...slots: number[]) =>
  slots.map(slot => ({ eventId: smallVenue.eventId, areaId: smallVenue.hall.areaId, slot }))
const ticketsOf = ({ lines }: Order) => lines.map(({ slot, priceType }) => `${slot} ${priceType}`).sort()

/** Reserves seats at 40.00 each. */
async function reserve(page: TerminalClient, ...slots: number[]) {
  const until = new Date(Date.now() + 2 * 86_400_000).toISOString()
  return (await page.selling.reserve({ ...(await holdSeats(page, ...slots)), until })).order
}

it('removes, moves and adds a ticket, changes one to a child price, and adjusts the deposit', async () => {
  await using venue = await startGoodsVenue()
  const { manager: page, cashier } = venue
  const order = await reserve(cashier, 0, 1, 2)
  await cashier.orders.deposit({ ...stepOn(order), payments: cash(70_00) })
  const change = (how: object, by = cashier) => by.orders.changeReservation({ ...stepOn(order), ...how })

  expect(restMinor(await change({ without: at(2) }))).toBe(10_00)
  const { basketId } = await holdSeats(cashier, 2, 3)
  const moved = await change({ without: at(1), basketId })
  expect([ticketsOf(moved), restMinor(moved)]).toEqual([['0 adult', '2 adult', '3 adult'], 50_00])
  await reserve(page, 1)

  // The deposit now exceeds the cost of the tickets, and a refund needs supervisor approval.
  const children = { retype: { places: at(0, 2, 3), priceType: 'child' } }
  await refused(change(children), 'APPROVAL_NEEDED')
  const cheaper = await change(children, page)
  expect([cheaper.totalMinor, restMinor(cheaper), dueBackMinor(cheaper)]).toEqual([60_00, 0, 10_00])
  await refused(change({ without: at(0, 2, 3) }, page), 'NO_TICKET_LEFT')

  await page.orders.paidBack(stepOn(order))
  const sold = await cashier.orders.collect({ ...stepOn(order), payments: cash(4_50), goods: [aProgramme] })
  expect(sold.status).toBe('sold')
  expect(await venue.figures()).toMatchObject({ heldMinor: 0, expectedMinor: 164_50 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('drops the merchandise added at collection when the card payment is abandoned', async () => {
  await using venue = await startGoodsVenue()
  const { cashier } = venue
  const order = await reserve(cashier, 0)
  const payments = [{ method: 'card' as const, amountMinor: 44_50 }]
  const paying = await cashier.orders.collect({ ...stepOn(order), payments, goods: [aProgramme] })
  const { paymentId = '' } = paying.payments[0] ?? {}
  const back = await cashier.orders.settlePayment({
    ...stepOn(order),
    paymentId,
    by: 'device',
    outcome: 'not-charged',
  })
  expect([back.status, back.totalMinor, back.goods]).toEqual(['reserved', 40_00, undefined])
  await cashier.orders.collect({ ...stepOn(order), payments: cash(40_00) })
  expect(await venue.figures()).toMatchObject({ expectedMinor: 140_00 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('collects some tickets now and the rest later', async () => {
  await using venue = await startGoodsVenue()
  const { cashier } = venue
  const order = await reserve(cashier, 0, 1, 2)
  await cashier.orders.deposit({ ...stepOn(order), payments: cash(50_00) })
  const split = (...slots: number[]) => ({
    orderId: order.orderId,
    newOrderId: newId(),
    places: at(...slots),
  })
  await refused(cashier.orders.splitReservation(split(0, 1)), 'DEPOSIT_TOO_LARGE_TO_SPLIT')

  const asked = split(0)
  const part = await cashier.orders.splitReservation(asked)
  expect(await cashier.orders.splitReservation(asked)).toEqual(part)
  expect([part.splitFrom, ticketsOf(part)]).toEqual([order.number, ['0 adult']])
  await cashier.orders.collect({ ...stepOn(part), payments: cash(40_00) })
  const rest = await cashier.orders.collect({ ...stepOn(order), payments: cash(30_00) })
  expect(ticketsOf(rest)).toEqual(['1 adult', '2 adult'])
  expect(await venue.figures()).toMatchObject({ tickets: [{ count: 3 }], expectedMinor: 220_00 })
  expect((await checkFigures(venue.keys, quietLog)).differences).toEqual([])
})

it('lets two tills change one reservation, and refuses the second of two conflicting changes', async () => {
  await using venue = await startGoodsVenue()
  const pages = [venue.cashier, (await venue.start()).cashier]
  const order = await reserve(venue.cashier, 0, 1, 2, 3)
  const outcomes = async (step: (page: TerminalClient, n: number) => Promise<unknown>) =>
    (await Promise.allSettled(pages.map(step)))
      .map(outcome => (outcome.status === 'fulfilled' ? 'done' : outcome.reason.code))
      .sort()
  const without = (page: TerminalClient, slot: number) =>
    page.orders.changeReservation({ ...stepOn(order), without: at(slot) })

  expect(await outcomes(without)).toEqual(['done', 'done'])
  expect(await outcomes(page => without(page, 2))).toEqual(['NOT_ITS_TICKETS', 'done'])
  expect(
    await outcomes((page, n) => page.orders.setNote({ ...stepOn(order), note: `Till ${n}`, seen: '' })),
  ).toEqual(['EDITED_MEANWHILE', 'done'])
  const sold = await venue.cashier.orders.collect({ ...stepOn(order), payments: cash(40_00) })
  expect([ticketsOf(sold), sold.note]).toEqual([['3 adult'], expect.stringMatching(/^Till \d$/)])
})
