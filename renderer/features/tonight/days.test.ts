import { expect, it } from 'vitest'
import { businessDays, dayNumber, dayText } from '#shared/base/business-day'
import { byDay, todayOf, upcoming, wasPostponedFrom } from './days'

const momentOf = businessDays('UTC')
const at = (time: string) => `2026-11-${time}:00Z`
const event = (start: string, end?: string) => ({
  status: 'on-sale' as const,
  start: at(start),
  end: end && at(end),
})
const [festival, matinee, evening, late, next] = [
  event('18T10:00', '22T22:00'),
  event('20T15:00'),
  event('20T19:30'),
  event('21T00:30'),
  event('21T19:30'),
]

it('counts a show after midnight and a running festival as today’s', () => {
  const days = byDay([festival, matinee, late, next], dayNumber('2026-11-20'), ms => momentOf(ms).day)
  expect([...days].map(([day, events]) => [dayText(day), events])).toEqual([
    ['2026-11-20', [festival, matinee, late]],
    ['2026-11-21', [next]],
  ])
})

it('stays on the previous evening after midnight, unless it had no performance', () => {
  const [before, after] = [dayNumber('2026-11-20'), dayNumber('2026-11-21')]
  const days = [[evening, next], [late, next], [next]].map(all =>
    todayOf(all, before, after, ms => momentOf(ms).day),
  )
  expect(days).toEqual([before, before, after])
})

it('keeps a postponed performance on its original day, even once cancelled, unless only its time changed', () => {
  const kept = [next, late, { ...next, status: 'cancelled' as const }].map(one =>
    wasPostponedFrom(
      dayNumber('2026-11-20'),
      { ...one, postponedFrom: evening.start },
      ms => momentOf(ms).day,
    ),
  )
  expect(kept).toEqual([true, false, true])
})

it('switches to the evening performance when the matinée has stopped selling', () => {
  const events = [festival, matinee, evening]
  expect(upcoming(events, Date.parse(at('20T15:10')))).toBe(matinee)
  expect(upcoming(events, Date.parse(at('20T16:00')))).toBe(evening)
  expect(upcoming([matinee, evening], Date.parse(at('20T23:00')))).toBe(evening)
})
