import { expect, it } from 'vitest'
import { typedSum } from './typed-sum'

it.each([
  ['2,500', '.', 2_500_00],
  ['€85,000', '.', 85_000_00],
  ['2.500 € ', ',', 2_500_00],
  ['2,50', '.', 2_50],
  ['2.500', '.', undefined],
  ['2,500', ',', undefined],
  ['£350', '.', undefined],
  ['3€50', '.', undefined],
])('parses %j euros with decimal mark %j as %j', (typed, mark, minor) => {
  expect(typedSum(typed, 'EUR', mark)).toBe(minor)
})
