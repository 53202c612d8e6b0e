import { expect, test } from 'vitest'
import { allEnglish, hasSecondLanguage } from './venue-languages'

const names = [{ language: 'de', name: 'Stalls', text: 'Parkett' }]

test.each([
  ['has no language settings', undefined, false],
  ['prints everything in English', allEnglish, false],
  [
    'translates its names only into the language of its tickets',
    { books: 'de', tickets: 'de', names },
    false,
  ],
  ['translates its names into another language', { ...allEnglish, names }, true],
  ['prints receipts and tickets in different languages', { ...allEnglish, books: 'de' }, true],
])('whether a venue that %s has a second language', (_, venue, expected) => {
  expect(hasSecondLanguage(venue)).toBe(expected)
})
