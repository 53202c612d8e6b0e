import { assert, expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { cancellingStep } from '#shared/cancelling/called-off'
import { chosen, firstOf, startFoyer } from '../../tools/testing/foyer'
import { hallTicket, openHall } from '../../tools/testing/hall'
import { account } from '../../tools/testing/mail-server'
import { startProvider } from '../../tools/testing/mail-server/provider'
import { cash } from '../../tools/testing/terminal'

const [eventId, toEventId] = ['friday', 'saturday']
const address = 'walk@example.test'

it('emails the tickets for another date once, and shows them at the kiosk without a refund', async () => {
  await using foyer = await startFoyer(async keys => {
    for (const id of [eventId, toEventId]) await openHall(keys, { eventId: id, rows: 1, blocks: [2] })
  })
  using provider = await startProvider()
  const { staff } = foyer
  await staff.mail.setServer({ operationId: newId(), server: provider.settings, password: account.password })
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
  await staff.cancelling.rebook(request)
  const replaced = async () =>
    (await firstOf(staff.mail.ofOrder({ orderId }))).messages.filter(
      ({ kind }) => kind === 'tickets-replaced',
    )
  await expect.poll(replaced).toMatchObject([{ address, state: 'sent' }])

  const shown = await guest.window.find({ codes: [code] })
  expect(shown).toMatchObject({ givenBackMinor: 0, dueBack: [], lines: [{ eventId: toEventId }] })
})
