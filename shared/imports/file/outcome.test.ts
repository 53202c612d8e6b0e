import { expect, it } from 'vitest'
import { withTotals } from './outcome'

it('gives each currency a total, even if it has only one row', () => {
  const row = (currency: string, minor: number) => ({
    performance: 'Gala',
    currency,
    old: { tickets: 1, minor },
    new: { tickets: 0, minor: 0 },
    changedHere: { tickets: 0, minor: 0 },
  })
  expect(withTotals([row('EUR', 5), row('EUR', 6), row('GBP', 7)], 'Total').slice(3)).toMatchObject([
    { performance: 'Total (EUR)', old: { tickets: 2, minor: 11 } },
    { performance: 'Total (GBP)', old: { tickets: 1, minor: 7 } },
  ])
})
