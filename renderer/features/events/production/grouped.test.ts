import { expect, it } from 'vitest'
import { grouped } from './grouped'

it('excludes a cancelled date from its production’s capacity', () => {
  const date = {
    productionId: 'run',
    name: 'Run',
    type: '',
    location: '',
    start: '',
    currency: 'EUR',
    capacity: 200,
    sold: 5,
    left: 191,
    access: 4,
  }
  const dates = (['cancelled', 'closed'] as const).map(status => ({ ...date, eventId: status, status }))
  expect(grouped(dates, [])).toMatchObject([{ capacity: 200, sold: 5, left: 191, access: 4 }])
  const named = ['Preview', 'Run', 'Run', 'Gala'].map(name => ({
    ...date,
    name,
    eventId: name,
    status: 'closed' as const,
  }))
  expect(grouped(named, []), 'and has the name of most dates').toMatchObject([{ name: 'Run' }])
})
