import { expect, it } from 'vitest'
import type { Order, TicketLine } from '#shared/orders/order'
import { brokenTermsMinor } from './refund'

const kind = { eventId: 'play', ticketType: 'floor' }
const priceLists = [{ ...kind, prices: [{ priceType: 'adult', name: 'Adult', priceMinor: 24_00 }] }]
const tickets = (count: number, price: Partial<TicketLine>) =>
  Array.from(
    { length: count },
    (_, slot) => ({ ...kind, areaId: 'floor', slot, priceType: 'many', ...price }) as TicketLine,
  )
const group = tickets(12, { priceMinor: 15_00, fromCount: 10 })
const families = tickets(8, { priceMinor: 12_50, party: 4, partyMinor: 50_00 })

it.each([
  ['a group that is still ten', group, 2, 0],
  ['a group of which two are left', group, 10, 18_00],
  ['a whole group', group, 12, 0],
  ['one of two families', families, 4, 0],
  ['half a family', families, 2, 23_00],
])('calculates the surcharge on the remaining tickets after a refund for %s', (_, lines, back, moreMinor) => {
  const order = { status: 'sold', lines, refunds: [] } as unknown as Order
  expect(brokenTermsMinor({ order, priceLists }, lines.slice(0, back))).toBe(moreMinor)
})
