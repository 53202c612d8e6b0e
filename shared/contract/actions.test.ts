import { expect, it } from 'vitest'
import { detailOf } from './actions'

it('reads the detail of the requested action, even with fewer or more fields than this release writes', () => {
  const record = { action: 'swap', detail: { with: 'T02-000007', later: true } }
  expect(detailOf(record, 'refund', 'swap')).toEqual({ with: 'T02-000007' })
  expect(detailOf(record, 'refund')).toBeUndefined()
})

it('ignores a detail with a different shape', () => {
  expect(detailOf({ action: 'swap', detail: { with: 7 } }, 'swap')).toBeUndefined()
})
