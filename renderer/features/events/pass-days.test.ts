import { expect, it } from 'vitest'
import { daysOf } from './draft'

it('begins a pass’s day at one o’clock where the clocks skip midnight', () => {
  expect(daysOf({ start: '2023-09-02T18:00', end: '2023-09-03T22:00' }, 'America/Santiago')).toEqual([
    '2023-09-02T04:00:00.000Z',
    '2023-09-03T04:00:00.000Z',
  ])
})
