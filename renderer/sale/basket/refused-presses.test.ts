import { expect, it } from 'vitest'
import type { PlaceSelection } from '#shared/selling/contract'
import { requestOf } from '../rules/requests'
import { refusedPresses } from './refused-presses'

const best = (ticketType: string, ...priceTypes: string[]): PlaceSelection[] => [
  { pick: 'best', eventId: 'gala', ticketType, count: priceTypes.length, priceTypes },
]

it('adds up quick presses for one zone, and counts the seats in the basket once', () => {
  const withRefused = refusedPresses(() => 1000)
  const own = [{ priceType: 'adult' }]
  const party = (wanted: PlaceSelection[], atMs: number) =>
    requestOf(withRefused(wanted, own, atMs))?.priceTypes
  expect(party(best('a', 'adult', 'adult'), 900)).toEqual(['adult', 'adult'])
  expect(party(best('a', 'adult', 'child'), 950)).toEqual(['adult', 'child', 'adult'])
  expect(party(best('a', 'adult', 'child'), 1300)).toEqual(['adult', 'child', 'adult', 'child'])
  expect(party(best('a', 'adult', 'adult'), 2300), 'after reading the refusal').toEqual(['adult', 'adult'])
  expect(party(best('b', 'adult', 'child'), 1100), 'in another zone').toEqual(['adult', 'child'])
})
