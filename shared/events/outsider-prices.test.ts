import { expect, it } from 'vitest'
import type { Price } from './event'
import {
  lowestFullMinor,
  needsProof,
  pricesForGuests,
  pricesForPrograms,
  pricesForPromoters,
} from './outsider-prices'

const adult = { priceType: 'adult', name: 'Adult', priceMinor: 20_00 }
const family = { priceType: 'family', name: 'Family', priceMinor: 50_00, party: 4 }
const carer = { priceType: 'carer', name: 'Carer', priceMinor: 0 }
const comp = { priceType: 'comp', name: 'Comp', priceMinor: 0 }

const offered = (...prices: Price[]) => ({
  programs: pricesForPrograms({ prices }, ['Carer']),
  guests: pricesForGuests({ prices }),
  organisers: pricesForPromoters({ prices }),
})

it('never offers comps, offers carer tickets only to integrations, and offers no family price to promoters', () => {
  expect(offered(adult, family, carer, comp)).toEqual({
    programs: [adult, family, carer],
    guests: [adult, family],
    organisers: [adult],
  })
})

it('offers a free event to integrations and customers', () => {
  expect(offered(carer, comp)).toEqual({ programs: [carer, comp], guests: [carer, comp], organisers: [] })
})

const child = { priceType: 'child', name: 'Child', priceMinor: 9_00 }
const student = { priceType: 'student', name: 'Student', priceMinor: 12_00 }
const patron = { priceType: 'patron', name: 'Patron', priceMinor: 90_00 }
const group = { priceType: 'group', name: 'Group', priceMinor: 15_00, fromCount: 10 }

it('requires proof for every single-ticket price below the full price, wherever the child or carer price is listed', () => {
  const prices = [carer, child, group, adult, student, patron, family]
  expect(prices.filter(price => needsProof(price, { prices }))).toEqual([carer, child, student])
})

it('advertises the lowest full price, and 0 only for a free event', () => {
  const from = (...types: Price[][]) => lowestFullMinor(types.map(prices => ({ prices })))
  expect(from([patron], [group, adult, student], [child], [carer])).toBe(20_00)
  expect(from([{ ...adult, priceMinor: 0 }])).toBe(0)
  expect(from([family])).toBeUndefined()
})
