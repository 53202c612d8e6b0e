import { expect, it } from 'vitest'
import type { KioskEvent } from '#shared/audience/contract'
import { byDay, listedAt, noFilter, passes } from './listing'

const event = (name: string, start: string, end?: string): KioskEvent => ({
  eventId: name,
  name,
  start,
  end,
  type: 'Play',
  location: 'Hall',
  status: 'on-sale',
  currency: 'EUR',
  left: 1,
  access: 0,
})
const events = [
  event('late', '2026-11-20T23:30:00Z'),
  event('play', '2026-11-20T18:30:00Z'),
  event('fair', '2026-11-18T09:00:00Z', '2026-11-22T17:00:00Z'),
]
const at = (now: string) => listedAt(events, Date.parse(now), 'Europe/Berlin')
const days = (now: string) =>
  byDay(at(now)).map(({ day, events }) => `${day} ${events.map(({ name }) => name)}`)

it('updates while the page stays open, using the venue’s local dates', () => {
  expect(days('2026-11-20T18:59:00Z')).toEqual(['2026-11-20 fair,play', '2026-11-21 late'])
  expect(days('2026-11-20T19:00:00Z')).toEqual(['2026-11-20 fair', '2026-11-21 late'])
  expect(days('2026-11-21T19:00:00Z')).toEqual(['2026-11-21 fair'])
  expect(days('2026-11-22T19:00:00Z')).toEqual([])
})

it('finds a multi-day event on each of its days', () => {
  const on = (day: string) =>
    at('2026-11-20T12:00:00Z').flatMap(listed =>
      passes({ ...noFilter, day }, listed) ? listed.event.name : [],
    )
  expect(['2026-11-21', '2026-11-22', '2026-11-23'].map(on)).toEqual([['fair', 'late'], ['fair'], []])
})
