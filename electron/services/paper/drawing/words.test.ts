import { describe, expect, it } from 'vitest'
import { directionOf, fitted, plain, wrapped } from './words'

const family = '👨‍👩‍👧‍👦'
const graphemes = new Intl.Segmenter('en', { granularity: 'grapheme' })
/** Measures like a printer that uses one column for each letter. */
const columns = (text: string) => [...graphemes.segment(text)].length

describe('a name that does not fit', () => {
  it('is truncated with an ellipsis, but left whole if it fits', () => {
    expect(fitted('Hamlet', 6, columns)).toBe('Hamlet')
    expect(fitted('Hamlet, Prince', 7, columns)).toBe('Hamlet…')
  })

  it('is never cut in the middle of a letter', () => {
    expect(fitted(family.repeat(5), 3, columns)).toBe(`${family}${family}…`)
    expect(fitted('é'.normalize('NFD').repeat(5), 3, columns)).toBe(`${'é'.normalize('NFD').repeat(2)}…`)
  })

  it('is truncated in the same way when it has ten thousand letters', () => {
    for (const letter of ['x', 'ש', 'م', family, '🎭'])
      expect(fitted(letter.repeat(10_000), 20, columns)).toBe(`${letter.repeat(19)}…`)
    const lines = wrapped('wörd '.repeat(2_000), 20, 3, columns)
    expect(lines).toEqual(['wörd wörd wörd wörd', 'wörd wörd wörd wörd', 'wörd wörd wörd wörd…'])
  })

  it('wraps between words, and splits a word only if it is longer than a line', () => {
    expect(wrapped('The Marriage of Figaro', 12, 3, columns)).toEqual(['The Marriage', 'of Figaro'])
    expect(wrapped('Donaudampfschifffahrt', 8, 3, columns)).toEqual(['Donaudam', 'pfschiff', 'fahrt'])
    expect(wrapped('', 8, 3, columns)).toEqual([])
  })
})

it('does not let a name send control characters to a printer', () => {
  expect(plain('Eve\u001bp0\n\u001d\u0000 “Mallory”')).toBe('Eve p0 “Mallory”')
})

it('determines a name’s direction from its first letter', () => {
  expect(directionOf('2 × ליל הקונצרט')).toBe('rtl')
  expect(directionOf('ليلة')).toBe('rtl')
  expect(directionOf('🎭 Gala ליל')).toBe('ltr')
  expect(directionOf('12:30')).toBe('ltr')
})
