import { expect, it } from 'vitest'
import { instantAt, localAt } from '../base/local-time'
import { offerEnd } from './times'

const timeZone = 'Europe/Berlin'
const event = { start: '2027-03-30T08:30:00.000Z' }

it.each([
  ['by day', '25T14:00', 120, '25T16:00'],
  ['in the evening', '25T20:00', 120, '26T11:00'],
  ['before the morning', '26T08:50', 15, '26T09:15'],
  ['for a whole day', '25T14:00', 1_440, '26T14:00'],
  ['before the clocks change', '27T23:00', 120, '28T11:00'],
  ['on the eve of early doors', '29T22:00', 120, '30T10:00'],
  ['a minute before the doors', '30T09:59', 120, '30T10:04'],
])('an offer made %s leaves the customer time to respond', (_, made, minutes, end) => {
  const nowMs = instantAt(`2027-03-${made}`, timeZone) ?? 0
  const until = offerEnd(event, { nowMs, minutes, timeZone })
  expect(localAt(Date.parse(until), timeZone)).toBe(`2027-03-${end}`)
})
