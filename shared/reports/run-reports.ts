/* The reports about a production's whole run. They include all its sales, regardless of the filter's dates. */

/** The zone for places that no ticket type covers, or that are no longer on the plan. */
export const noZone = 'no-zone'

/** How many business days the `upcoming` report covers, starting with today. */
export const upcomingDays = 42

const productionId = { heading: 'productionId', kind: 'text', isId: true } as const
const eventId = { heading: 'eventId', kind: 'text', isId: true } as const
const starts = { heading: 'performance', kind: 'instant' } as const
const dates = { heading: 'runDates', kind: 'count', isSummed: true } as const
const capacity = { heading: 'places', kind: 'count', isSummed: true } as const
const potential = { heading: 'potential', kind: 'money', isSummed: true } as const

const selling = {
  sold: { heading: 'sold', kind: 'count', isSummed: true },
  /** Includes tickets priced at zero. */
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
    /** The capacity of its largest date. */
    capacity: { heading: 'places', kind: 'count' },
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
  /** Running totals for each day on which any total changed. `days` is negative after the first night. */
  'run-pace': {
    productionId,
    day: { heading: 'day', kind: 'day' },
    days: { heading: 'daysToGo', kind: 'count' },
    sold: { heading: 'sold', kind: 'count' },
    full: selling.full,
    sales: { heading: 'ticketSales', kind: 'money' },
  },
  /**
   * The performances of the next six weeks, furthest behind first. `earlier` is the share that the production named in the
   * filter's `against` had sold the same number of days ahead. `gap` is the difference, in whole percentage points.
   */
  upcoming: {
    eventId,
    productionId,
    event: { heading: 'event', kind: 'text' },
    starts,
    days: { heading: 'daysToGo', kind: 'count' },
    sold: selling.full,
    gross: { heading: 'taken', kind: 'money', isSummed: true },
    against: { heading: 'comparedWith', kind: 'text', isRare: true },
    earlier: { heading: 'shareSoldThen', kind: 'share', isRare: true },
    gap: { heading: 'gap', kind: 'share', isRare: true },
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
   * One row for each seated area of each plan. A plan is identified by the last date that uses it. `seats` is a JSON list
   * of `[slot, dates on offer, sold, comps, sales]`. It omits seats that were always on offer and never sold.
   */
  'run-seats': {
    eventId,
    starts,
    dates: { heading: 'runDates', kind: 'count' },
    areaId: { heading: 'areaId', kind: 'text', isId: true },
    seats: { heading: 'places', kind: 'text' },
  },
} as const
