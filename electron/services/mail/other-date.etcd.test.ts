import { assert, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { cancellingStep } from '#shared/cancelling/called-off'
import { chosen, firstOf, startFoyer } from '../../tools/testing/foyer'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { cash } from '../../tools/testing/terminal'
import { typedAddressOf } from './order-address'

const [eventId, toEventId] = ['friday', 'saturday']
const address = 'walk@example.test'

it('emails rebooked tickets once to the typed address, keeps that address on the new order, and sends no refund notice', async () => {
  await using foyer = await startFoyer(async keys => {
    for (const id of [eventId, toEventId]) await openHall(keys, { eventId: id, rows: 1, blocks: [2] })
  })
  const { staff, keys } = foyer
  const guest = foyer.guest({ at: 'network', address: '10.0.0.1' })
  const { areaId, ticketType, priceMinor } = hallTicket
  const wanted = [{ pick: 'slot' as const, eventId, areaId, slot: 0, ticketType, priceType: 'adult' }]
  const basket = await chosen(guest, wanted)
  const { orderId } = basket
  const { code } = await guest.window.reserve(basket)
  await staff.orders.collect({ operationId: newId(), orderId, payments: cash(priceMinor) })
  await staff.mail.send({ operationId: newId(), orderId, address })
  const { cancellation } = await staff.events.cancel({ eventId })
  assert(cancellation)
  await expect
    .poll(async () => (await staff.cancelling.concerned({ eventId })).event.cancellation?.done)
    .toBe(true)

  const request = {
    orderId,
    eventId,
    toEventId,
    code: 'CARRIED',
    lostIn: cancellingStep(cancellation, orderId),
  }
  await staff.cancelling.rebook(request)
  const { orderId: made } = await staff.cancelling.rebook(request)
  expect((await firstOf(staff.mail.ofOrder({ orderId: made }))).messages).toMatchObject([
    { kind: 'order', address },
  ])
  expect(await typedAddressOf(keys, made)).toBe(address)

  const shown = await guest.window.find({ codes: [code] })
  expect(shown).toMatchObject({ givenBackMinor: 0, newGiftMinor: 0, otherDateMinor: priceMinor })
})
