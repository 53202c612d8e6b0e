import { expect, it } from 'vitest'
import { daysOf } from './draft'

it('starts a pass’s day at 01:00 when the clocks skip midnight', () => {
  expect(daysOf({ start: '2023-09-02T18:00', end: '2023-09-03T22:00' }, 'America/Santiago')).toEqual([
    '2023-09-02T04:00:00.000Z',
    '2023-09-03T04:00:00.000Z',
  ])
})
