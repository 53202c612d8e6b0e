import { expect, it } from 'vitest'
import { hasBegun, nextInstead } from './begun'

const at = (time: string) => `2026-11-20T${time}:00Z`
const now = Date.parse(at('19:45'))
const event = (eventId: string, name: string, time: string, more = {}) => ({
  eventId,
  productionId: name,
  start: at(time),
  status: 'on-sale',
  left: 5,
  ...more,
})
const tonight = event('1', 'The Salt Road', '19:30')

it('treats an event as begun from its start time', () => {
  expect(hasBegun(tonight, Date.parse(at('19:30')) - 1)).toBe(false)
  expect(hasBegun(tonight, Date.parse(at('19:30')))).toBe(true)
})

it('offers the next performance of the same show, however many events come first', () => {
  const events = [tonight, event('2', 'Night Freight', '22:00'), event('3', 'The Salt Road', '23:00')]
  expect(nextInstead(events, tonight, now)?.eventId).toBe('3')
})

it('offers the next event on sale if the show is over, sold out or cancelled', () => {
  const events = [
    event('0', 'Matinee', '19:00'),
    tonight,
    event('2', 'The Salt Road', '21:00', { left: 0 }),
    event('3', 'The Salt Road', '22:00', { status: 'cancelled' }),
    event('4', 'Night Freight', '22:30'),
  ]
  expect(nextInstead(events, tonight, now)?.eventId).toBe('4')
  expect(nextInstead([tonight], tonight, now)).toBeUndefined()
})
