import { expect, it } from 'vitest'
import { checkStripe } from './stripe'
import type { ChaosKeyspace } from './world'

const intent = { id: 'pi_1', amount: 80_00, status: 'succeeded', metadata: { order: 'a' } }
const alert = { 'payment-alert:pi_1:no-order': {} }
const declinedBy = (by: string) => ({ 'audit:T01:1': { subject: 'order:a', detail: { lastWord: { by } } } })

it.each([
  ['a supervisor declined it, and a manager is alerted', { ...declinedBy('supervisor'), ...alert }, []],
  ['a supervisor declined it, and nobody is alerted', declinedBy('supervisor'), ['payment-without-order']],
  ['a till declined it by itself', { ...declinedBy('stripe'), ...alert }, ['payment-without-order']],
])('a captured payment that no order records, where %s', (_, values, rules) => {
  const world: ChaosKeyspace = new Map(
    Object.entries(values).map(([key, value]) => [key, { value, revision: 1, leaseId: undefined }]),
  )
  const violations = checkStripe({ intents: [intent], refunds: [], disputed: new Map() }, world, {})
  expect(violations.map(({ rule }) => rule)).toEqual(rules)
})
