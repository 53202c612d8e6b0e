import { describe, expect, it } from 'vitest'
import { cashOf, dueMinor, fitted, type SplitPayment, tendersOf, withCashInstead, withPart } from './split'

const total = 170_00
const gift = { code: 'GIFT1', balanceMinor: 50_00, currency: 'EUR' }

function taking(...steps: [further: Parameters<typeof withPart>[2], askedMinor?: number][]): SplitPayment[] {
  return steps.reduce<SplitPayment[]>((parts, [further, asked]) => {
    const result = withPart(parts, total, further, asked)
    if ('refused' in result) throw new Error(result.refused)
    return result.parts
  }, [])
}

describe('withPart', () => {
  it('uses the whole remainder when nothing is typed', () => {
    const parts = taking([{ method: 'cash' }, 100_00], [{ method: 'card' }])
    expect(parts).toEqual([
      { method: 'cash', amountMinor: 100_00, tenderedMinor: 100_00 },
      { method: 'card', amountMinor: 70_00 },
    ])
    expect(dueMinor(parts, total)).toBe(0)
  })

  it('gives change only for cash', () => {
    const parts = taking([{ method: 'card' }, 155_00], [{ method: 'cash' }, 20_00])
    expect(cashOf(parts)).toEqual({ tenderedMinor: 20_00, changeMinor: 5_00 })
    expect(withPart([], total, { method: 'card' }, 170_01)).toEqual({ refused: 'too-much' })
  })

  it('takes at most a gift card’s balance, and accepts each card once', () => {
    const parts = taking([{ method: 'gift', gift }])
    expect(parts).toEqual([{ method: 'gift', amountMinor: 50_00, code: 'GIFT1', balanceMinor: 50_00 }])
    expect(withPart(parts, total, { method: 'gift', gift })).toEqual({ refused: 'gift-twice' })
    expect(withPart([], total, { method: 'gift', gift: { ...gift, balanceMinor: 0 } })).toEqual({
      refused: 'gift-empty',
    })
  })

  it('accepts several cards, but only one for an exchange', () => {
    const halves = taking([{ method: 'card' }, 85_00], [{ method: 'card' }])
    expect(halves).toEqual([
      { method: 'card', amountMinor: 85_00 },
      { method: 'card', amountMinor: 85_00 },
    ])
    const card = taking([{ method: 'card' }, 1_00])
    expect(withPart(card, total, { method: 'card' }, undefined, 'one')).toEqual({ refused: 'one-card' })
  })

  it('rejects zero, negative amounts and amounts no longer due', () => {
    expect(withPart([], total, { method: 'cash' }, 0)).toEqual({ refused: 'no-amount' })
    expect(withPart([], total, { method: 'cash' }, -5)).toEqual({ refused: 'no-amount' })
    expect(withPart(taking([{ method: 'cash' }]), total, { method: 'cash' }, 1)).toEqual({
      refused: 'nothing-due',
    })
  })
})

it('sends the terminal a gift card’s code but not its balance', () => {
  expect(tendersOf(taking([{ method: 'gift', gift }]))).toEqual([
    { method: 'gift', amountMinor: 50_00, code: 'GIFT1' },
  ])
})

it('recalculates the parts when the total changes', () => {
  const parts = taking([{ method: 'gift', gift }], [{ method: 'cash' }, 150_00])
  const paying = (totalMinor: number) => fitted(parts, totalMinor).map(({ amountMinor }) => amountMinor)
  expect(paying(total)).toEqual([50_00, 120_00])
  expect(paying(153_00)).toEqual([50_00, 103_00])
  expect(paying(230_00)).toEqual([50_00, 150_00])
  expect(dueMinor(fitted(parts, 40_00), 40_00), 'the cash is not needed, and is shown as too much').toBe(
    -120_00,
  )
})

it('covers an exchange’s declined card with the change in hand', () => {
  const cash = (amountMinor: number, tenderedMinor: number) => ({
    method: 'cash' as const,
    amountMinor,
    tenderedMinor,
  })
  expect(withCashInstead([cash(22_00, 50_00)], cash(10_00, 0))).toEqual([
    cash(22_00, 22_00),
    cash(10_00, 28_00),
  ])
})
