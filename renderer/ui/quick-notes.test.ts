import { describe, expect, it } from 'vitest'
import { quickTenders } from './quick-notes'

describe('quickTenders', () => {
  it('offers the exact amount and likely tenders, each with its change', () => {
    expect(quickTenders(5_900, 'EUR')).toEqual([
      { tenderedMinor: 5_900, changeMinor: 0 },
      { tenderedMinor: 6_000, changeMinor: 100 },
      { tenderedMinor: 10_000, changeMinor: 4_100 },
      { tenderedMinor: 20_000, changeMinor: 14_100 },
    ])
  })

  it('offers only the exact amount when nothing is due', () => {
    expect(quickTenders(0, 'EUR')).toEqual([{ tenderedMinor: 0, changeMinor: 0 }])
  })
})
