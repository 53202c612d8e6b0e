import { describe, expect, it } from 'vitest'
import type { Order, OrderStep } from '#shared/orders/order'
import { anOrder, aRefund } from '../testing/order'
import { timelineOf } from './timeline'

const people = { mira: 'Mira Okafor' }
const timeline = (order: Order, said = {}) => timelineOf({ order, people, said })
const step = (operationId: string, action: string, at: string): OrderStep => ({
  operationId,
  action,
  at,
  by: 'mira',
  terminalId: 'T02',
  record: 7,
})

describe('the first entry in an order’s history', () => {
  it('reflects the first file for an imported order', () => {
    const change = { at: '2026-11-21T19:00:00Z', moved: [], added: 1, moreMinor: 35_00, also: [] }
    expect(timeline(anOrder({ elsewhere: { tickets: [], changes: [change] } }))).toMatchObject([
      { what: 'changed-by-file', change },
      { what: 'sold', tickets: 1, listed: { worthMinor: 45_00 }, payments: [] },
    ])
  })

  it('is a sale with its payments', () => {
    expect(timeline(anOrder())).toMatchObject([
      { what: 'sold', who: 'Nora Keane', terminalId: 'T01', tickets: 2, payments: [{ amountMinor: 80_00 }] },
    ])
  })

  it('keeps the originally recorded payment method after a correction', () => {
    const corrected = [{ operationId: 'step-1', method: 'cash' as const }]
    const payments = anOrder().payments.map(payment => ({ ...payment, method: 'card' as const, corrected }))
    expect(timeline(anOrder({ payments }))).toMatchObject([{ what: 'sold', payments: [{ method: 'cash' }] }])
  })

  it('is a reservation if all payments came from later steps', () => {
    const payments = anOrder().payments.map(payment => ({ ...payment, paymentId: 'step-1.1' }))
    const steps = [step('step-1', 'sale', '2026-11-21T19:00:00Z')]
    expect(timeline(anOrder({ payments, steps }))).toMatchObject([
      { what: 'sale', who: 'Mira Okafor', payments: [{ amountMinor: 80_00 }] },
      { what: 'reserved', payments: [] },
    ])
  })

  it('is a pending payment, both before and after its outcome is known', () => {
    expect(timeline(anOrder({ status: 'paying' }))).toMatchObject([{ what: 'begun' }])
    const steps = [step('step-1', 'payment-not-charged', '2026-11-21T19:00:00Z')]
    expect(timeline(anOrder({ status: 'released', steps })).at(-1)).toMatchObject({ what: 'begun' })
  })
})

describe('a later entry', () => {
  it('appears above the first, with the details from its audit record', () => {
    const steps = [
      step('step-1', 'refund', '2026-11-21T18:05:00Z'),
      step('step-2', 'payment-corrected', '2026-11-21T18:10:00Z'),
    ]
    const order = anOrder({ steps, refunds: [aRefund({ lines: anOrder().lines.slice(0, 1) })] })
    expect(timeline(order, { 'step-2': { from: 'cash', to: 'card' } })).toMatchObject([
      { what: 'payment-corrected', said: { from: 'cash', to: 'card' } },
      { what: 'refund', tickets: 1, refunds: [{ amountMinor: 40_00 }] },
      { what: 'sold' },
    ])
  })

  it('shows a refund that was due under the step that paid it', () => {
    const [dueSince, at] = ['2026-11-21T20:00:00Z', '2026-11-21T20:02:00Z']
    const steps = [step('step-1', 'refund', dueSince), step('step-2', 'paid-back', at)]
    const [paid, returned] = timeline(
      anOrder({ steps, refunds: [aRefund({ status: 'paid', dueSince, at })] }),
    )
    expect([paid?.paidBack, returned?.paidBack]).toMatchObject([[{ amountMinor: 40_00 }], []])
  })

  it('names the supervisor who approved it', () => {
    const steps = [step('step-1', 'void', '2026-11-21T20:00:00Z')]
    expect(timeline(anOrder({ steps }), { 'step-1': { approvedBy: 'mira' } })).toMatchObject([
      { what: 'void', approver: 'Mira Okafor' },
      { what: 'sold' },
    ])
  })

  it('appears only once, even if the order does not record who performed its steps', () => {
    const order = anOrder({ refunds: [aRefund(), aRefund({ refundId: 'step-1.2', amountMinor: 1_00 })] })
    expect(timeline(order)).toMatchObject([
      { what: 'refund', who: 'Mira Okafor', refunds: [{ amountMinor: 40_00 }, { amountMinor: 1_00 }] },
      { what: 'sold' },
    ])
  })
})
