import { describe, expect, it } from 'vitest'
import { daysBefore, daysOf, pastPeriods, venueMoment } from './days'
import { monthsText } from './value-text'

// Friday 20 November.
const today = '2026-11-20'

describe('a period', () => {
  it.each([
    ['today', today, today],
    ['yesterday', '2026-11-19', '2026-11-19'],
    ['week', '2026-11-16', today],
    ['last-week', '2026-11-09', '2026-11-15'],
    ['28-days', '2026-10-24', today],
    ['month', '2026-11-01', today],
    ['last-month', '2026-10-01', '2026-10-31'],
    ['quarter', '2026-10-01', today],
    ['last-quarter', '2026-07-01', '2026-09-30'],
    ['season', '2026-09-01', today],
    ['year', '2026-01-01', today],
    ['last-year', '2025-01-01', '2025-12-31'],
  ] as const)('%s runs from %s to %s', (period, from, until) => {
    expect(daysOf(period, today)).toEqual({ from, until })
  })

  it.each([
    ['last-week', '2027-01-04', '2026-12-28', '2027-01-03'],
    ['last-quarter', '2027-01-01', '2026-10-01', '2026-12-31'],
    ['last-month', '2028-03-31', '2028-02-01', '2028-02-29'],
    ['season', '2027-08-31', '2026-09-01', '2027-08-31'],
    ['season', '2027-09-01', '2027-09-01', '2027-09-01'],
  ] as const)('%s on %s runs from %s to %s', (period, day, from, until) => {
    expect(daysOf(period, day)).toEqual({ from, until })
  })

  it('returns custom dates unchanged', () => {
    const own = { from: '2026-02-01', until: '2026-02-28' }
    expect(daysOf(own, today)).toBe(own)
  })

  it.each([
    ['2026-12-31', '2026-07-01', '2026-09-30'],
    ['2027-01-01', '2026-10-01', '2026-12-31'],
  ])('on %s, offers %s to %s as the latest quarter', (day, from, until) => {
    expect(pastPeriods(day)[12]).toEqual({ from, until })
  })

  it('offers the years before last year, so that ten years can be selected by name', () => {
    const years = pastPeriods('2027-01-03').slice(16)
    expect(years[0]).toEqual({ from: '2025-01-01', until: '2025-12-31' })
    expect(years.map(monthsText).join(' ')).toBe('2025 2024 2023 2022 2021 2020 2019 2018')
  })

  it('starts the week on Monday, even when today is Sunday', () => {
    expect(daysOf('week', '2026-11-22').from).toBe('2026-11-16')
    expect(daysOf('week', '2026-11-23').from).toBe('2026-11-23')
  })
})

describe('the comparison days', () => {
  it('are the nearest earlier days with the same weekdays', () => {
    expect(daysBefore({ from: today, until: today })).toEqual({ from: '2026-11-13', until: '2026-11-13' })
    expect(daysBefore({ from: '2026-11-16', until: today })).toEqual({
      from: '2026-11-09',
      until: '2026-11-13',
    })
    expect(daysBefore({ from: '2026-11-01', until: today })).toEqual({
      from: '2026-10-11',
      until: '2026-10-30',
    })
  })
})

describe('the business day', () => {
  const venue = { timeZone: 'Europe/Berlin', businessDayStartsAt: '04:00' }

  it('continues past midnight and starts at 04:00 in the venue’s time zone', () => {
    const at = (instant: string) => venueMoment(Date.parse(instant), venue)
    expect(at('2026-11-21T02:59:00Z')).toEqual({ day: today, hour: 3 })
    expect(at('2026-11-21T03:00:00Z')).toEqual({ day: '2026-11-21', hour: 4 })
  })

  it('also starts at 04:00 on the day the clocks go forward', () => {
    const at = (instant: string) => venueMoment(Date.parse(instant), venue).day
    expect(at('2026-03-29T01:59:00Z')).toBe('2026-03-28')
    expect(at('2026-03-29T02:00:00Z')).toBe('2026-03-29')
  })
})
