import { expect, it } from 'vitest'
import { createTryIds } from './try-ids'

it('reuses the id for every retry of a request, until it succeeds or a different request is made', () => {
  const ids = createTryIds()
  const first = ids.idFor({ amountMinor: 500 })
  expect(ids.idFor({ amountMinor: 500 })).toBe(first)
  const other = ids.idFor({ amountMinor: 600 })
  expect(other).not.toBe(first)
  ids.done()
  expect(ids.idFor({ amountMinor: 600 })).not.toBe(other)
})
