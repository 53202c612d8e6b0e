import { describe, expect, it } from 'vitest'
import type { SaleSummary } from '#shared/selling/sale-summary'
import { onTheDay } from '../../../../testing/on-the-day'
import { tellingOf } from './telling'

const sale: SaleSummary = {
  action: 'sale',
  eventNames: ['The Big Céilí'],
  tickets: 2,
  currency: 'EUR',
  paid: [{ method: 'cash', amountMinor: 28_00, tenderedMinor: 30_00 }],
  back: [],
}
const ofSale = (saleSummary?: SaleSummary) =>
  tellingOf({ id: 'order', orderId: 'order', isDone: false, deal: saleSummary }, 'UTC')
const ofStep = (isDone: boolean, saleSummary: Partial<SaleSummary>) =>
  tellingOf(
    { id: 'step', orderId: 'order', isDone, deal: { ...sale, number: 'T02-000123', ...saleSummary } },
    'UTC',
  )
const again = 'The order has not changed. Open it and try again.'

onTheDay('2026-11-20')

describe('for a sale that did not complete', () => {
  it('returns all the cash that was handed over', () => {
    expect(ofSale(sale)).toEqual({
      about: ['2 tickets', 'The Big Céilí'],
      giveBack: ['Return €30.00'],
      notes: [],
    })
  })

  it('notes that no card was charged', () => {
    const paid = [
      { method: 'cash' as const, amountMinor: 10_00, tenderedMinor: 10_00 },
      { method: 'card' as const, amountMinor: 13_00 },
      { method: 'gift' as const, amountMinor: 5_00 },
    ]
    expect(ofSale({ ...sale, action: 'payment-begun', paid })).toMatchObject({
      giveBack: ['Return €10.00'],
      notes: ['The card was not charged.', 'Nothing was taken from the gift card.'],
    })
  })

  it('relies on the cashier to know what was paid if nothing was recorded', () => {
    expect(ofSale()).toEqual({
      about: [],
      giveBack: [],
      notes: ['If the customer paid, return their money.'],
    })
  })
})

describe('for a step on an order', () => {
  const refund = { action: 'refund', paid: [], back: [{ method: 'cash' as const, amountMinor: 14_00 }] }

  it('pays nothing out if the step did not complete', () => {
    expect(ofStep(false, refund)).toEqual({
      about: ['T02-000123', 'The Big Céilí'],
      giveBack: [],
      notes: [again],
    })
  })

  it('returns the payment if the step did not complete', () => {
    expect(ofStep(false, { action: 'exchange' })).toMatchObject({
      giveBack: ['Return €30.00'],
      notes: [again],
    })
  })

  it('pays out the refund and the change if the step completed', () => {
    const notes = ['Skip this if you have already handed it over.']
    expect(ofStep(true, refund)).toMatchObject({ giveBack: ['Return €14.00'], notes })
    expect(ofStep(true, { action: 'exchange' })).toMatchObject({ giveBack: ['Return €2.00'], notes })
    expect(ofStep(true, { ...refund, back: [] })).toMatchObject({ giveBack: [], notes: [] })
    const toCard = [{ method: 'card' as const, amountMinor: 14_00 }]
    expect(ofStep(true, { ...refund, back: toCard })).toMatchObject({
      giveBack: ['Refund €14.00 on the card terminal'],
    })
  })

  it('notes that a card payment taken before the step is still pending', () => {
    const paid = [{ method: 'card' as const, amountMinor: 5_00 }]
    expect(ofStep(false, { action: 'exchange', paid })).toMatchObject({
      giveBack: [],
      notes: ['If the card was charged, resolve the pending card payment.', again],
    })
  })
})

it('names the performance with its date', () => {
  expect(ofSale({ ...sale, eventStarts: ['2026-11-20T19:30:00Z'] }).about).toContain(
    'The Big Céilí, Fri 20 Nov 19:30',
  )
})
