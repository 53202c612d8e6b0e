import { expect, it } from 'vitest'
import type { Order, TicketLine } from './order'
import { doorIdOf, inPairs, succeeding, ticketIdOf } from './ticket-id'

const line = (eventId: string, slot: number, priceType = 'adult') =>
  ({ eventId, areaId: 'stalls', slot, priceType }) as TicketLine

const orderWith = (lines: TicketLine[], ...exchanged: TicketLine[][]) =>
  ({ lines, exchanges: exchanged.map(from => ({ from })), entries: [] }) as unknown as Order

it('keeps a ticket’s id at another performance, and restores the door’s id when the ticket returns', () => {
  const friday = [line('friday', 1)]
  const saturday = succeeding(orderWith(friday), friday, [line('saturday', 7)])
  const back = succeeding(orderWith(saturday, friday), saturday, [line('friday', 9)])
  expect([...saturday, ...back].map(ticketIdOf)).toEqual(['friday/stalls.1', 'friday/stalls.1'])
  expect([...friday, ...saturday, ...back].map(doorIdOf)).toEqual(['stalls.1', 'friday/stalls.1', 'stalls.1'])
})

it('gives an additional ticket an id that the order has never had', () => {
  const first = [line('friday', 1)]
  const taken = succeeding(orderWith(first), first, [line('friday', 2), line('friday', 1)])
  expect(taken.map(ticketIdOf)).toEqual(['friday/stalls.1', 'friday/stalls.1_'])
})

it('stores no id before format version 6, because an older door would misread it', () => {
  const first = [line('friday', 1)]
  const [taken] = succeeding({ lines: first } as Order, first, [line('saturday', 2)])
  expect(taken).not.toHaveProperty('ticketId')
})

it('pairs the tickets of an exchange by performance and price type, whatever their order in the basket', () => {
  const given = [line('friday', 1), line('friday', 2, 'child'), line('sunday', 3), line('sunday', 4)]
  const { from, to } = inPairs(given, [line('sunday', 13), line('friday', 12, 'child'), line('friday', 11)])
  expect([from, to].map(side => side.map(({ slot }) => slot))).toEqual([
    [3, 2, 1, 4],
    [13, 12, 11],
  ])
})
