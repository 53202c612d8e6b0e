import { expect, it } from 'vitest'
import type { CounterState } from './desk'
import type { Glance } from './glance'
import { eventSearch, promised } from './promised'

it('Enter confirms a card payment, unless it submits a search', () => {
  const seen: Partial<Glance> = { isSelling: true, parts: 0, fields: [] }
  const basket = { typed: '', byKey: {}, tickets: 1, totalMinor: 21_00, made: 1, drawerMinor: 0 }
  const enter = { at: 0, does: { key: 'Enter' }, waits: true }
  const enterIn = (field: CounterState['field']) =>
    promised({ ...basket, card: 'asked', field }, enter, seen as Glance)
  expect(enterIn(undefined)).toMatchObject({ card: 'none', tickets: 0 })
  expect(enterIn({ label: eventSearch, value: 'salt' })).toBeUndefined()
})
