import { describe, expect, it } from 'vitest'
import { reportPages } from '../pages'
import { chartOf } from './chart-data'

const told = { currency: 'EUR', timeZone: 'UTC', businessDayStartsAt: '04:00' }
const until = '2026-11-20'

function drawn(name: keyof typeof reportPages, rows: (string | number)[][], before?: (string | number)[][]) {
  const { chart: plan } = reportPages[name]
  if (!plan) throw new Error(`${name} has no chart`)
  return chartOf({ name, plan, rows, before, until, told })
}

describe('a daily line chart', () => {
  it('drops to zero on a day without sales, and continues to the last day', () => {
    const chart = drawn('by-day', [
      ['2026-11-17', 1, 500, 0, 0, 500],
      ['2026-11-19', 1, 700, 0, 0, 700],
    ])
    expect(chart).toMatchObject({ points: [500, 0, 700, 0].map(value => ({ value })) })
  })
})

describe('the pace of an event', () => {
  it('stays flat on days without sales, and ends today', () => {
    const now = [
      [9, 10, 0.1],
      [6, 40, 0.4],
    ]
    const last = [
      [8, 20, 0.2],
      [4, 60, 0.6],
    ]
    expect(drawn('pace', now, last)).toMatchObject({
      points: [
        { label: '9', value: 0.1, before: 0 },
        { label: '8', value: 0.1, before: 0.2 },
        { label: '7', value: 0.1, before: 0.2 },
        { label: '6', value: 0.4, before: 0.2 },
        { label: '5', value: null, before: 0.2 },
        { label: '4', value: null, before: 0.6 },
      ],
    })
  })
})

describe('hourly columns', () => {
  it('end with the hours after midnight', () => {
    const rows = [1, 4, 19].map(hour => [hour, hour, 0, 0, 0])
    expect(drawn('load', rows)).toMatchObject({ points: [4, 19, 1].map(value => ({ value })) })
  })
})

describe('bars', () => {
  it('are labelled with the values that distinguish them', () => {
    const chart = drawn('by-ticket-type', [
      ['Ferry', 'Zone A', 'Adult', 1, 500, 0, 0, 500],
      ['Ferry', 'Zone A', 'Child', 1, 300, 0, 0, 300],
    ])
    expect(chart).toMatchObject({ points: [{ label: 'Adult' }, { label: 'Child' }] })
  })

  it('have a text description that includes the number omitted', () => {
    const rows = Array.from({ length: 12 }, (_, at) => [`Type ${at}`, 1, 1_000, 0, 0, 1_000])
    expect(drawn('by-event-type', rows)?.description).toMatch(/^Net sales: Type 0 €10, .* 12 in all\.$/)
  })
})

it('starts the busy hours chart at the start of the business day', () => {
  const chart = drawn('by-hour', [
    [5, 1, 3, 900],
    [5, 22, 8, 2_400],
  ])
  expect(chart).toMatchObject({ hours: [22, 23, 0, 1], description: 'Busiest: Fri 22–23, 8 tickets' })
})

describe('availability', () => {
  it('is drawn over the total capacity, largest first', () => {
    const rowOf = (area: string, capacity: number, left: number) => [
      ...[
        'ferry',
        'Ferry',
        '2026-11-20T20:00:00Z',
        area,
        capacity,
        capacity - left,
        0,
        0,
        '',
        left,
        0,
        left,
        0,
      ],
    ]
    const chart = drawn('stock', [rowOf('Stalls', 200, 20), rowOf('Balcony', 90, 60)])
    expect(chart).toMatchObject({
      points: [
        { label: 'Balcony', value: 60, whole: 90 },
        { label: 'Stalls', value: 20, whole: 200 },
      ],
    })
  })
})

it('charts a date’s highest-earning prices, regardless of the table’s order', () => {
  const rows = Array.from({ length: 12 }, (_, n) => [`Zone ${n}`, 'Adult', 1, 0, 0, 0, 0, n, 0, 0, 0, ''])
  expect(drawn('settlement', rows)).toMatchObject({ points: { 0: { value: 11 }, 9: { value: 2 } } })
})
