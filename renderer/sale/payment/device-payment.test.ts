import { expect, it } from 'vitest'
import { receiptOf } from '../../testing/scripted-selling'
import { heldSeat } from '../../testing/tickets'
import { devicePaymentOf } from './device-payment'

it('identifies the current card among several, and the cash in hand with its change', () => {
  const { order } = receiptOf('order', 6_800, 6_800)
  const pending = { status: 'pending' as const, at: '2026-11-20T18:30:00Z' }
  const payments = [
    { ...pending, paymentId: 'o.0', method: 'card' as const, amountMinor: 100, status: 'declined' as const },
    {
      ...pending,
      paymentId: 'o.1',
      method: 'card' as const,
      amountMinor: 1_000,
      status: 'captured' as const,
    },
    { ...pending, paymentId: 'o.2', method: 'card' as const, amountMinor: 1_400 },
    { ...pending, paymentId: 'o.3', method: 'card' as const, amountMinor: 600 },
    { ...pending, paymentId: 'o.4', method: 'cash' as const, amountMinor: 1_300, tenderedMinor: 2_000 },
    { ...pending, paymentId: 'o.5', method: 'gift' as const, amountMinor: 2_500, reference: 'GIFT1' },
  ]
  expect(devicePaymentOf({ ...order, status: 'paying', lines: [heldSeat(9)], payments })).toMatchObject({
    paymentId: 'o.2',
    cardMinor: 1_400,
    cashMinor: 2_000,
    changeMinor: 700,
    label: 'Row F, seat 9',
    cards: [
      { amountMinor: 1_000, isCharged: true },
      { amountMinor: 1_400, isCharged: false },
      { amountMinor: 600, isCharged: false },
    ],
  })
})
