import { expect, it } from 'vitest'
import { businessDays, dayText } from '#shared/base/business-day'
import type { Event } from '#shared/events/event'
import { pagesDue } from './pages-due'

const momentOf = businessDays('Europe/Berlin')
const gala = { eventId: 'gala', start: '2026-11-20T19:00:00Z', status: 'on-sale' } as Event
const dueAt = (now: string, event = gala) =>
  pagesDue([event], Date.parse(now), at => dayText(momentOf(at).day)).map(({ mailId }) => mailId)

it('has a new report each morning at seven, covering the previous day', () => {
  expect(dueAt('2026-11-18T06:59+01:00')).toEqual(['organiser.2026-11-16'])
  expect(dueAt('2026-11-18T07:00+01:00')).toEqual(['organiser.2026-11-17'])
})

it('has a report when a performance ends, and one last morning report after it', () => {
  expect(dueAt('2026-11-20T22:59+01:00')).toEqual(['organiser.2026-11-19'])
  expect(dueAt('2026-11-20T23:00+01:00')).toContain('organiser.2026-11-20.gala')
  expect(dueAt('2026-11-21T08:00+01:00')).toEqual(['organiser.2026-11-20', 'organiser.2026-11-20.gala'])
  expect(dueAt('2026-11-22T08:00+01:00')).toEqual(['organiser.2026-11-20.gala'])
  expect(dueAt('2026-11-28T08:00+01:00')).toEqual([])
})

it('waits for the end of a festival, and has no report for a cancelled event', () => {
  const festival = { ...gala, end: '2026-11-22T20:00:00Z' }
  expect(dueAt('2026-11-22T08:00+01:00', festival)).toEqual(['organiser.2026-11-21'])
  expect(dueAt('2026-11-22T21:00+01:00', festival)).toContain('organiser.2026-11-22.gala')
  expect(dueAt('2026-11-21T08:00+01:00', { ...gala, status: 'cancelled' })).toEqual([])
})
