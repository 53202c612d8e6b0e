import { expect, it } from 'vitest'
import { houseSeatsText } from '../languages/de/house-seats'
import { usualHoldRules } from './rules'
import { typedKind } from './typed-kind'

it.each([
  ['a', 'artist'],
  ['Artists', 'artist'],
  ['Tech', 'technical'],
  ['gruppe ', 'group'],
  ['Press', 'press'],
  ['Access', 'access'],
  ['Andere', 'quota'],
  ['Hotel', undefined],
  ['m', undefined],
  ['', undefined],
])('reads %j as %s', (typed, kind) => {
  expect(typedKind(typed, usualHoldRules, houseSeatsText.kinds)).toBe(kind)
})
