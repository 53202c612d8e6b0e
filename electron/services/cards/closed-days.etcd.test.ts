import { expect, it } from 'vitest'
import { newId } from '#shared/base/ids'
import { drawersWhen, startDrawerVenue } from '../../tools/testing/drawer-venue'
import { startFakeCardTerminal } from '../../tools/testing/fake-card-terminal'
import { newSale, seats } from '../../tools/testing/terminal'
import { smallVenue } from '../../tools/testing/venue'

it('assigns an end of day run the next morning to the evening whose payments it submits', async () => {
  await using device = await startFakeCardTerminal()
  await using venue = await startDrawerVenue()
  const { manager } = await venue.start()
  const { cardTerminal, selling, orders, drawers } = manager
  await cardTerminal.set({ operationId: newId(), terminal: device.settings })
  await expect.poll(() => cardTerminal.settings({})).toEqual({ terminal: device.settings })
  const [sale, amountMinor, evening] = [newSale(), smallVenue.hall.adultMinor, venue.day()]
  await selling.hold({ ...sale, wanted: seats(0) })
  const { order } = await selling.beginPayment({ ...sale, payments: [{ method: 'card', amountMinor }] })
  const card = { orderId: order.orderId, paymentId: order.payments[0]?.paymentId ?? '' }
  await cardTerminal.charge(card)
  await orders.settlePayment({ ...card, operationId: newId(), by: 'device', outcome: 'charged' })

  venue.passDays(1)
  await drawersWhen(manager, ({ today }) => today === venue.day())
  await cardTerminal.endOfDay({ operationId: newId() })
  await expect
    .poll(() => drawers.days({ from: evening, until: venue.day() }))
    .toMatchObject({ cardDays: [{ day: evening, tillMinor: amountMinor }] })
})
