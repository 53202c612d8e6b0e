import { expect, it } from 'vitest'
import { withSharesOf } from '../events/price-terms'
import { type TicketLine, ticketsMinor } from '../orders/order'
import type { Package } from './package'
import { atPackagePrice, pricesFor } from './retyped'

const eventIds = ['one', 'two', 'three']
const price = (zone: string, priceType: string, priceMinor: number) => ({
  zone,
  priceType,
  priceName: priceType,
  priceMinor,
})
const pack: Package = {
  packageId: 'spring',
  name: 'Spring',
  currency: 'EUR',
  eventIds,
  isOnSale: true,
  prices: [price('Back', 'adult', 45_00), price('Back', 'child', 30_00), price('Front', 'child', 60_00)],
}

const single = (eventId: string, zone: string, priceMinor: number): TicketLine => ({
  eventId,
  eventName: eventId,
  eventStart: '2027-03-01T19:00:00.000Z',
  areaId: zone.toLowerCase(),
  areaName: zone,
  slot: 1,
  placeLabel: 'Row A, seat 1',
  ticketType: zone.toLowerCase(),
  ticketName: zone,
  priceType: 'adult',
  priceName: 'adult',
  priceMinor,
})
const season = {
  packageId: 'spring',
  name: 'Spring',
  holderId: 'ada',
  priceType: 'adult',
  priceName: 'adult',
}
const sold = eventIds.map(eventId => ({
  ...single(eventId, 'Back', 15_00),
  season: { ...season, zone: 'Back', dates: 3, singleMinor: 20_00 },
}))

it.each([
  [0, 30_00],
  [1, 38_00],
  [2, 46_00],
  [3, 60_00],
])(
  'with %i of three dates moved to a more expensive zone, a child’s season ticket costs %i',
  (moved, minor) => {
    const dates = sold.flatMap((line, n) =>
      n < moved ? withSharesOf([line], [single(line.eventId, 'Front', 28_00)]) : line,
    )
    const prices = pricesFor(dates, [pack]).filter(price => price.priceType === 'child')
    expect(prices.map(price => ticketsMinor(atPackagePrice(dates, price, line => line)))).toEqual([minor])
  },
)
