import { expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { receiptOf } from '../../testing/scripted-selling'
import { lastSaleOf } from '../payment/sale'
import { lastSaleNow } from './last-sale'

const receipt = receiptOf('order', 32_00, 50_00)
const last = lastSaleOf(receipt, false)
const order = (more: Partial<Order>): Order => ({ ...receipt.order, ...more })

it('shows the corrected change', () => {
  const payments = receipt.order.payments.map(payment => ({ ...payment, tenderedMinor: 52_00 }))
  expect(lastSaleNow(last, order({ payments }))).toEqual({
    ...last,
    tenderedMinor: 52_00,
    cash: { dueMinor: 32_00, givenMinor: 52_00 },
    changeMinor: 20_00,
  })
})

it.each(['pending', 'refund-due', 'refunded'] as const)(
  'ignores an exchange’s card payment that is %s',
  status => {
    const card = {
      paymentId: 'card',
      method: 'card',
      amountMinor: 15_00,
      status,
      at: receipt.order.startedAt,
    } as const
    expect(lastSaleNow(last, order({ payments: [...receipt.order.payments, card] }))).toEqual(last)
  },
)

it('shows a reservation as paid once it has been paid', () => {
  const reserved = lastSaleOf({ changeMinor: 0, order: order({ status: 'reserved', payments: [] }) }, false)
  expect(reserved.as).toBe('reserved')
  expect(lastSaleNow(reserved, order({ status: 'paying' }))).toBe(reserved)
  expect(lastSaleNow(reserved, order({}))?.as).toBe('cash')
})

it('shows nothing for a sale that was undone, released or refunded', () => {
  expect(lastSaleNow(last, order({ status: 'void' }))).toBeUndefined()
  expect(lastSaleNow(last, order({ status: 'released' }))).toBeUndefined()
  const refunds = [{} as Order['refunds'][number]]
  expect(lastSaleNow(last, order({ refunds }))).toBeUndefined()
})
