import { expect, it } from 'vitest'
import { heldSeat } from '../../../testing/tickets'
import { retypedWith, ticketsToAdd } from './parties'

const family = { priceType: 'family', name: 'Family', priceMinor: 50_00, party: 4 }
const child = { priceType: 'child', name: 'Child', priceMinor: 5_00 }
const member = (slot: number) => heldSeat(slot, { priceType: 'family', party: 4 })

it('adds a whole party per press, after filling any incomplete party', () => {
  expect(ticketsToAdd(member(1), family, 2, [heldSeat(1)])).toBe(8)
  expect(ticketsToAdd(member(1), family, 1, [1, 2, 3].map(member))).toBe(1)
  expect(ticketsToAdd(member(1), child, 3, [1, 2, 3].map(member))).toBe(3)
})

it('forms a party from a seat and its neighbours in the basket, and dissolves a party as a whole', () => {
  const held = [...[1, 2, 3, 4, 5].map(slot => heldSeat(slot)), ...[6, 7, 8, 9, 10, 11, 12, 13].map(member)]
  const slotsWith = (slot: number, price: typeof child) =>
    held
      .filter(seat => seat.slot === slot)
      .flatMap(seat => retypedWith(held, seat, price).map(line => line.slot))
  expect(slotsWith(3, family)).toEqual([3, 4, 5, 2])
  expect(slotsWith(3, child)).toEqual([3])
  expect(slotsWith(11, child)).toEqual([10, 11, 12, 13])
})
