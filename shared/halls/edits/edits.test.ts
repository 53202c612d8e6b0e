import { describe, expect, it } from 'vitest'
import { gridPlan } from '../../testing/grid-plan'
import { emptyPlan, type HallPlan, hallPlan, placesOf, seatsIn } from '../plan'
import { problemsOf } from '../problems'
import { distance } from '../seating-blocks'
import { duplicated, movedToSection, removed, withArea } from './areas'
import { flipped, moved, resized, turned } from './arrange'
import { find } from './find'
import { lettered, numbered } from './labels'
import {
  madeOrdinary,
  marked,
  paired,
  withNewZone,
  withoutZone,
  withPlaceInstead,
  withRestrictedView,
} from './marks'
import { blockAt, inLineWithRow, inLineWithRows, tableAt, withSeatBeside, withSeating } from './new-seats'
import { lineThrough, withAisle, withStandingArea } from './new-shapes'
import { curved, shapeOf, withRowStep, withSeatStep } from './row-shapes'
import {
  between,
  boxOf,
  everything,
  type PlanSelection,
  selectedSeats,
  shapesOf,
  wholeShape,
  within,
} from './selection'

const plan = gridPlan({ sections: 2, rows: 3, seats: 8 })
const first = find(plan, 'Section 1')
const at = (typed: string, of = plan) => find(of, typed)
const seat = (of: HallPlan, typed: string) => {
  const [found] = selectedSeats(of, find(of, typed))
  if (!found) throw new Error(`no seat ${typed}`)
  return found
}
const labels = (of: HallPlan, row = 0) => of.sections[0]?.rows[row]?.seats.map(seat => seat.label).join(' ')
const ids = (of: HallPlan) => Array.from(seatsIn(of), found => found.seat.seatId).sort()
const kinds = (of: HallPlan) => problemsOf(of).map(({ kind }) => kind)
const withAisleAfter = (of: HallPlan, typed: string) => {
  const found = seat(of, typed)
  return withAisle(of, lineThrough(found, { x: found.seat.x + 0.4, y: found.seat.y })).plan
}
const options = { section: 'Stalls', zone: 'a', numbering: { scheme: 'consecutive' } } as const
const zoned = { ...emptyPlan, zones: plan.zones }

describe('every edit', () => {
  const edits: Record<string, (of: HallPlan, selection: PlanSelection) => HallPlan> = {
    move: (of, selection) => moved(of, selection, { x: -1e9, y: 0.123456 }),
    turn: (of, selection) => turned(of, selection, 33),
    flip: flipped,
    curve: (of, selection) => curved(of, selection, 40),
    'seat step': (of, selection) => withSeatStep(of, selection, 1.2),
    'row step': (of, selection) => withRowStep(of, selection, 2),
    number: (of, selection) => numbered(of, selection, { scheme: 'odd-left' }),
    letter: (of, selection) => lettered(of, selection, 'A', {}),
    pair: paired,
    hold: (of, selection) => marked(of, selection, { heldFor: 'press', grade: 1, isRemovable: true }),
    restrict: (of, selection) => withRestrictedView(of, selection, 'Pillar'),
    zone: (of, selection) => withNewZone(of, selection, 'Ränge & Logen'),
    aisle: of => withAisleAfter(of, '1 4'),
    rename: of => withArea(of, 's1', { name: 'Pit', level: 'Ground' }),
  }
  it.each(Object.entries(edits))(
    '%s keeps ids and other sections, and produces a publishable plan',
    (_, edit) => {
      const edited = edit(plan, first)
      expect(edited.sections[0]).not.toEqual(plan.sections[0])
      expect(edited.sections[1]).toBe(plan.sections[1])
      expect(ids(edited)).toEqual(ids(plan))
      expect(hallPlan.parse(edited)).toEqual(edited)
      expect(kinds(edited)).toEqual([])
    },
  )
})

describe('selecting', () => {
  it.each([
    ['2', 8],
    ['1-2', 16],
    ['2 5', 1],
    ['1 - 3 2-4', 9],
    ['section 2', 24],
    ['Section 2 3 1, 1 1', 2],
    ['9', 0],
    ['1 9', 0],
    [' , -', 0],
  ])('finds “%s” (%i seats)', (typed, count) => expect(at(typed).seats.size).toBe(count))

  it('stays in the last named section, reads A1 as row and seat, and finds shapes', () => {
    expect([...at('Section 2 3 1, 1 1').seats]).toEqual(['s2-3-1', 's2-1-1'])
    expect([...at('B 1, 3, C 2', lettered(plan, first, 'A', {})).seats]).toEqual([
      's1-2-1',
      's1-2-3',
      's1-3-2',
    ])
    expect([...at('b7', lettered(plan, first, 'A', {})).seats]).toEqual(['s1-2-7'])
    expect([...at('stage').shapes]).toEqual(['stage'])
  })

  it('selects the seats in a rectangle, and only the shapes entirely inside it', () => {
    const { seats, shapes } = within(plan, { left: 0, top: -3, right: 2.5, bottom: 2 })
    expect([[...seats], [...shapes]]).toEqual([['s1-1-1', 's1-1-2'], []])
  })

  it('selects the block between two seats, even in curved rows', () => {
    const bent = curved(plan, first, 90)
    expect(between(seat(bent, '1 1'), seat(bent, '3 8')).seats.size).toBe(24)
    expect([...between(seat(plan, '2 3'), seat(plan, '1 2')).seats]).toEqual([
      's1-1-2',
      's1-1-3',
      's1-2-2',
      's1-2-3',
    ])
  })
})

