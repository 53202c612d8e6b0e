import { Temporal } from 'temporal-polyfill'
import { describe, expect, it } from 'vitest'
import { clockOffsetMs, instantAt, isSkipped, localAt } from './local-time'

describe('instantAt', () => {
  it.each([
    ['2026-11-20T19:30', 'Europe/Dublin', '2026-11-20T19:30:00.000Z'],
    ['2026-07-20T19:30', 'Europe/Dublin', '2026-07-20T18:30:00.000Z'],
    ['2026-07-20T19:30', 'America/New_York', '2026-07-20T23:30:00.000Z'],
    // Clocks go from 01:00 to 02:00 on 29 March 2026.
    ['2026-03-29T01:30', 'Europe/Dublin', '2026-03-29T01:30:00.000Z'],
    // A repeated time, in a zone more than twelve hours ahead of UTC.
    ['2026-04-05T02:30', 'Pacific/Auckland', '2026-04-04T13:30:00.000Z'],
    ['2026-03-29T12:00', 'Europe/Dublin', '2026-03-29T11:00:00.000Z'],
  ])('reads %s in %s', (local, timeZone, instant) => {
    expect(new Date(instantAt(local, timeZone) ?? 0).toISOString()).toBe(instant)
  })

  it.each([
    ['Europe/Berlin', 2026, 'by an hour'],
    ['Pacific/Chatham', 2026, 'far ahead of UTC'],
    ['America/Adak', 2026, 'far behind UTC'],
    ['Australia/Lord_Howe', 2026, 'by half an hour'],
    ['Antarctica/Troll', 2026, 'by two hours'],
    ['America/Santiago', 2026, 'at midnight'],
    ['America/Havana', 2026, 'back to midnight'],
    ['Pacific/Apia', 2011, 'by a whole day'],
  ])('agrees with Temporal in %s, where the clocks changed in %i %s', (timeZone, year) => {
    let change = Temporal.ZonedDateTime.from({ timeZone, year, month: 1, day: 1 })
    for (let changes = 0; changes < 3; changes++) {
      change = change.getTimeZoneTransition('next') ?? change
      for (const minutes of [-1_441, -1_440, -121, -120, -61, -60, -30, -1, 0, 29, 30, 59, 60, 119, 120]) {
        const time = change.toPlainDateTime().add({ minutes })
        const local = time.toString({ smallestUnit: 'minute' })
        expect(instantAt(local, timeZone), local).toBe(time.toZonedDateTime(timeZone).epochMilliseconds)
      }
    }
  })

  it('rejects anything that is not a date and time', () => {
    for (const local of [
      '',
      '2026-02-31T99:00',
      '2026-02-30T19:30',
      '2026-11-20T19:30:00',
      'tomorrow',
      '2026-11-20',
    ])
      expect(instantAt(local, 'Europe/Dublin')).toBeUndefined()
  })

  it('distinguishes skipped times from valid ones', () => {
    expect(isSkipped('2026-03-29T01:30', 'Europe/Dublin')).toBe(true)
    // Times that occur once or twice.
    for (const local of ['2026-10-25T01:30', '2026-03-29T02:00', '2026-03-29T00:59', ''])
      expect(isSkipped(local, 'Europe/Dublin')).toBe(false)
  })

  it('is the inverse of localAt', () => {
    const instant = Date.parse('2026-11-20T19:30:00Z')
    expect(instantAt(localAt(instant, 'Asia/Kolkata'), 'Asia/Kolkata')).toBe(instant)
  })
})

it.each([
  ['Europe/Berlin', '2026-03-29T01:00:00Z', 60, 120],
  ['Australia/Lord_Howe', '2026-04-04T15:00:00Z', 660, 630],
  ['Atlantic/Azores', '2026-10-25T01:00:00Z', 0, -60],
])('finds the clock change in %s to the second', (timeZone, at, before, after) => {
  const minutes = (laterMs: number) => clockOffsetMs(Date.parse(at) + laterMs, timeZone) / 60_000
  expect([-86_400_000, -1_000, 0, 86_400_000].map(minutes)).toEqual([before, before, after, after])
})
