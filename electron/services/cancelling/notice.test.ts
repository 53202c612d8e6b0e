import { expect, it } from 'vitest'
import { isToldInTime } from './notice'

const at = (time: string) => `2026-11-${time}:00Z`
const postponed = { start: at('27T19:30'), rescheduled: { from: at('20T19:30'), times: 1 } }

it.each([
  ['20T10:00', '20T18:00', true],
  ['20T17:30', '20T18:00', false],
  ['20T17:30', '22T18:00', true],
  ['27T18:30', '27T18:30', false],
])(
  'after a move from the 20th to the 27th, whether an email of %s is in time at %s: %s',
  (sent, now, isInTime) => {
    expect(isToldInTime(postponed, Date.parse(at(sent)), Date.parse(at(now)))).toBe(isInTime)
  },
)
