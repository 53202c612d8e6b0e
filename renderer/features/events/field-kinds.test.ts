import { expect, it } from 'vitest'
import { closesHint, typedMinutes } from './field-kinds'

it('describes the default closing time when the field is empty', () => {
  expect(closesHint([{ end: '' }])).toBe('Default: 30 minutes after the start')
  expect(closesHint([{ end: '2026-12-01T22:00' }])).toBe('Default: when the event ends')
  expect(closesHint([{ end: '2026-12-01T22:00' }, {}])).toMatch(/at the end time.*30 minutes/)
})

it('parses minutes followed by a unit', () => {
  expect(['45', '45 mins', '45 Minuten', '7pm', '1 hour'].map(typedMinutes)).toEqual([
    45,
    45,
    45,
    undefined,
    undefined,
  ])
})
