import { describe, expect, it } from 'vitest'
import { heldSeat } from '../../testing/tickets'
import { advance, lastSaleOf, openSale, type PaymentAttempt } from './sale'

const attempt: PaymentAttempt = {
  orderId: 'order',
  way: 'cash',
  totalMinor: 5_900,
  tenderedMinor: 6_000,
  currency: 'EUR',
  ticketCount: 2,
  label: '2 tickets',
  places: [],
  sentAt: 0,
}
const paying = advance(openSale, { on: 'pay', attempt })
const checking = advance(paying, { on: 'answer-lost' })

describe('advance', () => {
  it('ignores a second click on Pay', () => {
    expect(paying.step).toBe('paying')
    expect(advance(paying, { on: 'pay', attempt: { ...attempt, orderId: 'another' } })).toBe(paying)
  })

  it('accepts no other sale while one is being checked or a refund is due', () => {
    expect(advance(checking, { on: 'pay', attempt })).toBe(checking)
    const notSold = advance(checking, { on: 'surely-not-sold' })
    expect(advance(notSold, { on: 'pay', attempt })).toBe(notSold)
    expect(advance(notSold, { on: 'money-returned' })).toBe(openSale)
  })

  it('reopens after a sale and after a refusal', () => {
    expect(advance(paying, { on: 'sold' })).toBe(openSale)
    expect(advance(paying, { on: 'refused' })).toBe(openSale)
    expect(advance(checking, { on: 'sold' })).toBe(openSale)
  })

  it('does not treat a refusal as definite after a lost response', () => {
    expect(advance(checking, { on: 'refused' })).toBe(checking)
  })
})

describe('lastSaleOf', () => {
  it('reflects the order, not the request', () => {
    const order = {
      orderId: 'order',
      number: 'T03-000123',
      status: 'sold' as const,
      terminalId: 'T03',
      seller: 'mira',
      sellerName: 'Mira Okafor',
      startedAt: '2026-11-20T18:30:00Z',
      currency: 'EUR',
      lines: [heldSeat(9), heldSeat(10)],
      discounts: [],
      fees: [],
      taxes: [],
      totalMinor: 5_900,
      payments: [
        {
          paymentId: 'order.1',
          method: 'cash' as const,
          status: 'captured' as const,
          amountMinor: 5_900,
          tenderedMinor: 10_000,
          at: '2026-11-20T18:30:00Z',
        },
      ],
      refunds: [],
      operations: [],
    }
    expect(lastSaleOf({ order, changeMinor: 4_100 }, true)).toEqual({
      as: 'cash',
      methods: ['cash'],
      cash: { dueMinor: 5_900, givenMinor: 10_000 },
      orderId: 'order',
      number: 'T03-000123',
      currency: 'EUR',
      totalMinor: 5_900,
      tenderedMinor: 10_000,
      changeMinor: 4_100,
      checked: true,
      about: expect.stringMatching(/^Row F, seats 9–10 · Winter Suites, \w+ \d/),
      back: [{ method: 'cash', amountMinor: 5_900 }],
    })
  })
})
