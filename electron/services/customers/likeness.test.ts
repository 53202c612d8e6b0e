import { expect, it } from 'vitest'
import { areAlike, isSameName, isSamePhone, wordsOf } from './likeness'

it.each([
  ['Siobhán O’Connor', 'oconnor, siobhan', true],
  ['Jürgen Müller', 'Juergen Mueller', true],
  ['Anna Meier', 'Anna Meyer', true],
  ['Brian Walsh', 'Brain Walsh', true],
  ['M. Santos', 'Marta Santos', true],
  ['Mary Byrne', 'Mary Ann Byrne', true],
  ['王小明', '王小明', true],
  ['Mary Byrne', 'Tom Byrne', false],
  ['Byrne', 'Mary Byrne', false],
  ['Anna Meier', 'Anne Meyer', false],
  ['🎻', '🎺', false],
])('“%s” and “%s” are probably the same person: %s', (one, other, isLikely) => {
  expect(areAlike(wordsOf(one), wordsOf(other))).toBe(isLikely)
  expect(areAlike(wordsOf(other), wordsOf(one))).toBe(isLikely)
})

it('treats names or numbers as the same only if they differ just in how they are written', () => {
  expect(isSameName('Zoë Quist', 'QUIST zoe')).toBe(true)
  expect(isSameName('Zoë Quist', 'Z. Quist')).toBe(false)
  expect(isSameName('🎻', '🎺')).toBe(false)
  expect(isSamePhone('+353 87 550 4321', '087/5504321')).toBe(true)
  expect(isSamePhone('+353 87 550 4321', '087 5504322')).toBe(false)
  expect(isSamePhone(undefined, '')).toBe(false)
})
