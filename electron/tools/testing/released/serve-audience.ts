/** The data in release fixtures from 0.10.0 onwards: customers, kiosk users, API clients, promoters, email and imported data. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { createRouterClient } from '@orpc/server'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { openPage } from '../../../application/router/page'
import type { App } from '../../../application/startup'
import { makeKey, programAt, serveApi } from '../api-venue'
import { answerOf } from '../cli'
import { adultPrice, frontTicket, inDays, newPerformance } from '../performances'
import { cash, newSale, standing } from '../terminal'
import { ticketcdData } from '../ticketcd-data'
import { smallVenue } from '../venue'

/** The details that a later release needs to continue from this one. The secrets are valid only for this fixture. */
export type KioskTestServer = Awaited<ReturnType<typeof serveAudience>>

const { eventId, floor } = smallVenue
const password = 'correct horse'
const address = {
  name: 'Northlight Ltd',
  street: '1 Quay',
  postalCode: '1000',
  city: 'Lisbon',
  country: 'PT',
}

/** A customer's page on the venue's network. */
export const guestOf = ({ router }: App): TerminalClient['audience'] =>
  createRouterClient(router, { context: openPage(() => {}, { at: 'network', address: '192.0.2.7' }) })
    .audience

async function newCustomer(page: TerminalClient, name: string) {
  const [username, email] = [newId(), `${name.toLowerCase()}@example.org`]
  await page.customers.create({ username, name, email })
  return { username, email }
}

async function held(page: TerminalClient) {
  const sale = newSale()
  await page.selling.hold({ ...sale, wanted: standing(1) })
  return sale
}

async function sellTo(page: TerminalClient, buyer: string): Promise<string> {
  const sale = await held(page)
  await page.selling.commit({ ...sale, buyer, payments: cash(floor.adultMinor) })
  return sale.orderId
}

/** Creates a customer with a consent, a household, a duplicate record with a purchase, and an email waiting for a mail server. */
async function lookAfterCustomer(page: TerminalClient) {
  const { username } = await newCustomer(page, 'Ada')
  const [partner, double] = [await newCustomer(page, 'Ben'), await newCustomer(page, 'Adah')]
  const wanted = {
    address: 'Rua Nova 2\nLisboa',
    accessNeeds: 'No stairs',
    notes: 'Aisle',
    language: 'de',
  } as const
  await page.customerRecords.change({ username, wanted })
  await page.customerRecords.setConsent({ username, purpose: 'newsletter', isGiven: true, source: 'counter' })
  await page.customerRecords.joinHousehold({ username, with: partner.username })
  await sellTo(page, double.username)
  await page.customerRecords.merge({ username: double.username, into: username })
  const mailedOrderId = await sellTo(page, username)
  await page.mail.send({ operationId: newId(), orderId: mailedOrderId })
  return { username, mailedOrderId }
}

/** Erases a customer who has a paid invoice. The invoice keeps its address. */
async function eraseCustomer(page: TerminalClient): Promise<string> {
  const { username } = await newCustomer(page, 'Eve')
  const { orderId, basketId } = await held(page)
  await page.selling.invoice({ orderId, basketId, buyer: username, to: address, dueAt: inDays(1) })
  await page.orders.collect({ orderId, operationId: newId(), payments: cash(floor.adultMinor) })
  await page.customerRecords.setRetention({ months: 36, invoiceYears: 10 })
  await page.customerRecords.erase({ username, operationId: newId() })
  return username
}

/** A customer registers, subscribes to the event and makes a reservation, which triggers their own low-availability alert. */
async function reserveAsGuest(app: App) {
  const window = guestOf(app)
  const account = { email: 'vera@example.org', password }
  await window.register({ ...account, operationId: newId(), name: 'Vera' })
  await window.setFavourite({ eventId, is: true })
  await window.subscribe({ eventId, limit: (await placesLeft(window)) - 1 })
  const { basket } = await window.choose({ wanted: standing(1) })
  const { code } = await window.reserve({ orderId: basket?.orderId ?? '' })
  while ((await window.inbox({})).messages.length === 0) await pause(100)
  return { account, code }
}

async function placesLeft(window: TerminalClient['audience']): Promise<number> {
  for await (const item of await window.events({}))
    if (item.kind === 'snapshot') return item.value.events.find(row => row.eventId === eventId)?.left ?? 0
  return 0
}

/** An API client makes a sale through the unattended terminal. */
async function sellAsProgram(page: TerminalClient) {
  const { secret } = await makeKey(page, 'sell')
  const callId = newId()
  const order = {
    tickets: [{ eventId, ticketType: floor.ticketType, priceType: 'adult', count: 1 }],
    payments: [{ method: 'card', amountMinor: floor.adultMinor, cardLastFour: '4242' }],
  }
  const { body, text } = await programAt(await serveApi(page), { secret })('POST /orders', order, callId)
  if (!body.number) throw new Error(text)
  return { secret, callId, order, number: String(body.number) }
}

/** A promoter sells one of the two places in their quota. */
async function sellAsPromoter(app: App, page: TerminalClient) {
  const [presenter, offer] = ['Northlight', { eventId: 'guest', ticketType: 'front' }]
  const areas = [{ kind: 'general-admission' as const, areaId: 'floor', name: 'Floor', capacity: 10 }]
  const ticketTypes = [{ ...frontTicket([adultPrice]), sells: { by: 'area' as const, areaId: 'floor' } }]
  const event = newPerformance(offer.eventId, { areas, ticketTypes }, inDays(7))
  await page.events.create({ ...event, details: { ...event.details, presenter } })
  const { username, email } = await newCustomer(page, 'Olga')
  await page.promoters.appoint({ username, presenter, password })
  await page.promoters.setQuota({ ...offer, operationId: newId(), places: 2 })
  const own: TerminalClient = createRouterClient(app.router, { context: app.openPage() })
  const account = { username: email, password }
  await own.session.signIn(account)
  const { priceType, priceMinor } = adultPrice
  await own.ownEvents.sell({
    ...offer,
    orderId: newId(),
    areaId: 'floor',
    priceType,
    priceMinor,
    slots: [9],
    to: address,
  })
  return { account, eventId: offer.eventId }
}

/** @returns the account of an imported customer */
async function importShop(app: App) {
  const folder = await mkdtemp(join(tmpdir(), 'box-office-shop-'))
  const path = join(folder, 'shop.json')
  await writeFile(path, JSON.stringify(ticketcdData({ users: 2, events: 2 })))
  const { status, out, err } = await answerOf([
    'import',
    path,
    '--as',
    'ticketcd',
    '--endpoints',
    (await app.endpoints).join(),
  ])
  await rm(folder, { recursive: true })
  if (status !== 0) throw new Error([...out, ...err].join('\n'))
  return { email: 'fan1@example.org', password: 'secret-1' }
}

/** @param page a page with an admin signed in, on a till in the small venue that can take cash */
export const serveAudience = async (app: App, page: TerminalClient) => ({
  customer: await lookAfterCustomer(page),
  erased: await eraseCustomer(page),
  program: await sellAsProgram(page),
  organiser: await sellAsPromoter(app, page),
  imported: await importShop(app),
  // The archived fixtures use this field name.
  visitor: await reserveAsGuest(app),
})
