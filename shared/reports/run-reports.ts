/* The reports about a production's whole run. They count all its sales, whatever days the filter has. */

/** The zone of places that no ticket type sells, or that the plan has lost. */
export const noZone = 'no-zone'

const productionId = { heading: 'productionId', kind: 'text', isId: true } as const
const eventId = { heading: 'eventId', kind: 'text', isId: true } as const
const starts = { heading: 'performance', kind: 'instant' } as const
const dates = { heading: 'runDates', kind: 'count', isSummed: true } as const
const capacity = { heading: 'places', kind: 'count', isSummed: true } as const
const potential = { heading: 'potential', kind: 'money', isSummed: true } as const

const selling = {
  sold: { heading: 'sold', kind: 'count', isSummed: true },
  /** With the tickets whose price is nothing. */
  comps: { heading: 'freeTickets', kind: 'count', isSummed: true, isRare: true },
  full: { heading: 'shareSold', kind: 'share' },
  average: { heading: 'averagePrice', kind: 'money' },
  sales: { heading: 'ticketSales', kind: 'money', isSummed: true },
} as const

export const runReports = {
  /** A production has a row for each currency that its dates are priced in. */
  runs: {
    productionId,
    name: { heading: 'production', kind: 'text' },
    type: { heading: 'type', kind: 'text' },
    currency: { heading: 'pricedIn', kind: 'text' },
    firstNight: { heading: 'firstNight', kind: 'day' },
    lastNight: { heading: 'lastNight', kind: 'day' },
    sold: selling.sold,
  },
  'run-dates': {
    eventId,
    starts,
    status: { heading: 'dateStatus', kind: 'text', isRare: true },
    capacity,
    reserved: { heading: 'reserved', kind: 'count', isSummed: true, isRare: true },
    ...selling,
    potential,
  },
  /** Running totals, on each day on which one moved. `days` is below zero after the first night. */
  'run-pace': {
    productionId,
    day: { heading: 'day', kind: 'day' },
    days: { heading: 'daysToGo', kind: 'count' },
    sold: { heading: 'sold', kind: 'count' },
    full: selling.full,
    sales: { heading: 'ticketSales', kind: 'money' },
  },
  'run-zones': {
    zone: { heading: 'priceZone', kind: 'text' },
    topPrice: { heading: 'topPrice', kind: 'money' },
    capacity,
    ...selling,
    potential,
  },
  'run-prices': { priceName: { heading: 'priceType', kind: 'text' }, ...selling },
  'run-weekdays': {
    playsOn: { heading: 'weekday', kind: 'weekday' },
    dates,
    capacity,
    ...selling,
    potential,
  },
  /**
   * A row for each seated area of each plan, which the plan's last date names. `seats` is a JSON list of
   * `[slot, dates on offer, sold, comps, sales]`, without the seats that were always on offer and never sold.
   */
  'run-seats': {
    eventId,
    starts,
    dates: { heading: 'runDates', kind: 'count' },
    areaId: { heading: 'areaId', kind: 'text', isId: true },
    seats: { heading: 'places', kind: 'text' },
  },
} as const
