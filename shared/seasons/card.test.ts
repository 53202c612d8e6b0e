import { expect, it } from 'vitest'
import type { TicketLine } from '../orders/order'
import { besideCards, withOnePaperEach } from './card'

it('prints a separate ticket, in addition to the card, for a second seat on one date', () => {
  const on = (eventId: string, slot: number) =>
    ({ eventId, slot, season: { holderId: 'ada', card: 1 } }) as TicketLine
  const kept = [on('may', 1)]
  const added = besideCards(kept, [on('may', 2), on('june', 3), on('june', 4)])
  expect(withOnePaperEach([...added, ...kept]).map(({ slot, season }) => [slot, season?.card])).toEqual([
    [2, undefined],
    [3, 1],
    [4, undefined],
  ])
})
