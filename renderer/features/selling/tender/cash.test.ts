import { describe, expect, it } from 'vitest'
import { typedNext, typedTender } from './cash'

describe('typedTender', () => {
  it('uses the exact total when nothing is typed', () => {
    expect(typedTender('', 17_450, 'EUR')).toEqual({ says: 'enough', tenderedMinor: 17_450, changeMinor: 0 })
  })
  it('reports the change or the shortfall', () => {
    expect(typedTender('200', 17_450, 'EUR')).toEqual({
      says: 'enough',
      tenderedMinor: 20_000,
      changeMinor: 2_550,
    })
    expect(typedTender('100', 17_450, 'EUR')).toEqual({ says: 'too-little', missingMinor: 7_450 })
    expect(typedTender('1.234', 17_450, 'EUR')).toEqual({ says: 'no-amount' })
  })
})

describe('typedNext', () => {
  it('ignores a key that cannot be part of an amount', () => {
    expect(typedNext('7.5', '0', 'EUR')).toBe('7.50')
    expect(typedNext('7.50', '5', 'EUR')).toBe('7.50')
    expect(typedNext('7.', ',', 'EUR')).toBe('7.')
    expect(typedNext('', '.', 'EUR')).toBe('')
  })
})
