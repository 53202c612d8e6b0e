import { describe, expect, it } from 'vitest'
import type { SeatGroupPart } from '#shared/selling/why-best'
import { heldSeat } from '../../../testing/tickets'
import { givenBack } from './give-back'

const child = { priceType: 'child', priceName: 'Child' }
const piece = (...slots: number[]): SeatGroupPart => ({
  areaId: 'stalls',
  row: 'F',
  fromCentre: 0,
  slots,
  labels: slots.map(String),
})

describe('givenBack', () => {
  const family = [heldSeat(9), heldSeat(10), heldSeat(11, child)]

  it('releases the end seat with that price, so that the rest stay together', () => {
    expect(givenBack([piece(9, 10, 11)], family, 'child')?.drop.slot).toBe(11)
    expect(givenBack([piece(9, 10, 11)], family, 'adult')).toEqual({ drop: heldSeat(9) })
  })

  it('releases an end seat and moves its ticket inwards when the price is in the middle', () => {
    const lines = [heldSeat(9), heldSeat(10, child), heldSeat(11)]
    expect(givenBack([piece(9, 10, 11)], lines, 'child')).toEqual({
      drop: heldSeat(11),
      becomes: { line: heldSeat(10, child), priceType: 'adult' },
    })
  })

  it('releases a seat from the smallest piece of a split group', () => {
    const lines = [...family, heldSeat(20)]
    expect(givenBack([piece(9, 10, 11), piece(20)], lines, 'adult')?.drop.slot).toBe(20)
  })

  it('releases the ticket’s own seat if a ticket cannot move to another price zone', () => {
    const lines = [heldSeat(9, child), heldSeat(20, { ticketType: 'zone-b' })]
    expect(givenBack([piece(9), piece(20)], lines, 'child')).toEqual({ drop: heldSeat(9, child) })
  })

  it('does nothing if no ticket has that price', () => {
    expect(givenBack([piece(9)], [heldSeat(9)], 'child')).toBeUndefined()
  })
})
