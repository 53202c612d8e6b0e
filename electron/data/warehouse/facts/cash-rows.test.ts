import { expect, it } from 'vitest'
import { businessDays } from '#shared/base/business-day'
import type { Closing } from '#shared/drawers/report'
import { countRows } from './cash-rows'

it('posts counted cash in a currency that the shift never used', () => {
  const counts = [{ cash: { EUR: 130_00, CHF: 20_00 } }]
  const shift = { number: 2, drawer: 1, day: '2026-11-20', float: { EUR: 100_00 }, counts }
  const report = { sections: [{ currency: 'EUR', movements: [{ amountMinor: -10_00 }] }] }
  expect(countRows({ z: 1, shift, report } as unknown as Closing, businessDays('UTC'), 'key')).toMatchObject([
    { currency: 'EUR', found_minor: 40_00 },
    { currency: 'CHF', found_minor: 20_00 },
  ])
})
