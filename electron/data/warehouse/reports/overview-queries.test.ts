import { describe, expect, it } from 'vitest'
import { businessDays, dayNumber } from '#shared/base/business-day'
import type { ReportFilter } from '#shared/reports/contract'
import { columnsOf, type ReportName } from '#shared/reports/reports'
import { areas, events, tickets } from '../schema/tables'
import { openStore } from '../store'
import { readReports } from './read'

const timeZone = 'Europe/Berlin'
const momentOf = businessDays(timeZone)

const sale = (at: string, quantity: number, event_id = 'show') => ({
  ...momentOf(Date.parse(at)),
  happened_at: Date.parse(at),
  order_id: `${event_id} ${at}`,
  event_id,
  currency: 'EUR',
  quantity,
  paid_minor: quantity * 10,
  refunded_minor: Math.min(0, quantity * 10),
})

/** A performance with 100 seats. Its ID begins with the ID of its production. */
const performance = (event_id: string, day: string, status = 'on-sale') => ({
  event_id,
  area_key: event_id,
  production_id: event_id.split('-')[0],
  name: event_id,
  status,
  currency: 'EUR',
  day: dayNumber(day),
  starts_at: Date.parse(`${day}T19:00Z`),
  capacity: 100,
})

interface Venue {
  sales?: ReturnType<typeof sale>[]
  performances?: ReturnType<typeof performance>[]
}

async function read(
  name: ReportName,
  now: string,
  filter: ReportFilter,
  { sales = [], performances = [] }: Venue,
) {
  const store = await openStore(':memory:', timeZone)
  try {
    await store.clear()
    await store.write([
      { table: tickets, gone: [], rows: sales },
      ...[events, areas].map(table => ({ table, gone: [], rows: performances })),
    ])
    const venue = { timeZone, momentOf, currency: 'EUR' }
    const [page] = await readReports(store, [{ names: [name], filter }], Date.parse(now), venue)
    return (page?.reports[0]?.rows ?? []).map(row =>
      Object.fromEntries(columnsOf(name).map(({ key, at }) => [key, row[at]])),
    )
  } finally {
    store.close()
  }
}

describe('an earlier period that is counted up to now', () => {
  it.each([
    ['on an ordinary day', '2026-11-20T12:59:30+01:00', '2025-11-21', '2025-11-21T12:59', '+01:00'],
    [
      'after the clocks have gone forward',
      '2026-03-30T12:59:30+02:00',
      '2026-03-23',
      '2026-03-23T12:59',
      '+01:00',
    ],
    [
      'on the day the clocks went back',
      '2026-11-01T12:59:30+01:00',
      '2026-10-25',
      '2026-10-25T12:59',
      '+01:00',
    ],
    [
      'after the clocks have gone back',
      '2026-10-26T12:59:30+01:00',
      '2026-10-19',
      '2026-10-19T12:59',
      '+02:00',
    ],
    ['on 29 February', '2028-02-29T12:59:30+01:00', '2027-03-02', '2027-03-02T12:59', '+01:00'],
    [
      'after midnight on New Year’s Eve',
      '2027-01-01T00:30:30+01:00',
      '2026-01-01',
      '2026-01-02T00:30',
      '+01:00',
    ],
  ])('ends with the same minute on the venue’s clock %s', async (_when, now, until, minute, offset) => {
    const lastSecond = Date.parse(`${minute}:59${offset}`)
    const plus = (ms: number) => new Date(lastSecond + ms).toISOString()
    // The day before counts in full, including its later hours.
    const sales = [sale(plus(-23 * 3_600_000), 1), sale(plus(0), 2), sale(plus(1_000), 4)]
    const filter = { from: '2020-01-01', until, isUpToNow: true }
    expect(await read('overview', now, filter, { sales })).toMatchObject([{ tickets: 3, net: 30 }])
    expect((await read('by-day', now, filter, { sales })).at(-1)).toMatchObject({ day: until, net: 20 })
    expect(await read('overview', now, { ...filter, isUpToNow: false }, { sales })).toMatchObject([
      { net: 70 },
    ])
  })
})

describe('the next six weeks', () => {
  const now = '2026-11-20T12:00Z'
  const upcoming = (venue: Venue, against?: Record<string, string>) =>
    read('upcoming', now, { from: '2026-11-20', until: '2026-11-20', ...(against && { against }) }, venue)

  it('are empty in an empty venue', async () => {
    expect(await upcoming({})).toEqual([])
  })

  it('list unsold performances, but none that is past, later, cancelled or a draft', async () => {
    const performances = [
      performance('past', '2026-11-19'),
      performance('tonight', '2026-11-20'),
      performance('cancelled', '2026-11-21', 'cancelled'),
      performance('draft', '2026-11-21', 'draft'),
      performance('last', '2026-12-31'),
      performance('later', '2027-01-01'),
    ]
    expect(await upcoming({ performances, sales: [sale(now, 3, 'tonight')] })).toMatchObject([
      { eventId: 'last', days: 41, sold: 0, gross: 0, against: null, earlier: null, gap: null },
      { eventId: 'tonight', days: 0, sold: 0.03, gross: 30, gap: null },
    ])
  })

  it('compare each performance with its counterpart the same number of days ahead, weakest first', async () => {
    const performances = [
      performance('old-1', '2025-11-28'),
      performance('old-2', '2025-11-29'),
      performance('new-1', '2026-11-30'),
      performance('new-2', '2026-12-01'),
      performance('new-3', '2026-12-10'),
      performance('alone', '2026-11-21'),
    ]
    const sales = [
      sale('2025-11-01T12:00Z', 5, 'old-2'),
      // Ten days before the first night, and one day too late to count.
      sale('2025-11-18T20:00Z', 20, 'old-1'),
      sale('2025-11-18T20:00Z', 35, 'old-2'),
      sale('2025-11-19T09:00Z', 50, 'old-1'),
      sale('2026-11-01T12:00Z', 32, 'new-1'),
      sale('2026-11-02T12:00Z', -2, 'new-1'),
      sale('2026-11-01T12:00Z', 10, 'new-2'),
    ]
    expect(await upcoming({ performances, sales }, { new: 'old' })).toMatchObject([
      { eventId: 'new-2', sold: 0.1, against: 'old-2', earlier: 0.4, gap: -0.3 },
      { eventId: 'new-3', sold: 0, against: 'old-2', earlier: 0.05, gap: -0.05 },
      { eventId: 'new-1', sold: 0.3, gross: 320, against: 'old-1', earlier: 0.2, gap: 0.1 },
      { eventId: 'alone', gap: null },
    ])
  })

  it('show no gap to a performance that has not yet come as close to its date', async () => {
    const performances = [performance('old', '2026-12-05'), performance('new', '2026-12-01')]
    expect(await upcoming({ performances }, { new: 'old' })).toMatchObject([{ gap: null }, { gap: null }])
  })
})
