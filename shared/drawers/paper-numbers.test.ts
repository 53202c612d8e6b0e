import { expect, it } from 'vitest'
import { typedNumber } from './paper-numbers'

it.each([
  ['lastOrder', ' 4 ', 4],
  ['lastOrder', 'T11-000004', 4],
  ['lastReceipt', 't11-r000012', 12],
  ['lastOrder', 'T01-000004', Number.NaN],
  ['lastOrder', 'T11-R000012', Number.NaN],
  ['lastZ', 'T11-000004', Number.NaN],
  ['lastZ', '1e2', Number.NaN],
  ['lastZ', '', Number.NaN],
] as const)('at T11, reads %s “%s” as %d', (series, typed, number) => {
  expect(typedNumber('T11', series, typed)).toBe(number)
})
