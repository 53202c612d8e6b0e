import { expect, it } from 'vitest'
import { catalogues } from '#shared/languages/all'
import { closest, labelsIn } from './closest'

it.each([
  ['en', 'vat', ['Tax', 'The house']],
  ['en', 'VAT number', ['The house']],
  ['en', 'sort code', ['The house']],
  ['en', 'ticket footer', ['The house']],
  ['en', 'change the company name', ['The house']],
  ['en', 'tax', ['Tax', 'The house']],
  ['en', 'time zone', ['The house']],
  ['en', 'receipt printer', ['This till’s printer']],
  ['en', 'leave', []],
  ['de', 'mehrwertst', ['Steuer']],
] as const)('finds a setting in %s by “%s”, the closest first', (language, typed, titles) => {
  const { settingsText, otherWordsText } = catalogues[language]
  const groups = (['house', 'tax', 'printer'] as const).map(name => ({
    heading: name,
    entries: [
      { title: settingsText[name].title, also: otherWordsText[name], labels: labelsIn(settingsText[name]) },
    ],
  }))
  expect(closest(typed, groups).map(({ entries }) => entries[0]?.title)).toEqual(titles)
})

it('takes a whole word before the beginning of another', () => {
  const entries = (['signOut', 'house'] as const).map(title => ({
    title,
    also: catalogues.en.otherWordsText[title],
  }))
  expect(closest('logo', [{ heading: '', entries }])[0]?.entries[0]?.title).toBe('house')
})
