import { createRouterClient } from '@orpc/server'
import { expect } from 'vitest'
import { apiPrefix } from '#shared/api/venue-server'
import type { TerminalClient } from '#shared/contract/index'
import type { App } from '../../../application/startup'
import { programAt } from '../api-venue'
import { firstOf } from '../foyer'
import { smallVenue } from '../venue'
import { guestOf, type KioskTestServer } from './serve-audience'

/** Checks that all the data created by `serveAudience` is still present. @param page a page with an admin signed in */
export async function expectServed(app: App, page: TerminalClient, served: KioskTestServer): Promise<void> {
  await expectCustomers(page, served)
  await expectGuests(app, served)
  await expectProgram(page, served)
  await expectPromoter(app, served)
}

async function expectCustomers(page: TerminalClient, { customer, erased }: KioskTestServer) {
  expect(await page.customerRecords.read({ username: customer.username })).toMatchObject({
    person: { name: 'Ada', accessNeeds: 'No stairs', consents: { newsletter: { isGiven: true } } },
    household: [{ name: 'Ben' }],
    doubles: [{ name: 'Adah' }],
  })
  expect((await page.customerRecords.erasureOf({ username: customer.username })).orders).toHaveLength(2)
  expect((await firstOf(page.mail.ofOrder({ orderId: customer.mailedOrderId }))).messages).toMatchObject([
    { address: 'ada@example.org', state: 'waiting' },
  ])
  expect((await page.customerRecords.read({ username: erased })).person).toHaveProperty('erasedAt')
}

async function expectGuests(app: App, { visitor: guest, imported }: KioskTestServer) {
  const window = guestOf(app)
  expect(await window.find({ codes: [guest.code] })).toMatchObject({ status: 'reserved' })
  await window.signIn(guest.account)
  expect(await window.favourites({})).toEqual({ eventIds: [smallVenue.eventId] })
  expect((await window.inbox({})).messages).toContainEqual(
    expect.objectContaining({ eventId: smallVenue.eventId }),
  )
  await window.signIn(imported)
  expect((await window.purchases({})).orders).toHaveLength(2)
}

/** Checks that the server is listening again, the API key works, and a repeated call is idempotent. */
async function expectProgram(page: TerminalClient, { program }: KioskTestServer) {
  const addresses = async () => (await firstOf(page.venueServer.state())).addresses
  await expect.poll(addresses, { timeout: 10_000 }).toHaveLength(1)
  const call = programAt((await addresses()).join() + apiPrefix, program)
  expect((await call('POST /orders', program.order, program.callId)).body).toMatchObject({
    number: program.number,
  })
}

async function expectPromoter(app: App, { organiser: { account, eventId } }: KioskTestServer) {
  const own: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  await own.session.signIn(account)
  expect(await own.ownEvents.read({ eventId })).toMatchObject({
    quota: [{ places: [{ slot: 8 }] }],
    orders: [{ status: 'reserved' }],
  })
}
