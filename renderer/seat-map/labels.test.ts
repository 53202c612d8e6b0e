import { describe, expect, it } from 'vitest'
import { planOf } from '../seat-plan/plan'
import { hallSection, hallStage } from '../testing/hall'
import { gridIndexOf } from './grid-index'
import { labelsOf } from './labels'
import { mapWords } from './map-words'
import type { PlanLabel } from './section-names'

function labels(
  ...[areas, stages = []]: Parameters<typeof planOf> | [Parameters<typeof planOf>[0]]
): PlanLabel[] {
  const plan = planOf(areas, stages)
  return labelsOf(plan, gridIndexOf(plan), mapWords)
}
const area = (...args: Parameters<typeof hallSection>) => ({
  areaId: args[0].sectionId,
  section: hallSection(...args),
})

describe('labelsOf', () => {
  it('labels a row at both ends', () => {
    const rows = labels([area({ sectionId: 'x', rows: [4], at: [0, 0] })]).filter(
      label => label.kind === 'row',
    )
    expect(rows).toMatchObject([
      { kind: 'row', text: 'A', x: expect.closeTo(-1.2), y: 0 },
      { kind: 'row', text: 'A', x: expect.closeTo(4.2), y: 0 },
    ])
  })

  it('lets two sections share the letter in the aisle between them', () => {
    const left = area({ sectionId: 'l', rows: [4], at: [0, 0] })
    const right = area({ sectionId: 'r', rows: [4], at: [5.4, 0] })
    const rows = labels([left, right]).filter(label => label.kind === 'row')
    expect(rows.map(row => Math.round(row.x))).toEqual([-1, 4, 10])
  })

  it('keeps a section name clear of the first row at small scales', () => {
    const plan = planOf([area({ sectionId: 'x', rows: [9, 9], at: [0, 0] })], [])
    const name = labelsOf(plan, gridIndexOf(plan), mapWords, 5).find(label => label.kind === 'section')
    const [halfOfText, halfOfSeat] = [6, 2.5]
    expect(-(name?.y ?? 0) * 5).toBeGreaterThan(halfOfText + halfOfSeat)
  })

  it('labels a section’s tier, and labels a table at its centre', () => {
    const { areaId, section } = area({ sectionId: 'Box', rows: [2], at: [0, 0] })
    const rows = section.rows.map(row => ({
      ...row,
      isTable: true,
      seats: row.seats.map(seat => ({ ...seat, x: seat.x * 3 })),
    }))
    expect(labels([{ areaId, section: { ...section, areaId, level: 'Circle', rows } }])).toMatchObject([
      { text: 'A', x: 1.5, y: 0 },
      { text: 'Box · Circle' },
    ])
  })

  it('puts a section’s name above its first row, or omits it if there is no room', () => {
    const name = (label: PlanLabel) => label.kind === 'section'
    const free = labels([area({ sectionId: 'x', rows: [9, 9], at: [0, 0] })])
    expect(free.filter(name)).toMatchObject([{ kind: 'section', text: 'x', x: 4, y: -1.5 }])
    const wide = {
      ...hallStage,
      points: [
        [-40, -9],
        [40, -9],
        [40, -1],
        [-40, -1],
      ] as [number, number][],
    }
    expect(labels([area({ sectionId: 'x', rows: [9, 9], at: [0, 0] })], [wide]).filter(name)).toEqual([])
  })
})
