import { expect } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import type { StandIn } from '../../../services/stripe/stand-in'
import { firstOf } from '../foyer'
import { smallVenue } from '../venue'
import type { Payments } from './take-payments'

/** Checks that everything created by `takePayments` is still present. @param page a page with an admin signed in */
export async function expectPayments(page: TerminalClient, stripe: StandIn, payments: Payments) {
  const { donation, onlineOrderId, linkOrderId } = payments
  expect((await page.system.welcome()).region).toMatchObject({ country: 'GB' })
  expect((await page.orders.get({ orderId: donation.orderId })).payments).toMatchObject([
    { method: 'own:cheque', reference: '100234' },
  ])
  expect(await page.donors.of({ username: donation.username })).toMatchObject({
    totals: [{ amountMinor: 50_00 }],
    declarations: [{ last: 'Quist' }],
  })
  expect((await page.onlineShop.setup()).accessCodes).toMatchObject([{ code: 'FRIENDS' }])
  await expect.poll(() => firstOf(page.onlineShop.state())).toHaveProperty('localAddress')
  expect((await firstOf(page.payments.state())).links).toMatchObject([{ orderId: linkOrderId }])

  // The till still has its Stripe key, and refunds a ticket together with its added tax.
  const places = [{ eventId: smallVenue.eventId, areaId: smallVenue.hall.areaId, slot: 10 }]
  await page.orders.refund({ orderId: onlineOrderId, operationId: newId(), places, amountMinor: 44_00 })
  await expect.poll(() => stripe.refunds()).toMatchObject([{ amount: 44_00 }])
}
