import { expect, it } from 'vitest'
import { countSlots, slotState, withSlots } from './occupancy'

it('applies changes to packed slots and ignores those past the end', () => {
  expect(
    withSlots('....', [
      [1, slotState.sold],
      [3, slotState.held],
      [9, slotState.sold],
    ]),
  ).toBe('.s.h')
  expect(countSlots('.ssh', slotState.sold)).toBe(2)
})