describe('arranging', () => {
  it('reorders a row when a seat is moved along it', () => {
    expect(labels(moved(plan, at('1 1'), { x: 8, y: 0 }))).toBe('2 3 4 5 6 7 8 1')
    expect(labels(flipped(plan, at('1 2-4')))).toBe('1 4 3 2 5 6 7 8')
  })

  it('stops at the edge of the plan, and keeps the shape', () => {
    expect(boxOf(moved(plan, first, { x: 1e9, y: 0 }), first)).toMatchObject({ left: 9_993, right: 10_000 })
  })

  it('measures the values that were set, and straightens a curve again', () => {
    const shaped = curved(withRowStep(withSeatStep(turned(plan, first, 20), first, 1.2), first, 2), first, 60)
    const { curve, seatStep, rowStep } = shapeOf(shaped, first)
    expect(Math.abs((curve ?? 0) - 60)).toBeLessThan(2)
    expect([seatStep, rowStep]).toEqual([expect.closeTo(1.2, 1), expect.closeTo(2, 1)])
    expect(shapeOf(curved(shaped, first, 0), first).curve).toBeCloseTo(0, 0)
  })

  it('never spaces seats so far apart that they stop being neighbours', () => {
    expect(shapeOf(withSeatStep(plan, first, 9), first).seatStep).toBeCloseTo(1.45)
  })

  it('resizes a shape from its top left corner, and never to zero', () => {
    const stage = at('stage')
    expect(boxOf(resized(plan, stage, { width: 20, height: -3 }), stage)).toEqual({
      left: 1,
      right: 21,
      top: -6,
      bottom: -5.5,
    })
  })
})

describe('labels', () => {
  it('numbers from the left of the plan, however the row is listed', () => {
    const mirrored = numbered(flipped(plan, first), first, { scheme: 'consecutive' })
    expect(seat(mirrored, '1 1').seat.x).toBe(1)
  })

  it('uses the aisles to determine the blocks for odd, even and hundreds numbering', () => {
    const one = withAisleAfter(plan, '1 3')
    expect(labels(numbered(one, first, { scheme: 'odd-left' }), 2)).toBe('5 3 1 2 4 6 8 10')
    expect(labels(numbered(withAisleAfter(one, '1 6'), first, { scheme: 'hundreds' }))).toBe(
      '5 3 1 101 102 103 2 4',
    )
  })

  it('letters rows without I and O, from the front or the back', () => {
    const rows = (of: HallPlan) => of.sections[0]?.rows.map(row => row.label).join('')
    expect(rows(lettered(plan, first, 'H', { without: ['I', 'O'] }))).toBe('HJK')
    expect(rows(lettered(plan, first, 'A', { isFromBack: true }))).toBe('CBA')
  })
})

describe('wheelchair spaces', () => {
  const pairs = paired(plan, at('1 1-2, 1 7-8'))

  it('gives each space its own companion seat, and swaps the roles when a pair is paired again', () => {
    expect([seat(pairs, '1 2').seat.companionOf, seat(pairs, '1 8').seat.companionOf]).toEqual([
      's1-1-1',
      's1-1-7',
    ])
    const swapped = paired(pairs, at('1 1-2'))
    expect(seat(swapped, '1 1').seat).toMatchObject({ kind: 'companion', companionOf: 's1-1-2' })
    expect(seat(paired(swapped, at('1 1-2')), '1 1').seat.kind).toBe('wheelchair')
  })

  it('makes a companion seat ordinary when its space is removed, made ordinary or moved to another section', () => {
    const place = at('1 1')
    for (const edited of [
      removed(pairs, place),
      madeOrdinary(pairs, place),
      movedToSection(pairs, place, 'Box'),
    ])
      expect(seat(edited, 'Section 1 1 2').seat).toEqual(seat(plan, '1 2').seat)
  })

  it('replaces seats with a space without adding capacity, and drops links to removed seats', () => {
    const instead = withPlaceInstead(plan, at('1 1-2'), label => `W${label}`)
    const done = paired(instead.plan, instead.selection)
    expect([labels(done), placesOf(done), kinds(done)]).toEqual(['1 W1 2 3 4 5 6 7 8', placesOf(plan), []])
    expect(seat(removed(done, at('1 1')), '1 W1').seat.insteadOf).toEqual(['s1-1-2'])
    expect(seat(removed(done, at('1 1-2')), '1 W1').seat).not.toHaveProperty('insteadOf')
  })

  it('replaces at most four adjacent seats that are not already replaced', () => {
    const once = withPlaceInstead(withAisleAfter(plan, '1 6'), at('1 1'), () => 'W').plan
    for (const typed of ['1 1', '2 1-5', '2 1, 2 3', '2-3 1', '2 6-7'])
      expect(withPlaceInstead(once, at(typed), () => 'X').plan).toBe(once)
  })
})

