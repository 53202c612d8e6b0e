import { expect, it } from 'vitest'
import { heldSeat } from '../../../testing/tickets'
import { foldedLines } from './folded-lines'

const seats = (count: number, priceType: string, from = 0) =>
  Array.from({ length: count }, (_, n) => ({
    kind: 'seat' as const,
    seat: heldSeat(from + n, { priceType }),
  }))

it('collapses forty children into one line, and keeps their three teachers separate', () => {
  const folded = foldedLines([...seats(20, 'child'), ...seats(3, 'adult', 20), ...seats(20, 'child', 23)])
  expect(folded.map(line => (line.kind === 'folded' ? line.seats.length : line.kind))).toEqual([
    40,
    'seat',
    'seat',
    'seat',
  ])
})

it('does not collapse a family', () => {
  const family = [...seats(2, 'adult'), ...seats(3, 'child', 2)]
  expect(foldedLines(family)).toEqual(family)
})
