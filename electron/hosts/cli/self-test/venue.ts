import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { reports } from '#shared/reports/reports'

/* The self-test's venue: one admin, and one event with one price. */

export const admin = { username: 'self-test', password: newId() }
export const priceMinor = 12_50

const eventId = 'self-test'
const dayMs = 86_400_000
const daysFromNow = (days: number) => new Date(Date.now() + days * dayMs).toISOString()

export async function setUpVenue(page: TerminalClient): Promise<void> {
  await page.session.setUp({ operationId: newId(), name: 'Self-test', ...admin })
  const blank = { city: '', address: '', taxNumber: '', bankAccount: '', paperNote: '', accent: '' }
  await page.settings.setVenue({ wanted: { ...blank, name: 'Self-test', currency: 'EUR', timeZone: 'UTC' } })
  const words = { name: 'Self-test', presenter: '', type: 'Test', location: 'Hall', description: '' }
  const times = { start: daysFromNow(1), doors: null, salesFrom: null, salesUntil: null }
  const prices = [{ priceType: 'adult', name: 'Adult', priceMinor }]
  const sells = { by: 'area', areaId: 'hall' } as const
  await page.events.create({
    operationId: newId(),
    eventId,
    slug: eventId,
    status: 'on-sale',
    details: { ...words, ...times, currency: 'EUR' },
    areas: [{ kind: 'general-admission', areaId: 'hall', name: 'Hall', capacity: 10 }],
    ticketTypes: [{ type: 'entry', name: 'Entry', note: '', sells, prices, perOrder: null }],
  })
}

/** Holds one ticket and takes cash for it, as the counter does. */
export async function sellTicket(page: TerminalClient) {
  const sale = { basketId: newId(), orderId: newId() }
  const wanted = { pick: 'any', eventId, count: 1, ticketType: 'entry', priceType: 'adult' } as const
  await page.selling.hold({ ...sale, wanted: [wanted] })
  const payments = [{ method: 'cash', amountMinor: priceMinor, tenderedMinor: priceMinor } as const]
  return (await page.selling.commit({ ...sale, payments })).order
}

/** The orders listed in the `orders` report. */
export async function reportedOrders(page: TerminalClient) {
  const filter = { from: daysFromNow(-2).slice(0, 10), until: daysFromNow(1).slice(0, 10) }
  const [answer] = await page.reports.read([{ names: ['orders'], filter }])
  const columns = Object.keys(reports.orders)
  return (answer?.reports[0]?.rows ?? []).map(row => ({
    number: row[columns.indexOf('number')],
    netMinor: row[columns.indexOf('net')],
  }))
}
