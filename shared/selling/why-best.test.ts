import { describe, expect, it } from 'vitest'
import { drawnHall as hall } from '../testing/drawn-hall'
import { seatingOf } from './why-best'

const at = (...slots: number[]) => slots.map(slot => ({ areaId: 'hall', slot }))

describe('seatingOf', () => {
  it('reports the position of seats in a row, their distance from the centre, and that they are side by side', () => {
    const { pieces, reasons } = seatingOf([hall('.........')], at(3, 4, 5))
    expect(pieces).toMatchObject([{ row: 'A', slots: [3, 4, 5], labels: ['4', '5', '6'], fromCentre: 0 }])
    expect(reasons).toContain('side-by-side')
    expect(reasons).toContain('central')
    expect(reasons).not.toContain('leaves-a-lone-seat')
  })

  it('reports a lone seat left beside them, and a split across an aisle or rows', () => {
    expect(seatingOf([hall('x....x')], at(2, 3, 4)).reasons).toContain('leaves-a-lone-seat')
    const parted = seatingOf([hall('... ...', '......')], at(2, 3, 6))
    expect(parted.pieces.map(({ slots }) => slots)).toEqual(expect.arrayContaining([[2], [3], [6]]))
    expect(parted.reasons).toContain('split')
  })

  it('handles seats that the rule would never offer together', () => {
    const wheel = hall('....')
    const seat = wheel.section.rows[0]?.seats[1]
    if (seat) Object.assign(seat, { kind: 'companion', companionOf: 99 })
    expect(seatingOf([wheel], at(1)).pieces).toHaveLength(1)
  })
})
