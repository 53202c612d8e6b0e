import { expect, it } from 'vitest'
import type { Price } from './event'
import { pricesForGuests, pricesForOrganisers, pricesForPrograms } from './outsider-prices'

const adult = { priceType: 'adult', name: 'Adult', priceMinor: 20_00 }
const family = { priceType: 'family', name: 'Family', priceMinor: 50_00, party: 4 }
const carer = { priceType: 'carer', name: 'Carer', priceMinor: 0 }
const comp = { priceType: 'comp', name: 'Comp', priceMinor: 0 }

const offered = (...prices: Price[]) => ({
  programs: pricesForPrograms({ prices }, ['Carer']),
  guests: pricesForGuests({ prices }),
  organisers: pricesForOrganisers({ prices }),
})

it('offers nobody a comp, only programs a carer’s ticket, and no organiser a family’s price', () => {
  expect(offered(adult, family, carer, comp)).toEqual({
    programs: [adult, family, carer],
    guests: [adult, family],
    organisers: [adult],
  })
})

it('offers a free event to programs and guests', () => {
  expect(offered(carer, comp)).toEqual({ programs: [carer, comp], guests: [carer, comp], organisers: [] })
})
