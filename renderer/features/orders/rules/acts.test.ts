import { describe, expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { anOrder, aRefund } from '../testing/order'
import { actsOf, isLate } from './acts'

const minuteMs = 60_000
const soldAt = Date.parse('2026-11-21T18:00:00Z')
const limits = { voidWithinMs: 15 * minuteMs, correctWithinMs: 24 * 60 * minuteMs }

const acts = (order: Order, { afterMs = 0 } = {}) => actsOf({ order, limits, nowMs: soldAt + afterMs })
const names = (order: Order) => acts(order).flatMap(({ name }) => (name === 'note' ? [] : name))
const whyNot = (order: Order, name: string, more?: Parameters<typeof acts>[1]) =>
  acts(order, more).find(act => act.name === name)?.whyNot

describe('what can be done with an order', () => {
  it('cannot be collected in parts when each part costs less than its deposit', () => {
    const reservedWith = (amountMinor: number) =>
      anOrder({
        status: 'reserved',
        payments: anOrder().payments.map(payment => ({ ...payment, amountMinor, isDeposit: true })),
      })
    expect(whyNot(reservedWith(40_00), 'part')).toBeUndefined()
    expect(whyNot(reservedWith(40_01), 'part')).toEqual({ why: 'only-whole' })
  })

  it('is no swap of seats once all its performances are over', () => {
    const order = anOrder()
    const over = order.lines.map(({ eventId, eventName: name, eventStart: start }) => ({
      eventId,
      name,
      start,
    }))
    const swap = actsOf({ order, limits, over, nowMs: soldAt }).find(({ name }) => name === 'swap')
    expect([whyNot(order, 'swap'), swap?.whyNot]).toEqual([undefined, { why: 'over' }])
  })

  it('is not to void another date whose money came through the earlier system', () => {
    const order = anOrder()
    const firstPayments = order.payments.map(payment => ({ ...payment, method: 'before' as const }))
    expect(names(order)).toContain('void')
    expect(actsOf({ order, limits, firstPayments, nowMs: soldAt }).map(action => action.name)).not.toContain('void')
  })

  it('is to void a blank whose money is due after a cancellation, but no other such order', () => {
    const { orderId, lines } = anOrder()
    const refunds = [aRefund({ operationId: `off.${orderId}`, status: 'due', lines })]
    expect(acts(anOrder({ blank: 101, refunds }))).toContainEqual({ name: 'void', key: 'Alt+V' })
    expect(names(anOrder({ refunds }))).not.toContain('void')
  })

  it('is not to correct a payment of nothing, nor to give up a postponed reservation', () => {
    const payments = anOrder().payments.map(payment => ({ ...payment, amountMinor: 0 }))
    expect(names(anOrder({ payments }))).not.toContain('correct')
    const postponed = [{ eventId: 'salt', name: 'Salt', start: '2026-12-01T19:00:00Z', lines: [] }]
    const order = anOrder({ status: 'reserved', payments: [] })
    expect(actsOf({ order, limits, postponed, nowMs: soldAt })[0]?.name).toBe('collect')
  })

  it('depends on how it stands', () => {
    expect(names(anOrder())).toEqual([
      ...['exchange', 'refund', 'reprint', 'void', 'tendered', 'correct', 'swap'],
    ])
    expect(names(anOrder({ status: 'reserved', payments: [] }))).toEqual([
      'collect',
      'deposit',
      ...['part', 'fewer', 'more', 'price', 'seats'],
      'extend',
      'release',
    ])
    const invoice = {
      number: 'T01-I000001',
      issuedAt: '2026-11-21T18:00:00Z',
      dueAt: '2026-12-21T18:00:00Z',
      buyer: { name: 'A', street: 'B', postalCode: '1', city: 'C', country: 'AT' },
    }
    expect(names(anOrder({ status: 'reserved', payments: [], invoice }))).toEqual([
      'collect',
      'deposit',
      'cancel-invoice',
    ])
    const card = {
      paymentId: 'order-1.2',
      method: 'card' as const,
      amountMinor: 8_00,
      at: '2026-11-20T18:30:00Z',
    }
    const waits = { payments: [{ ...card, status: 'pending' as const }] }
    expect(names(anOrder({ status: 'paying', ...waits }))).toEqual(['settle'])
    expect(names(anOrder(waits))[0]).toBe('settle')
    expect(names(anOrder({ status: 'void' }))).toEqual([])
  })

  it('is to pay back what is due, also of an order that was let go', () => {
    const [payment] = anOrder().payments
    const due = { ...payment, status: 'refund-due' } as Order['payments'][number]
    expect(names(anOrder({ status: 'released', payments: [due] }))).toEqual(['paid-back'])
    const refunds = [aRefund({ status: 'due', lines: anOrder().lines })]
    expect(names(anOrder({ refunds }))).toEqual(['paid-back', 'tendered', 'correct'])
  })

  it('is nothing more for tickets that all came back', () => {
    expect(names(anOrder({ refunds: [aRefund({ lines: anOrder().lines })] }))).toEqual([
      'tendered',
      'correct',
    ])
  })
})

it('has a key of its own for each thing that can be done, and none that sells at the counter', () => {
  const orders = [anOrder(), anOrder({ status: 'reserved' })]
  for (const keys of orders.map(order => acts(order).map(({ key }) => key))) {
    expect(new Set(keys).size).toBe(keys.length)
    for (const key of keys) expect(key).not.toMatch(/^F\d/)
  }
})

describe('why something cannot be done', () => {
  it('is the time, to the millisecond', () => {
    expect(whyNot(anOrder(), 'correct', { afterMs: limits.correctWithinMs + 1 })).toMatchObject({
      why: 'too-late',
    })
  })

  it('is never the time for a void: after it, that takes a supervisor’s yes', () => {
    const order = anOrder()
    const end = Date.parse(order.settledAt ?? order.startedAt) + limits.voidWithinMs
    expect(isLate(order, limits, end)).toBe(false)
    expect(isLate(order, limits, end + 1)).toBe(true)
    expect(whyNot(order, 'void', { afterMs: limits.voidWithinMs + 1 })).toBeUndefined()
  })

  it('is that some of it came back already, for a void', () => {
    const refunds = [aRefund({ lines: anOrder().lines.slice(0, 1) })]
    expect(whyNot(anOrder({ refunds }), 'void')).toEqual({ why: 'not-plain' })
    const exchange = {
      operationId: 'e',
      from: anOrder().lines,
      to: [],
      differenceMinor: 0,
      at: '',
      by: 'nora',
    }
    expect(whyNot(anOrder({ exchanges: [exchange] }), 'void')).toEqual({ why: 'exchanged' })
  })
})
