import { expect, it } from 'vitest'
import { scannedPaper } from '../moves/moved-tickets'
import type { Order } from '../orders/order'
import { linesLost } from './called-off'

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
