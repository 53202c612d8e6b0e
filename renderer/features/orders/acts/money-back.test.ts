import { expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { paysCash } from './money-back'

it('identifies the step that pays out cash, and does not pay again in later steps', () => {
  const [early, late] = ['2026-11-01T12:00:00Z', '2026-11-02T12:00:00Z']
  const order = {
    refunds: [
      { operationId: 'refund', method: 'cash', at: early },
      { operationId: 'to-card', method: 'card', at: early },
      { operationId: 'still-due', method: 'cash', status: 'due', at: early },
      { refundId: 'r', operationId: 'was-due', method: 'cash', status: 'paid', dueSince: early, at: late },
    ],
    entries: [{ step: 'pay-back', refund: 'r', from: 'due', to: 'refunded' }],
  } as Order
  const steps = ['refund', 'to-card', 'still-due', 'was-due', 'pay-back', 'reprint']
  expect(steps.filter(step => paysCash(order, step))).toEqual(['refund', 'pay-back'])
})
