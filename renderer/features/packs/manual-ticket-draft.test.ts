import { expect, it } from 'vitest'
import { empty, narrowed, withSeat } from './manual-ticket-draft'

const offersIn = (...areas: string[]) =>
  areas.flatMap(areaName =>
    Object.entries({ Adult: 18_00, Child: 9_00 }).map(([priceName, totalMinor]) => ({
      choice: { areaId: areaName, ticketType: 'seat', priceType: priceName },
      areaName,
      ticketName: 'Seat',
      priceName,
      totalMinor,
    })),
  )

it('resets to the default price when the seat changes', () => {
  const child = { ...empty, seat: 'Q 5', typedPrice: 'child' }
  const sums = [child, withSeat(child, 'Q 6')].map(
    draft => narrowed(offersIn('Stalls'), 'EUR', draft).meant?.totalMinor,
  )
  expect(sums).toEqual([9_00, 18_00])
})

it('finds a section by any word in its name, and does not guess between two matches', () => {
  const offers = offersIn('Stalls left', 'Stalls right')
  const found = ['right', 'stalls l', 'stalls'].map(
    typedArea => narrowed(offers, 'EUR', { ...empty, typedArea }).meant?.areaName,
  )
  expect(found).toEqual(['Stalls right', 'Stalls left', undefined])
  expect(
    ['stalls', 'gallery bench'].map(
      typedArea => narrowed(offers, 'EUR', { ...empty, typedArea }).isAreaUnknown,
    ),
  ).toEqual([false, true])
})

it('selects no price while the section field matches nothing, even if there is only one section', () => {
  const sums = ['child', '9', 'stalls'].map(
    typedArea => narrowed(offersIn('Stalls'), 'EUR', { ...empty, typedArea }).meant?.totalMinor,
  )
  expect(sums).toEqual([undefined, undefined, 18_00])
})
