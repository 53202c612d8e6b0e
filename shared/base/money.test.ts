import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { largestGroup } from '../selling/group'
import { currencyCodes, currencyDigits } from './currencies'
import {
  amountMinor,
  amountText,
  formatMoney,
  likelyTenders,
  priceMinor,
  typedMinor,
  typedPrice,
} from './money'

describe('an amount', () => {
  it.each([-1, 0.5, Number.NaN, Number.POSITIVE_INFINITY, '5', null])('is never %j', value => {
    expect(amountMinor.safeParse(value).success).toBe(false)
  })

  it('is shown with its currency’s decimals, or without them if they are zero', () => {
    expect(formatMoney(6_800, 'EUR')).toBe('€68.00')
    expect(formatMoney(6_800, 'EUR', 'short')).toBe('€68')
    expect(formatMoney(-0, 'EUR', 'short')).toBe('€0')
    expect(formatMoney(6_850, 'EUR', 'short')).toBe('€68.50')
    expect(formatMoney(500, 'JPY')).toBe('¥500')
    expect(currencyDigits('JPY')).toBe(0)
  })
})

describe('the price of a ticket', () => {
  it('is capped so that the largest group’s total is a valid amount, even with the maximum fee on each ticket', () => {
    const most = priceMinor.maxValue ?? Number.POSITIVE_INFINITY
    expect(amountMinor.safeParse(2 * most * largestGroup).success).toBe(true)
    expect(typedPrice('2500000', 'EUR')).toBe(most)
    expect(typedPrice('2500000.01', 'EUR')).toBeUndefined()
  })
})

describe('the quick notes', () => {
  it('are what a customer would hand over', () => {
    expect(likelyTenders(3_200, 'EUR')).toEqual([3_500, 4_000, 5_000])
    expect(likelyTenders(11_400, 'EUR')).toEqual([11_500, 12_000, 15_000])
  })

  it('always exceed the total, are in ascending order, and are empty for a zero total', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 1_000_000 }),
        fc.constantFrom('EUR', 'GBP', 'USD', 'CHF'),
        (total, currency) => {
          const notes = likelyTenders(total, currency)
          expect(notes.every(note => note > total)).toBe(true)
          expect(notes).toEqual([...new Set(notes)].sort((a, b) => a - b))
        },
      ),
    )
    expect(likelyTenders(0, 'EUR')).toEqual([])
  })
})

describe('typedMinor', () => {
  it.each([
    ['50', 'EUR', 5_000],
    ['7.5', 'EUR', 750],
    ['7,50', 'EUR', 750],
    ['7.', 'EUR', 700],
    ['1.000,50', 'EUR', 100_050],
    ['1,000.50', 'EUR', 100_050],
    ['1 000', 'EUR', 100_000],
    ['1.000', 'KWD', 1_000],
    ['1.000.50', 'EUR', undefined],
    ['5000', 'JPY', 5_000],
    ['7.555', 'EUR', undefined],
    ['7.5', 'JPY', undefined],
    ['', 'EUR', undefined],
    ['-5', 'EUR', undefined],
    ['1e3', 'EUR', undefined],
    ['12345678901', 'EUR', undefined],
  ])('reads %j in %s as %j', (typed, currency, minor) => {
    expect(typedMinor(typed, currency)).toBe(minor)
  })
})

it('parses, stores and prints a price in every currency without changing a digit', () => {
  for (const code of currencyCodes) {
    expect(typedMinor(amountText(1_234_567, code), code), code).toBe(1_234_567)
    expect(formatMoney(1_234_567, code).replace(/\D/g, ''), code).toBe('1234567')
  }
  expect(['RSD', 'HUF', 'EUR', 'KWD'].map(code => amountText(1_200, code))).toEqual([
    '1200',
    '1200',
    '12.00',
    '1.200',
  ])
})

it('offers only real banknotes', () => {
  expect(likelyTenders(3_500, 'JPY')).toEqual([4_000, 5_000, 10_000])
  expect(likelyTenders(8_080, 'HUF')).toEqual([8_500, 9_000, 10_000])
  expect(likelyTenders(8_90, 'CHF')).toEqual([10_00, 20_00, 50_00])
  expect(likelyTenders(135_000, 'VND')).toEqual([200_000, 500_000, 1_000_000])
})

it.each([
  ['£12.50', 'GBP', 12_50],
  ['1.000,50 €', 'EUR', 1_000_50],
  ['chf 22', 'CHF', 22_00],
  ['$5', 'CAD', 5_00],
  ['50p', 'GBP', 50],
  ['5 Cent', 'EUR', 5],
  ['50p', 'EUR', undefined],
  ['1.50p', 'GBP', undefined],
  ['€22', 'GBP', undefined],
  ['1£2', 'GBP', undefined],
])('accepts the currency symbol in “%s” only if it matches %s', (typed, code, minor) => {
  expect(typedMinor(typed, code)).toBe(minor)
})
