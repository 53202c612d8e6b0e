import { expect, it } from 'vitest'
import { order } from '../orders/order'
import { figuresOf } from './posted-step'

it('posts cash rounded down to zero as rounding, and holds nothing for the customer', () => {
  const at = '2026-11-20T12:00:00.000Z'
  const after = order.parse({
    orderId: 'o1',
    number: 'T01-000001',
    status: 'sold',
    terminalId: 'T01',
    currency: 'CHF',
    seller: 'ada',
    sellerName: 'Ada',
    startedAt: at,
    lines: [],
    totalMinor: 2,
    goods: [{ kind: 'article', articleId: 'bag', priceMinor: 2 }],
    payments: [
      { paymentId: 'p1', method: 'cash', status: 'captured', amountMinor: 2, roundingMinor: -2, at },
    ],
  })
  expect(figuresOf({ after }, () => false)).toMatchObject({ roundingMinor: -2, heldMinor: 0 })
})