describe('drawing', () => {
  it('starts a section, and continues with its next row letters', () => {
    const begun = withSeating(
      zoned,
      blockAt({ x: 0, y: 0 }, { rows: 8, seats: 400, curve: 30 }),
      options,
    ).plan
    const [section = 'none'] = begun.sections
    const more = blockAt({ x: 0, y: 20 }, { rows: 2, seats: 1, curve: 30 })
    const done = withSeating(begun, more, { ...options, section, without: ['I', 'O'] }).plan
    expect(done.sections.map(({ rows }) => rows.map(row => row.label).join(''))).toEqual(['ABCDEFGHJK'])
    expect([placesOf(hallPlan.parse(done)), kinds(done)]).toEqual([3_202, []])
  })

  it.each([true, false])('selects and copies a table with its seats (round: %s)', isRound => {
    const table = withSeating(zoned, tableAt({ x: 5, y: 5 }, { seats: 7, isRound }), options)
    expect(shapesOf(table.plan).map(shape => wholeShape(table.plan, shape))).toEqual([table.selection])
    const two = duplicated(table.plan, table.selection).plan
    expect([two.sections[0]?.rows.map(row => row.label), two.fixtures.length, kinds(two)]).toEqual([
      ['1', '2'],
      2,
      [],
    ])
  })

  it('puts a single seat in line with its row, with the next number', () => {
    const odd = numbered(plan, first, { scheme: 'odd', isFromRight: true })
    const found = inLineWithRow(odd, { x: 0.2, y: 1.4 })
    const done = found ? withSeatBeside(odd, found.beside, found.at).plan : odd
    expect(done.sections[0]?.rows[0]?.seats[0]).toMatchObject({ label: '17', y: 1.25, zone: 'a' })
  })

  it('aligns new rows with the axis of the stage, a full row behind the last one', () => {
    const { rows } = inLineWithRows(plan, blockAt({ x: 4.9, y: 5.4 }, { rows: 1, seats: 1, curve: 0 }))
    expect(rows).toEqual([[{ x: expect.closeTo(4.5), y: expect.closeTo(5.05) }]])
  })

  it('opens one gap in every row that an aisle crosses', () => {
    const opened = withAisleAfter(plan, '2 4')
    for (const row of ['1', '2', '3'])
      expect(distance(seat(opened, `${row} 4`).seat, seat(opened, `${row} 5`).seat)).toBeGreaterThan(1.5)
    expect(withAisleAfter(opened, '2 4').sections).toEqual(opened.sections)
  })
})

describe('sections and zones', () => {
  it('splits seats off with their ids, and merges them back in order', () => {
    const split = movedToSection(plan, at('1-3 3-5'), 'Section 2')
    expect(split.sections.map(({ name }) => name)).toEqual(['Section 1', 'Section 2', 'Section 3'])
    expect(movedToSection(split, at('Section 3', split), split.sections[0] ?? '')).toEqual(plan)
  })

  it('copies everything with new ids, names and pairs', () => {
    const points: [number, number][] = [[0, 9]]
    const full = withStandingArea(paired(plan, at('1 1-2')), { name: 'Bar', capacity: 80, points }).plan
    const twice = duplicated(full, everything(full)).plan
    expect([placesOf(twice), kinds(twice)]).toEqual([2 * placesOf(full), []])
    expect(seat(twice, 'Section 3 1 2').seat.companionOf).toBe(seat(twice, 'Section 3 1 1').seat.seatId)
  })

  it('places a row’s copy behind it, and removes a section along with its last seat', () => {
    expect(seat(duplicated(plan, at('3')).plan, '4 1').seat).toMatchObject({ x: 1, y: 5.05 })
    expect(removed(plan, first).sections).toEqual([plan.sections[1]])
  })

  it('leaves seats without a zone when theirs is removed', () => {
    expect(problemsOf(withoutZone(plan, 'a'))).toMatchObject([{ kind: 'no-zone', count: 48 }])
  })
})
