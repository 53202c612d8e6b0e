import { expect, it } from 'vitest'
import { laterEnds } from './later-ends'

it.each([
  [30, ['hour']],
  [60, ['hour']],
  [180, ['hour', 'tonight']],
  [3_000, ['hour', 'day', 'tonight']],
])(
  'offers only later times for a reservation that expires %i minutes before the start',
  (minutes, offered) => {
    const startMs = Date.parse('2026-03-13T19:00:00Z')
    expect(laterEnds(startMs - minutes * 60_000, startMs).map(({ value }) => value)).toEqual(offered)
  },
)
