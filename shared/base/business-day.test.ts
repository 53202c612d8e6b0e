import { expect, it } from 'vitest'
import { businessDays } from './business-day'

const dayOf = (text: string) => Date.parse(text) / 86_400_000

it('assigns sales after midnight to the previous evening', () => {
  const dublin = businessDays('Europe/Dublin', '04:00')
  expect(dublin(Date.parse('2026-07-05T02:59:00Z'))).toMatchObject({
    day: dayOf('2026-07-04'),
    weekday: 6,
    hour: 3,
  })
  expect(dublin(Date.parse('2026-07-05T03:00:00Z'))).toMatchObject({
    day: dayOf('2026-07-05'),
    weekday: 7,
    hour: 4,
  })
})

it('follows daylight saving changes', () => {
  const dublin = businessDays('Europe/Dublin', '04:00')
  // At 01:00 UTC the clocks go back from two to one.
  expect(dublin(Date.parse('2026-10-25T00:59:59Z')).hour).toBe(1)
  expect(dublin(Date.parse('2026-10-25T01:00:00Z')).hour).toBe(1)
  expect(dublin(Date.parse('2026-10-25T02:00:00Z')).hour).toBe(2)
  expect(dublin(Date.parse('2026-10-25T03:59:00Z')).day).toBe(dayOf('2026-10-24'))
})

it('starts a day only once, even at a repeated or skipped local time', () => {
  const berlin = businessDays('Europe/Berlin', '02:30')
  const daysAt = (...times: string[]) =>
    times.map(time => berlin(Date.parse(time)).day - dayOf(time.slice(0, 10)))
  // At 01:00 UTC the clocks go back from three to two. In March they go forward from two to three.
  expect(daysAt('2026-10-25T00:29Z', '2026-10-25T00:30Z', '2026-10-25T01:00Z', '2026-10-25T01:29Z')).toEqual([
    -1, 0, 0, 0,
  ])
  expect(daysAt('2026-03-29T00:59Z', '2026-03-29T01:00Z')).toEqual([-1, 0])
})

it('handles fractional-hour offsets, and years before 1970', () => {
  expect(businessDays('Asia/Kathmandu', '00:00')(Date.parse('2026-01-01T18:20:00Z'))).toMatchObject({
    day: dayOf('2026-01-02'),
    weekday: 5,
    hour: 0,
  })
  expect(businessDays('UTC', '00:00')(Date.parse('1969-12-31T23:30:00Z'))).toMatchObject({
    day: -1,
    weekday: 3,
    hour: 23,
  })
})
