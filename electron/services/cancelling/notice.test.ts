import { expect, it } from 'vitest'
import { isToldInTime } from './notice'

const at = (time: string) => `2026-11-${time}:00Z`
const postponed = { start: at('27T19:30'), rescheduled: { from: at('20T19:30'), times: 1 } }
const cancelledAt = (time: string) => ({
  ...postponed,
  cancellation: { operationId: 'off', terminalId: 'T01', by: 'boss', at: at(time), done: true },
})

it.each([
  ['a postponement in the morning', postponed, '20T10:00', true],
  ['a postponement two hours before the old start', postponed, '20T17:30', false],
  ['a cancellation that follows it within the hour', cancelledAt('20T18:00'), '20T18:00', false],
  ['a cancellation days after the old start', cancelledAt('24T18:00'), '24T18:00', true],
  ['a cancellation an hour before the new start', cancelledAt('27T18:30'), '27T18:30', false],
])('knows whether the e-mail about %s comes in time', (_, event, sent, isInTime) => {
  expect(isToldInTime(event, Date.parse(at(sent)))).toBe(isInTime)
})
