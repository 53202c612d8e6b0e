import { describe, expect, it } from 'vitest'
import type { Seat } from '#shared/halls/venue'
import { hallSection, hallStage } from '../testing/hall'
import { angleOf, areaOf, labelOf, marksOf, planOf, rowOf, type SeatPlan, seatAt } from './plan'
import { sectionOf } from './section'

const left = hallSection({ sectionId: 'left', rows: [2, 3], at: [0, 0] })
const right = hallSection({ sectionId: 'right', rows: [2], at: [10, 0], zone: 'B' })
const areas = [
  { areaId: 'l', section: left },
  { areaId: 'r', section: right },
]

const labelsOf = (plan: SeatPlan) => Array.from({ length: plan.count }, (_, index) => labelOf(plan, index))

describe('planOf', () => {
  it('finds every seat by its area and slot', () => {
    const plan = planOf(areas, [])
    expect(plan.count).toBe(7)
    const seat = seatAt(plan, { areaId: 'r', slot: 1 })
    expect(seat).toBe(6)
    expect([plan.x[6], plan.y[6], labelOf(plan, 6), plan.zones[plan.zone[6] ?? -1]]).toEqual([
      11,
      0,
      '2',
      'B',
    ])
    expect(rowOf(plan, 6).label).toBe('A')
    expect(areaOf(plan, 6).areaId).toBe('r')
  })

  it('has no seat at a slot the section does not have', () => {
    const plan = planOf(areas, [])
    expect(seatAt(plan, { areaId: 'l', slot: 5 })).toBeUndefined()
    expect(seatAt(plan, { areaId: 'elsewhere', slot: 0 })).toBeUndefined()
  })

  it('orders a row’s seats from left to right even if they are numbered from right to left', () => {
    const mirrored = hallSection({ sectionId: 'mirrored', rows: [3], at: [0, 0] })
    for (const seat of mirrored.rows[0]?.seats ?? []) seat.x = -seat.x
    expect(labelsOf(planOf([{ areaId: 'm', section: mirrored }], []))).toEqual(['3', '2', '1'])
  })

  it('rotates seats with their row', () => {
    const tilted = hallSection({ sectionId: 'tilted', rows: [3], at: [0, 0] })
    for (const seat of tilted.rows[0]?.seats ?? []) seat.y = seat.x
    const plan = planOf([{ areaId: 't', section: tilted }], [])
    for (const index of [0, 1, 2]) expect(angleOf(plan, index)).toBeCloseTo(Math.PI / 4, 3)
    expect(plan.pitch).toBeCloseTo(Math.SQRT2)
  })

  it('preserves the seat order of a curved row at the side of an auditorium', () => {
    const side = hallSection({ sectionId: 'side', rows: [9], at: [0, 0] })
    for (const [place, seat] of (side.rows[0]?.seats ?? []).entries()) {
      const angle = (place - 4) / 10
      seat.x = 10 * Math.cos(angle)
      seat.y = 10 * Math.sin(angle)
    }
    const plan = planOf([{ areaId: 's', section: side }], [])
    expect(labelsOf(plan).join('')).toBe('123456789')
    expect(angleOf(plan, 4)).toBeCloseTo(Math.PI / 2, 3)
  })

  it('includes the stage in the bounds', () => {
    expect(planOf(areas, [hallStage]).bounds).toEqual({ left: 0, top: -4, right: 11, bottom: 1 })
  })

  it('returns an empty plan for a venue without seats', () => {
    expect(planOf([], [])).toMatchObject({
      count: 0,
      bounds: { left: 0, top: 0, right: 0, bottom: 0 },
      pitch: 1,
    })
  })
})

describe('a section from a hall’s plan', () => {
  const planned = (rows: Partial<Seat>[][], isTable?: boolean) => {
    let slot = 0
    const seatOf = (seat: Partial<Seat>, n: number): Seat => ({
      slot: slot++,
      label: String(n + 1),
      x: 0,
      y: 0,
      zone: 'a',
      kind: 'seat',
      ...seat,
    })
    const section = {
      ...left,
      areaId: 'p',
      rows: rows.map(seats => ({ label: 'A', ...(isTable && { isTable }), seats: seats.map(seatOf) })),
    }
    return { section, plan: planOf([{ areaId: 'p', section }], []) }
  }
  const at = (...points: number[][]) => points.map(([x = 0, y = 0]) => ({ x, y }))

  it('preserves the order of a U-shaped row, starting at its left end', () => {
    const { plan } = planned([at([2, 0], [2, 1], [2, 2], [1, 2], [0, 2], [0, 1], [0, 0])])
    expect(labelsOf(plan).join('')).toBe('7654321')
  })

  it('aligns the corner seats of a long table with their side', () => {
    const { plan } = planned([at([0, 0], [1, 0], [1, 2.3], [0, 2.3])], true)
    expect([0, 1, 2, 3].map(index => Math.sin(angleOf(plan, index)))).toEqual(
      Array(4).fill(expect.closeTo(0)),
    )
  })

  it('draws a wheelchair space in front of the seat it overlaps, and preserves all marks and its true position', () => {
    const place = { kind: 'wheelchair', insteadOf: [0], door: '2' } satisfies Partial<Seat>
    const { plan, section } = planned([
      [{ grade: 1 }, place, { x: 1, viewNote: 'Pillar', heldFor: 'press' }, { x: 2 }],
    ])
    expect([plan.pitch, plan.y[0], plan.y[1]]).toEqual([1, 0, expect.closeTo(-0.55)])
    expect([marksOf(plan, 1), marksOf(plan, 3)]).toEqual([{ insteadOf: [0], door: '2' }, {}])
    expect(plan.areas.map(area => sectionOf(plan, area))).toEqual([section])
  })

  it('draws seats at a sensible size, however close or far apart two of them are', () => {
    expect([0.1, 9].map(x => planned([at([0], [x])]).plan.pitch)).toEqual([0.7, 1])
  })

  it('keeps the rows and marks of 60,000 seats distinct', () => {
    const { plan } = planned(Array.from({ length: 60_000 }, (_, y) => [{ y: y / 10, door: String(y) }]))
    expect([rowOf(plan, 59_999).first, marksOf(plan, 59_999).door]).toEqual([59_999, '59999'])
  })

  it('includes standing areas and fixtures in the bounds, and draws a stage only once', () => {
    const fixtures = [{ fixtureId: 'stage', kind: 'stage' as const, label: '', points: hallStage.points }]
    const standing = [{ areaId: 's', name: 'Bar', capacity: 9, points: [[30, 40]] as [number, number][] }]
    expect(planOf(areas, [hallStage], { fixtures, standing })).toMatchObject({
      fixtures: [],
      bounds: { right: 30, bottom: 40 },
    })
  })
})
