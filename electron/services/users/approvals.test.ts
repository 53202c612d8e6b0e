import { expect, it } from 'vitest'
import { createApprovals } from './approvals'

const ines = { username: 'ines', name: 'Ines Calder' }
const step = { for: 'price-changed' as const, about: 'basket-1', operationId: 'step-1' }

it('covers one action, for a few minutes', () => {
  let now = 0
  const approvals = createApprovals({ monotonic: () => now })
  const approval = approvals.grant(ines, 'price-changed', 'basket-1')
  expect(approvals.whoApproved(approval, { ...step, for: 'void' })).toBeUndefined()
  expect(approvals.whoApproved(approval, { ...step, about: 'basket-2' })).toBeUndefined()
  expect(approvals.whoApproved('guessed', step)).toBeUndefined()
  expect(approvals.whoApproved(approval, step)).toEqual(ines)
  now += 5 * 60_000 + 1
  expect(approvals.whoApproved(approval, step)).toBeUndefined()
})

it('is used for one step, including its retry after a lost response', () => {
  const approvals = createApprovals({ monotonic: () => 0 })
  const approval = approvals.grant(ines, 'price-changed', 'basket-1')
  expect(approvals.whoApproved(approval, step)).toEqual(ines)
  expect(approvals.whoApproved(approval, { ...step, operationId: 'step-2' })).toBeUndefined()
  expect(approvals.whoApproved(approval, step)).toEqual(ines)
})
