import { saleRanges } from '../events/sale-ranges'
import { id, ofDate, ofProduction, sum, text } from './column'

/** How many places were sold in each of the ranges defined in shared/events/sale-ranges. */
const soldInRange = Object.fromEntries(saleRanges.map(({ key }) => [key, sum(key, 'count')]))

const places = {
  capacity: sum('places', 'count'),
  sold: sum('sold', 'count'),
  reserved: sum('reserved', 'count'),
  held: sum('blocked', 'count'),
}

const unpriced = { ...sum('unpriced', 'count'), isRare: true, follows: 'held' }

/** The sum of `available` and `access`. */
const left = { ...sum('left', 'count'), isSuperseded: true }

/** See shared/selling/availability. */
const availability = {
  available: sum('available', 'count'),
  access: { ...sum('accessSeats', 'count'), isRare: true },
}

const atDoor = {
  sold: sum('sold', 'count'),
  came: sum('came', 'count'),
  noShows: sum('noShows', 'count'),
  share: { heading: 'attendance', kind: 'share' },
  entries: sum('entries', 'count'),
  exceptions: sum('exceptions', 'count'),
} as const

/** The reports that count places: sold, left, and used at the door. */
export const placeReports = {
  /** The performances offered in the filter. */
  performances: {
    productionId: id('productionId'),
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    type: text('type'),
    sold: sum('sold', 'count'),
    status: text('dateStatus'),
    takenBack: sum('takenBack', 'count'),
  },
  occupancy: {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    ...places,
    left,
    full: { heading: 'houseSold', kind: 'share' },
    unpriced,
    ...availability,
  },
  'occupancy-by-production': {
    ...ofProduction,
    ...places,
    left,
    full: { heading: 'houseSold', kind: 'share' },
    unpriced,
    ...availability,
  },
  stock: {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    area: text('partOfThe'),
    ...places,
    heldFor: text('blockedFor'),
    left,
    unpriced,
    ...availability,
  },
  'stock-by-production': {
    ...ofProduction,
    area: text('partOfThe'),
    ...places,
    left,
    unpriced,
    ...availability,
  },
  seats: {
    areaId: id('areaId'),
    area: text('partOfThe'),
    capacity: sum('places', 'count'),
    sold: sum('sold', 'count'),
    ...soldInRange,
    reserved: sum('reserved', 'count'),
    held: sum('blocked', 'count'),
    left,
    unpriced,
    ...availability,
  },
  /**
   * The data of `seats` for the seating plan. It is packed so that 50,000 rows need not be processed one by one on their
   * way to the page.
   */
  'seats-packed': {
    areaId: id('areaId'),
    standing: text('soldReservedOr'),
    slots: text('places'),
    ranges: text('rangesTheEarliest'),
    instants: text('soldAtIn'),
    amounts: text('paid'),
  },
  pace: {
    days: { heading: 'daysToGo', kind: 'count' },
    sold: { heading: 'sold', kind: 'count' },
    full: { heading: 'houseSold', kind: 'share' },
  },
  attendance: {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    ...atDoor,
  },
  'attendance-by-production': { ...ofProduction, ...atDoor },
  'door-exceptions': {
    orderId: id('orderId'),
    number: text('order'),
    event: text('event'),
    at: { heading: 'when', kind: 'instant' },
    what: text('what'),
    door: text('door'),
    till: text('till'),
    usher: text('usher'),
    ...ofDate,
  },
} as const
