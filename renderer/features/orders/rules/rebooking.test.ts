import { expect, it } from 'vitest'
import { lossToRebook } from './rebooking'

it('rebooks the tickets with a refund due, rather than those refunded to a friend’s gift card', () => {
  const losses = ['friend', 'couple'].map(lostIn => ({ lostIn, mayRebook: true }))
  const onCard = { operationId: 'friend', status: 'paid' } as const
  expect(lossToRebook([onCard, { operationId: 'couple', status: 'due' }], losses)?.lostIn).toBe('couple')
  expect(lossToRebook([onCard], losses.slice(0, 1))?.lostIn).toBe('friend')
})
