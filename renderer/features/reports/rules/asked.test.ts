import { expect, it } from 'vitest'
import { addressOf, carriedOn, filterOf, type ReportSelection, readAsked } from './asked'

const searchOf = (address: string) => address.split('?')[1] ?? ''

it('reads the selection from a URL', () => {
  const all: ReportSelection[] = [
    {},
    { period: 'week' },
    { period: { from: '2026-11-01', until: '2026-11-20' }, currency: 'GBP' },
    { period: 'today', eventId: 'night-freight', against: '' },
    { eventType: 'Café & théâtre? 100 %' },
  ]
  for (const asked of all) expect(readAsked(searchOf(addressOf('/reports/by-event', asked)))).toEqual(asked)
})

it('drops invalid values and swaps dates that are in the wrong order', () => {
  expect(readAsked('period=fortnight&currency=euro&eventId=&nonsense=1')).toEqual({})
  expect(readAsked('from=2026-11-31&until=2026-12-01')).toEqual({})
  expect(readAsked('from=2026-11-20&until=2026-11-01')).toEqual({
    period: { from: '2026-11-01', until: '2026-11-20' },
  })
})

it('resolves a period to its current days when querying the terminal', () => {
  expect(filterOf({ eventId: 'ferry', against: 'salt-road' }, 'yesterday', '2026-11-20')).toEqual({
    from: '2026-11-19',
    until: '2026-11-19',
    eventId: 'ferry',
  })
})

it('carries the month through a view that opened without it', () => {
  const before: ReportSelection = { period: 'last-month', eventId: 'ferry' }
  expect(carriedOn({}, { ...before, rows: 'dates' })).toEqual(before)
  expect(carriedOn({ productionId: 'salt' }, before)).toEqual({ period: 'last-month', productionId: 'salt' })
})
