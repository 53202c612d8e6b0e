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

it.each([
  ['a till has replaced it since the restore', { 'payment-request:a': { requestId: 'newer' } }, 'there'],
  ['only another order’s link has changed', { 'payment-request:b': { requestId: 'newer' } }, 'gone'],
  ['the replay wrote another one', { 'payment-request:a': { requestId: 'older' }, 'handed:1': {} }, 'gone'],
])('a payment link that did not come back, where %s', (_, since, fate) => {
  const backup = stepOf({ 'payment-request:a': { requestId: 'older' } })
  const fateOf = fatesIn({ after: 'one till away', steps: [backup, stepOf(since)], endedAt: 0 })
  expect(fateOf(stepOf({ 'payment-request:a': { requestId: 'late' } }))).toBe(fate)
})
