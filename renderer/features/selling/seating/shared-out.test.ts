import { expect, it } from 'vitest'
import { sharedOut } from './shared-out'

const of = (count: number, priceType: string) => Array<string>(count).fill(priceType)

it('spreads three teachers among forty children instead of seating them at one end', () => {
  const seats = sharedOut([...of(40, 'child'), ...of(3, 'adult')])
  expect(seats).toHaveLength(43)
  expect(seats.flatMap((seat, n) => (seat === 'adult' ? [n] : []))).toEqual([7, 21, 35])
})

it('keeps a family in the order the keys were pressed', () => {
  expect(sharedOut(['adult', 'adult', 'child'])).toEqual(['adult', 'adult', 'child'])
})
