import { expect, it } from 'vitest'
import { usualAudienceRules } from './audience'
import { reservedUntilMs } from './reserved-until'

const inBerlin = (dayAndTime: string) => `2026-03-${dayAndTime}:00+01:00`

it.each([
  ['tonight', 48, ['10T20:00'], '10T12:30'],
  ['a late show after midnight', 48, ['11T01:00'], '10T12:30'],
  ['tomorrow', 48, ['11T20:00'], '11T19:30'],
  ['next week', 48, ['17T20:00'], '12T12:00'],
  ['next week and tonight', 48, ['17T20:00', '10T20:00'], '10T12:30'],
  ['next week', 0, ['17T20:00'], '10T12:30'],
])(
  'sets the expiry of a reservation made at noon for %s, with %i hours allowed for later days',
  (_, hours, starts, end) => {
    const rules = { ...usualAudienceRules, reserveLaterForMs: hours * 3_600_000 }
    const lines = starts.map(start => ({ eventStart: inBerlin(start) }))
    const untilMs = reservedUntilMs(
      { rules, timeZone: 'Europe/Berlin' },
      lines,
      Date.parse(inBerlin('10T12:00')),
    )
    expect(new Date(untilMs)).toEqual(new Date(inBerlin(end)))
  },
)
