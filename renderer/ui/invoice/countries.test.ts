import { expect, it } from 'vitest'
import { countryOfTimeZone } from '#shared/base/countries'

it('infers a venue’s country from its time zone', () => {
  expect(countryOfTimeZone('Europe/Dublin')).toBe('IE')
  expect(countryOfTimeZone('Europe/Vienna')).toBe('AT')
  expect(countryOfTimeZone('UTC')).toBe('')
})

it('returns the current country code, never an obsolete one', () => {
  expect(['Europe/Berlin', 'Europe/Belgrade'].map(countryOfTimeZone)).toEqual(['DE', 'RS'])
})
