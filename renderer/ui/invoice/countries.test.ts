import { expect, it } from 'vitest'
import { countryOfTimeZone } from '#shared/base/countries'

it('knows the country of a venue by its clock', () => {
  expect(countryOfTimeZone('Europe/Dublin')).toBe('IE')
  expect(countryOfTimeZone('Europe/Vienna')).toBe('AT')
  expect(countryOfTimeZone('UTC')).toBe('')
})

it('gives today’s code, and never that of a country which is gone', () => {
  expect(['Europe/Berlin', 'Europe/Belgrade'].map(countryOfTimeZone)).toEqual(['DE', 'RS'])
})
