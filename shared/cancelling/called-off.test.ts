import { expect, it } from 'vitest'
import type { Event } from '../events/event'
import { scannedPaper } from '../moves/moved-tickets'
import type { Order } from '../orders/order'
import { linesLost } from './called-off'
import { forOldDate } from './postponed'

it('distinguishes between the printed tickets of a cancelled order', () => {
  const place = (slot: number) => ({ eventId: 'friday', areaId: 'hall', slot })
  const order = {
    status: 'sold',
    lines: [place(0), { ...place(1), issue: 2 }],
    refunds: [
      { operationId: 'earlier', lines: [place(0)] },
      { operationId: 'off', lines: [place(1)] },
    ],
  } as Order
  const paper = (slot: number, issue: number) =>
    scannedPaper(order, { place: place(slot), issue }, linesLost(order, 'friday', 'off')).is
  expect([paper(0, 1), paper(1, 1), paper(1, 2)]).toEqual(['given-up', 'replaced', 'valid'])
})

it('keeps a ticket’s right to a refund after a postponement when its seat changes', () => {
  const line = (slot: number, eventStart: string, eventId = 'friday') => ({
    eventId,
    areaId: 'hall',
    slot,
    eventStart,
  })
  const order = {
    status: 'sold',
    lines: [line(1, 'old'), line(7, 'new'), line(8, 'new')],
    exchanges: [{ from: [line(2, 'old'), line(3, 'old', 'sunday')], to: [line(7, 'new'), line(8, 'new')] }],
    refunds: [],
    operations: [],
  } as unknown as Order
  const event = { eventId: 'friday', start: 'new', postponement: { to: 'new' } } as Event
  expect(forOldDate(order, event).map(({ slot }) => slot)).toEqual([1, 7])
})
