import { expect, it } from 'vitest'
import { detailOf } from './actions'

it('reads the detail of the action that is asked for, with fewer or more fields than this release writes', () => {
  const record = { action: 'swap', detail: { with: 'T02-000007', later: true } }
  expect(detailOf(record, 'refund', 'swap')).toEqual({ with: 'T02-000007' })
  expect(detailOf(record, 'refund')).toBeUndefined()
})

it('reads nothing of a detail that has another shape', () => {
  expect(detailOf({ action: 'swap', detail: { with: 7 } }, 'swap')).toBeUndefined()
})
