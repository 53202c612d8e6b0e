import { describe, expect, it } from 'vitest'
import { reportPages } from '../pages'
import { chartOf } from './chart-data'

const told = { currency: 'EUR', timeZone: 'UTC', businessDayStartsAt: '04:00' }
const until = '2026-11-20'

function drawn(name: keyof typeof reportPages, rows: (string | number)[][]) {
  const { chart: plan } = reportPages[name]
  if (!plan) throw new Error(`${name} has no chart`)
  return chartOf({ name, plan, rows, until, told })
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

it('ranks the busiest hours, regardless of the table’s order', () => {
  const chart = drawn('by-hour', [
    [5, 1, 3, 900],
    [5, 22, 8, 2_400],
    [6, 22, 5, 1_500],
  ])
  expect(chart?.description).toBe('Tickets sold: Fri, 22:00 8, Sat, 22:00 5, Fri, 01:00 3.')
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
