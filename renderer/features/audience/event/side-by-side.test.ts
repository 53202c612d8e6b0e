import { expect, it } from 'vitest'
import { areSideBySide } from './side-by-side'

it('treats seats as side by side only if they are consecutive in one row', () => {
  const plan = { row: [0, 0, 0, 1, 1, 1] }
  const parties = [[], [4], [2, 0, 1], [0, 2], [2, 3]]
  expect(parties.map(seats => areSideBySide(plan, seats))).toEqual([true, true, true, false, false])
})
