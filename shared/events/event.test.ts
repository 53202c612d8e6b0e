import { describe, expect, it } from 'vitest'
import { type Event, isListed, statusAt, type TicketType, whyNotOnSale } from './event'

const start = '2026-12-01T19:00:00Z'
const at = (time: string) => Date.parse(`2026-12-01T${time}Z`)
const event: Event = {
  eventId: 'e',
  name: 'E',
  slug: 'e',
  description: '',
  location: 'Hall',
  type: 'Concert',
  start,
  venueId: 'v',
  status: 'on-sale',
  currency: 'EUR',
}
const type: TicketType = {
  eventId: 'e',
  type: 'pink',
  name: 'Pink',
  rank: 0,
  sells: { by: 'area', areaId: 'a' },
  prices: [{ priceType: 'adult', name: 'Adult', priceMinor: 100 }],
  limits: {},
  state: 'on-sale',
}

describe('a ticket type can be sold', () => {
  it('until half an hour after the start by default', () => {
    expect(whyNotOnSale(event, type, at('19:29:59'))).toBeUndefined()
    expect(whyNotOnSale(event, type, at('19:30:00'))).toBe('ended')
  })

  it.each([
    ['before its own sale began', event, { ...type, salesFrom: '2026-12-01T18:00:00Z' }, 'not-yet'],
    ['before the event’s sale began', { ...event, salesFrom: '2026-12-01T18:00:00Z' }, type, 'not-yet'],
    ['after its own sale ended', event, { ...type, salesUntil: '2026-12-01T16:00:00Z' }, 'ended'],
    ['after the event’s sale ended', { ...event, salesUntil: '2026-12-01T16:00:00Z' }, type, 'ended'],
    ['while it is closed', event, { ...type, state: 'closed' as const }, 'closed'],
    ['while the event is a draft', { ...event, status: 'draft' as const }, type, 'closed'],
    ['once the event is cancelled', { ...event, status: 'cancelled' as const }, type, 'cancelled'],
  ])('but not %s', (_, of, with_, reason) => {
    expect(whyNotOnSale(of, with_, at('17:00:00'))).toBe(reason)
  })
})

it('stays in the list for half a day after its start', () => {
  expect(isListed(event, Date.parse('2026-12-02T07:00:00Z'))).toBe(true)
  expect(isListed(event, Date.parse('2026-12-02T07:00:01Z'))).toBe(false)
})

it('lists and sells a festival on its second day, but not a pass for its first day', () => {
  const festival = { ...event, end: '2026-12-03T22:00:00Z' }
  const secondDay = Date.parse('2026-12-02T15:00:00Z')
  const passFor = (day: string) =>
    whyNotOnSale(festival, { ...type, validOn: [`${day}T00:00:00Z`] }, secondDay)
  expect([isListed(event, secondDay), isListed(festival, secondDay)]).toEqual([false, true])
  expect([passFor('2026-12-01'), passFor('2026-12-02')]).toEqual(['ended', undefined])
})

it.each([
  ['25', '2026-10-24T22:00:00Z', '2026-10-25T23:00:00Z'],
  ['23', '2026-03-28T23:00:00Z', '2026-03-29T22:00:00Z'],
])('sells a pass until midnight on a day of %s hours', (_, day, midnight) => {
  const whyNot = (nowMs: number) => whyNotOnSale(event, { ...type, validOn: [day] }, nowMs, 'Europe/Berlin')
  expect([whyNot(Date.parse(midnight) - 1), whyNot(Date.parse(midnight))]).toEqual([undefined, 'ended'])
})

it('lists an event as closed once sales have ended', () => {
  const night = { start: '2026-12-01T03:30:00Z', status: 'on-sale' } as const
  const at = (time: string) => statusAt(night, Date.parse(`2026-12-01T${time}:00Z`))
  expect([at('03:35'), at('14:00')]).toEqual(['on-sale', 'closed'])
  expect(statusAt({ ...night, end: '2026-12-02T03:30:00Z' }, Date.parse('2026-12-01T14:00:00Z'))).toBe(
    'on-sale',
  )
})
