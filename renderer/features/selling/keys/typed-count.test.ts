import { describe, expect, it } from 'vitest'
import { typedCount } from './typed-count'

const empty = { totalMinor: 0, currency: undefined }
const costing = (totalMinor: number) => ({ totalMinor, currency: 'EUR' })

describe('digits before a price key', () => {
  it('are a count when unambiguous', () => {
    expect(typedCount('', costing(18_00))).toEqual({ means: 'count', count: 1 })
    expect(typedCount('3', empty)).toEqual({ means: 'count', count: 3 })
    expect(typedCount('20', empty)).toEqual({ means: 'count', count: 20 })
    expect(typedCount('3', costing(18_00))).toEqual({ means: 'count', count: 3 })
  })

  it('need confirmation above ten, or when they look like cash for the basket', () => {
    expect(typedCount('40', costing(90_00))).toEqual({ means: 'ask', count: 40 })
    expect(typedCount('50', costing(18_00))).toEqual({ means: 'ask', count: 50 })
    expect(typedCount('10', costing(8_00))).toEqual({ means: 'ask', count: 10 })
    expect(typedCount('8', costing(8_00))).toEqual({ means: 'ask', count: 8 })
    expect(typedCount('9', costing(8_00))).toEqual({ means: 'count', count: 9 })
  })

  it('are not a count if they are zero, too large or a decimal', () => {
    expect(typedCount('0', empty)).toEqual({ means: 'none' })
    expect(typedCount('000', empty)).toEqual({ means: 'none' })
    expect(typedCount('101', empty)).toEqual({ means: 'too-many' })
    expect(typedCount('1000', empty)).toEqual({ means: 'too-many' })
    expect(typedCount('12.50', costing(8_00))).toEqual({ means: 'cash' })
    expect(typedCount('1,', empty)).toEqual({ means: 'cash' })
  })
})
