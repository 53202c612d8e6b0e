import { expect, it } from 'vitest'
import type { HistoryStep } from '../../history'
import { fatesIn } from './changes'

const orderWith = (operations: string[]) => ({ orderId: 'a', status: 'sold', operations })
const stepOf = (values: Record<string, object>): HistoryStep => ({
  revision: 1,
  at: 0,
  changes: Object.entries(values).map(([key, value]) => ({
    key,
    value: JSON.stringify(value),
    leaseId: undefined,
  })),
})

it.each([
  ['the order has both', ['refund', 'cancel'], undefined, 'there'],
  ['a lost sale has both', [], ['refund', 'cancel'], 'open'],
  ['the cancellation was done again, and a lost sale has the refund', ['cancel'], ['refund'], 'open'],
  ['the cancellation was done again, and nothing has the refund', ['cancel'], undefined, 'gone'],
  ['only the refund is listed', [], ['refund'], 'gone'],
])('a cancellation after a refund, where %s', (_, stored, listed, fate) => {
  const keys = { 'order:a': orderWith(stored), ...(listed && { 'lost:T01:x': { order: orderWith(listed) } }) }
  const fateOf = fatesIn({ after: 'one till away', steps: [stepOf(keys)], endedAt: 0 })
  expect(fateOf(stepOf({ 'order:a': orderWith(['refund', 'cancel']) }))).toBe(fate)
})
