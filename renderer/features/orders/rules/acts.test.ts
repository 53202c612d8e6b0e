import { describe, expect, it } from 'vitest'
import type { Order } from '#shared/orders/order'
import { anOrder, aRefund } from '../testing/order'
import { actsOf, isLate, leadingActs } from './acts'

const minuteMs = 60_000
const soldAt = Date.parse('2026-11-21T18:00:00Z')
const limits = { voidWithinMs: 15 * minuteMs, correctWithinMs: 24 * 60 * minuteMs }

const acts = (order: Order, { afterMs = 0 } = {}) => actsOf({ order, limits, nowMs: soldAt + afterMs })
const names = (order: Order) => acts(order).flatMap(({ name }) => (name === 'note' ? [] : name))
const whyNot = (order: Order, name: string, more?: Parameters<typeof acts>[1]) =>
  acts(order, more).find(act => act.name === name)?.whyNot

describe('the actions for an order', () => {
  it('exclude partial collection when each part costs less than the deposit', () => {
    const reservedWith = (amountMinor: number) =>
      anOrder({
        status: 'reserved',
        payments: anOrder().payments.map(payment => ({ ...payment, amountMinor, isDeposit: true })),
      })
    expect(whyNot(reservedWith(40_00), 'part')).toBeUndefined()
    expect(whyNot(reservedWith(40_01), 'part')).toEqual({ why: 'only-whole' })
  })

  it('exclude a seat swap once all its performances are over', () => {
    const order = anOrder()
    const over = order.lines.map(({ eventId, eventName: name, eventStart: start }) => ({
      eventId,
      name,
      start,
    }))
    const swap = actsOf({ order, limits, over, nowMs: soldAt }).find(({ name }) => name === 'swap')
    expect([whyNot(order, 'swap'), swap?.whyNot]).toEqual([undefined, { why: 'over' }])
  })

  it('exclude voiding a rebooked order that was paid in the previous system', () => {
    const order = anOrder()
    const firstPayments = order.payments.map(payment => ({ ...payment, method: 'before' as const }))
    expect(names(order)).toContain('void')
    expect(actsOf({ order, limits, firstPayments, nowMs: soldAt }).map(action => action.name)).not.toContain(
      'void',
    )
  })

  it('allow voiding a manual ticket with a cancellation refund due, but no other such order', () => {
    const { orderId, lines } = anOrder()
    const refunds = [aRefund({ operationId: `off.${orderId}`, status: 'due', lines })]
    expect(acts(anOrder({ blank: 101, refunds }))).toContainEqual({ name: 'void', key: 'Alt+V' })
    expect(names(anOrder({ refunds }))).not.toContain('void')
  })

  it('exclude correcting a zero payment and returning a postponed reservation', () => {
    const payments = anOrder().payments.map(payment => ({ ...payment, amountMinor: 0 }))
    expect(names(anOrder({ payments }))).not.toContain('correct')
    const postponed = [{ eventId: 'salt', name: 'Salt', start: '2026-12-01T19:00:00Z', lines: [] }]
    const order = anOrder({ status: 'reserved', payments: [] })
    expect(actsOf({ order, limits, postponed, nowMs: soldAt })[0]?.name).toBe('collect')
  })

  it('depend on its status', () => {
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

  it('include paying a refund that is due, even on a released order', () => {
    const [payment] = anOrder().payments
    const due = { ...payment, status: 'refund-due' } as Order['payments'][number]
    expect(names(anOrder({ status: 'released', payments: [due] }))).toEqual(['paid-back'])
    const refunds = [aRefund({ status: 'due', lines: anOrder().lines })]
    expect(names(anOrder({ refunds }))).toEqual(['paid-back', 'tendered', 'correct'])
  })

  it('offer nothing further once all tickets have been returned', () => {
    expect(names(anOrder({ refunds: [aRefund({ lines: anOrder().lines })] }))).toEqual([
      'tendered',
      'correct',
    ])
  })
})

it('leads with up to three available actions that suit the order’s state', () => {
  const leading = (order: Order) => leadingActs(acts(order)).map(({ name }) => name)
  const reserved = anOrder({ status: 'reserved', payments: [] })
  const refunds = [aRefund({ status: 'due', lines: [] })]
  expect(leading(anOrder())).toEqual(['exchange', 'refund', 'reprint'])
  expect(leading(reserved)).toEqual(['collect', 'deposit', 'release'])
  expect(leading(anOrder({ refunds }))).toEqual(['paid-back', 'exchange', 'refund'])
  expect(leading({ ...reserved, refunds })).toEqual(['paid-back', 'release'])
  expect(leading(anOrder({ status: 'void' }))).toEqual([])
})

it('gives each action a unique shortcut that is not a sales shortcut at the counter', () => {
  const orders = [anOrder(), anOrder({ status: 'reserved' })]
  for (const keys of orders.map(order => acts(order).map(({ key }) => key))) {
    expect(new Set(keys).size).toBe(keys.length)
    for (const key of keys) expect(key).not.toMatch(/^F\d/)
  }
})

describe('the reason an action is unavailable', () => {
  it('is the time limit, to the millisecond', () => {
    expect(whyNot(anOrder(), 'correct', { afterMs: limits.correctWithinMs + 1 })).toMatchObject({
      why: 'too-late',
    })
  })

  it('is never the time limit for a void, which needs supervisor approval when late', () => {
    const order = anOrder()
    const end = Date.parse(order.settledAt ?? order.startedAt) + limits.voidWithinMs
    expect(isLate(order, limits, end)).toBe(false)
    expect(isLate(order, limits, end + 1)).toBe(true)
    expect(whyNot(order, 'void', { afterMs: limits.voidWithinMs + 1 })).toBeUndefined()
  })

  it('is an earlier partial return, in the case of a void', () => {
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
