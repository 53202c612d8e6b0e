import { describe, expect, it } from 'vitest'
import { besideOf } from '../selling/beside'
import { type BestRequest, bestGroups, leftOf, type SeatedPart } from '../selling/best-available'
import { freeOfRivals } from '../selling/rivals'
import { blocksOf, type Point } from './seating-blocks'
import type { Seat, Section, Stage } from './venue'

type Drawn = Point & Partial<Seat>

/** Slots are numbered consecutively across all rows. A seat's label defaults to its slot. */
function sectionOf(rows: Drawn[][], isTable = false): Section {
  let slots = 0
  const seatOf = (drawn: Drawn): Seat => ({
    label: String(slots),
    slot: slots++,
    zone: 'a',
    kind: 'seat',
    ...drawn,
  })
  const own = rows.map((seats, n) => ({ label: String(n + 1), isTable, seats: seats.map(seatOf) }))
  return { venueId: 'v', sectionId: 's', version: 1, name: 'Stalls', rows: own }
}

const times = <T>(length: number, make: (n: number) => T) => Array.from({ length }, (_, n) => make(n))
const at = (...xs: number[]) => xs.map(x => ({ x, y: 0 }))
const labelsIn = (section: Section) =>
  blocksOf(section).map(({ seats }) => seats.map(seat => seat.label).join(' '))

function partOf(section: Section, taken: number[] = [], stage?: Stage): SeatedPart {
  return { areaId: 's', section, stage, isFree: freeOfRivals(section, slot => !taken.includes(slot)) }
}

function best(part: SeatedPart, request: Partial<BestRequest>) {
  const [group] = bestGroups([part], { count: 1, zones: ['a'], most: 1, ...request })
  return { slots: group?.seats.map(({ seat }) => seat.slot), pieces: group?.pieces, patches: group?.patches }
}

describe('which seats are neighbours', () => {
  it('follows their positions in a row that is numbered odd left and even right', () => {
    const row = [-1, 0, -2, 1, -3, 2].map((x, n) => ({ x, y: 0, label: String(n + 1) }))
    expect(labelsIn(sectionOf([row]))).toEqual(['5 3 1 2 4 6'])
  })

  it('follows a horseshoe and a U round their bends, in whatever order the seats are listed', () => {
    const horseshoe = times(28, n => ({ x: 5 * Math.sin((n - 13.5) / 5), y: 5 * Math.cos((n - 13.5) / 5) }))
    const u = [
      ...times(6, y => ({ x: 0, y })),
      ...times(3, n => ({ x: n + 1, y: 6 })),
      ...times(6, n => ({ x: 4, y: 5 - n })),
    ]
    for (const shape of [horseshoe, u]) {
      const labelled = shape.map((point, n) => ({ ...point, label: String(n) }))
      const shuffled = labelled.toSorted((a, b) => ((Number(a.label) * 7) % 5) - ((Number(b.label) * 7) % 5))
      const along = labelled.map(({ label }) => label)
      expect([[along.join(' ')], [along.toReversed().join(' ')]]).toContainEqual(
        labelsIn(sectionOf([shuffled])),
      )
    }
  })

  it('distinguishes an aisle from wide seats by the row’s usual spacing', () => {
    expect(labelsIn(sectionOf([at(0, 1.8, 3.6, 7.2, 9, 10.8)])).sort()).toEqual(['0 1 2', '3 4 5'])
    expect(labelsIn(sectionOf([at(0, 1, 2.8, 3.8, 5.6, 6.6)])).sort()).toEqual(['0 1', '2 3', '4 5'])
  })

  it('treats two rows of wide seats as one part of the auditorium', () => {
    const rows = [0, 2.5].map(y => times(4, n => ({ x: 2 * n, y })))
    expect(best(partOf(sectionOf(rows)), { count: 6 })).toMatchObject({ pieces: 2, patches: 1 })
  })

  it('seats a party anywhere round a table, which has no ends and no aisles', () => {
    const table = sectionOf(
      [times(6, n => ({ x: 3 * Math.sin(n * 1.047), y: 3 * Math.cos(n * 1.047) }))],
      true,
    )
    for (const first of times(6, n => n)) {
      const { slots, pieces } = best(partOf(table, [first, (first + 1) % 6]), { count: 4 })
      expect({ seats: slots?.length, pieces }).toEqual({ seats: 4, pieces: 1 })
    }
  })

  it('copes with one seat, and with a row of 400', () => {
    expect(best(partOf(sectionOf([at(0)])), {}).slots).toEqual([0])
    expect(best(partOf(sectionOf([times(400, x => ({ x, y: 0 }))])), { count: 2 }).slots).toEqual([199, 200])
  })
})

describe('best available seats', () => {
  const grid = (change: (x: number, y: number) => Partial<Seat> = () => ({})) =>
    times(15, y => times(11, x => ({ x, y, ...change(x, y) })))

  it.each([0, 45, 90, 180, 200, 270])(
    'face the stage when the whole plan is rotated by %i degrees',
    degrees => {
      const [sin, cos] = [Math.sin((degrees * Math.PI) / 180), Math.cos((degrees * Math.PI) / 180)]
      const turned = (x: number, y: number) => ({ x: x * cos - y * sin, y: x * sin + y * cos })
      const corners = [turned(0, -7), turned(10, -7), turned(10, -3), turned(0, -3)]
      const stage: Stage = { stageId: 'stage', label: '', points: corners.map(({ x, y }) => [x, y]) }
      // The sixth row is eight seat widths from the stage.
      expect(best(partOf(sectionOf(grid(turned)), [], stage), { count: 3 }).slots?.sort()).toEqual([
        59, 60, 61,
      ])
    },
  )

  it('are ranked by grade first, with ungraded seats counting as grade 3', () => {
    const grades: Record<number, number> = { 0: 2, 14: 1, 5: 4 }
    const section = sectionOf(grid((_, y) => ({ grade: grades[y] })))
    const rows = bestGroups([partOf(section)], { count: 11, zones: ['a'], most: 15 }).map(
      ({ seats }) => seats[0]?.row,
    )
    expect([rows[0], rows[1], rows[2], rows.at(-1)]).toEqual([
      '15',
      '1',
      expect.stringMatching(/^[57]$/),
      '6',
    ])
  })
})

describe('a wheelchair space that replaces two seats', () => {
  const section = sectionOf([[...at(0, 1, 2, 3, 4), { x: 1.5, y: 0, kind: 'wheelchair', insteadOf: [1, 2] }]])

  it('does not separate the ordinary seats around it', () => {
    expect(best(partOf(section), { count: 5 })).toMatchObject({ slots: [0, 1, 2, 3, 4], pieces: 1 })
  })

  it('has the seats beyond those two as its neighbours', () => {
    expect(best(partOf(section), { count: 4, wheelchairs: 1 })).toMatchObject({
      slots: [0, 5, 3, 4],
      pieces: 1,
    })
    expect(best(partOf(section), { count: 5, wheelchairs: 1 }).slots).toBeUndefined()
    const joined = besideOf([partOf(section, [5])], [{ areaId: 's', slot: 5 }], { count: 3, zones: ['a'] })
    expect(joined?.beside).toBe(3)
  })

  it('makes those seats unavailable, and is made unavailable by either of them', () => {
    expect(leftOf([partOf(section, [5])], ['a']).get('s')).toEqual({ seats: 3, wheelchairs: 0 })
    expect(leftOf([partOf(section, [2])], ['a']).get('s')).toEqual({ seats: 4, wheelchairs: 0 })
  })
})
