import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Seat, SeatKind, Section } from '../halls/venue'
import { best, hall, isOrdinary, part, slotsOf } from '../testing/seated-hall'
import { bestGroups, leftOf } from './best-available'

/** The seats of a section that are not in `free`. */
const allBut = (section: Section, free: number[]) =>
  section.rows.flatMap(row => row.seats.map(seat => seat.slot)).filter(slot => !free.includes(slot))

describe('seating side by side', () => {
  it('does not span an aisle', () => {
    const section = hall(1, [2, 2])
    expect(best(section, [0, 3], 2)).toMatchObject({ pieces: 2, reasons: expect.arrayContaining(['split']) })
    expect(best(section, [2], 2)).toMatchObject({ pieces: 1 })
    expect(slotsOf(best(section, [2], 2))).toEqual([0, 1])
  })

  it('avoids leaving a single seat if another choice is almost as good', () => {
    const row = hall(1, [5])
    expect([
      [0, 1],
      [3, 4],
    ]).not.toContainEqual(slotsOf(best(row, [], 3)))
    expect(slotsOf(best(hall(1, [6]), [0], 2)).sort()).not.toEqual([2, 3])
  })

  it('gives a lone seat to a single customer', () => {
    expect(best(hall(3, [10]), [0, 2], 1)).toMatchObject({
      reasons: expect.arrayContaining(['takes-a-lone-seat']),
    })
  })

  it('prefers the middle of a good row, and scores seats lower with distance from it', () => {
    const section = hall(20, [21])
    const stage = {
      stageId: 's',
      label: 'Stage',
      points: [
        [0, -4],
        [20, -4],
        [20, -9],
      ] as [number, number][],
    }
    const [group] = bestGroups([{ ...part(section, new Set()), stage }], { count: 1, zones: ['A'], most: 1 })
    expect(group).toMatchObject({
      seats: [{ row: '5', seat: { x: 10 } }],
      score: 100,
      reasons: ['good-row', 'central'],
    })
  })

  it('picks the best of several parts, wherever it is listed', () => {
    const front = hall(2, [4])
    const back: Section = {
      ...front,
      rows: front.rows.map(row => ({ ...row, seats: row.seats.map(seat => ({ ...seat, y: seat.y + 40 })) })),
    }
    const stage = {
      stageId: 's',
      label: 'Stage',
      points: [
        [0, -4],
        [3, -4],
        [3, -9],
      ] as [number, number][],
    }
    const parts = (taken: number[]) => [
      { ...part(back, new Set(), 'back'), stage },
      { ...part(front, new Set(taken), 'front'), stage },
    ]
    const areas = (taken: number[]) =>
      bestGroups(parts(taken), { count: 2, zones: ['A'], most: 1 })[0]?.seats.map(each => each.areaId)
    expect(areas([])).toEqual(['front', 'front'])
    expect(areas([0, 2, 4, 6])).toEqual(['back', 'back'])
  })

  it('ranks restricted-view seats last', () => {
    const section = hall(2, [4], (_, row) => (row === 0 ? { kind: 'restricted-view' } : { y: 30 }))
    expect(slotsOf(best(section, [], 2)).every(slot => slot >= 4)).toBe(true)
    expect(best(section, [4, 5, 6, 7], 2)?.reasons).toContain('restricted-view')
  })
})

it('searches no more of the auditorium than necessary', () => {
  const section = hall(250, [50, 50, 50, 50])
  let looks = 0
  const isFree = () => ++looks > 0
  bestGroups([{ areaId: 'arena', section, isFree }], { count: 2, zones: ['A'], most: 8 })
  expect(looks).toBeLessThan(50_000 / 50)
})

describe('a group that cannot sit side by side', () => {
  it('is split into as few pieces as possible, close together', () => {
    const section = hall(20, [10])
    // Three adjacent seats in the first row, and two each in the second and last rows.
    const group = best(section, allBut(section, [0, 1, 2, 11, 12, 191, 192]), 5)
    expect(group?.pieces).toBe(2)
    expect(slotsOf(group).sort((a, b) => a - b)).toEqual([0, 1, 2, 11, 12])
  })

  it('leaves no one sitting alone if that can be avoided', () => {
    const section = hall(2, [10])
    const group = best(section, allBut(section, [0, 1, 2, 3, 11, 12, 13]), 5)
    const perRow = [0, 1].map(row => slotsOf(group).filter(slot => Math.floor(slot / 10) === row).length)
    expect(perRow.sort()).toEqual([2, 3])
  })

  it('ranks after every group that can sit together', () => {
    const section = hall(1, [9])
    const groups = bestGroups([part(section, new Set([4, 6, 8]))], { count: 2, zones: ['A'], most: 9 })
    expect(groups.map(group => group.pieces)).toEqual([1, 1, 2])
  })

  it('is only turned away if there are too few seats', () => {
    const section = hall(2, [3])
    expect(best(section, [1, 3, 5], 3)?.pieces).toBe(3)
    expect(best(section, [1, 3, 5], 4)).toBeUndefined()
  })
})

describe('wheelchair spaces', () => {
  const kinds: Record<number, Partial<Seat>> = {
    0: { kind: 'companion', companionOf: 1 },
    1: { kind: 'wheelchair' },
    8: { kind: 'wheelchair' },
    9: { kind: 'companion', companionOf: 8 },
  }
  const section = hall(3, [10], seat => kinds[seat.slot] ?? {})

  it('and companion seats are only given on request', () => {
    const groups = bestGroups([part(section, new Set())], { count: 1, zones: ['A'], most: 99 })
    expect(groups.flatMap(slotsOf).sort((a, b) => a - b)).toEqual(
      Array.from({ length: 30 }, (_, slot) => slot).filter(slot => !kinds[slot]),
    )
  })

  it('come with an adjacent companion seat', () => {
    const group = best(section, [], 2, 1)
    expect([
      [0, 1],
      [8, 9],
    ]).toContainEqual(slotsOf(group))
    expect(group?.reasons).toContain('companion-beside')
  })

  it('keep as much of the party together as possible', () => {
    expect(slotsOf(best(section, [9], 4, 1)).sort((a, b) => a - b)).toEqual([0, 1, 2, 3])
    const cramped = best(section, [2, 7], 4, 1)
    expect(cramped?.pieces).toBe(2)
    expect(cramped?.reasons).toContain('companion-beside')
  })

  it('are allocated separately if no two are adjacent', () => {
    const group = best(section, [], 4, 2)
    expect(slotsOf(group).sort((a, b) => a - b)).toEqual([0, 1, 8, 9])
  })

  it('are counted separately in the remaining availability', () => {
    expect(leftOf([part(section, new Set([1, 4]))], ['A']).get('hall')).toEqual({ seats: 25, wheelchairs: 1 })
  })
})

describe('for any seating plan', () => {
  const kind = fc.constantFrom<SeatKind>('seat', 'seat', 'seat', 'restricted-view', 'wheelchair', 'companion')
  const venue = fc.record({
    rows: fc.array(
      fc.array(
        fc.record({
          kind,
          zone: fc.constantFrom('A', 'B'),
          gap: fc.integer({ min: 1, max: 2 }),
          taken: fc.boolean(),
        }),
        {
          minLength: 1,
          maxLength: 12,
        },
      ),
      { minLength: 1, maxLength: 5 },
    ),
    count: fc.integer({ min: 1, max: 6 }),
    wheelchairs: fc.integer({ min: 0, max: 2 }),
    most: fc.integer({ min: 1, max: 12 }),
  })

  it('returns only available seats of the right zone and kind, each once, and finds a group if there are enough', () => {
    fc.assert(
      fc.property(venue, ({ rows, count, wheelchairs, most }) => {
        fc.pre(wheelchairs <= count)
        let slot = 0
        const taken = new Set<number>()
        const section: Section = {
          venueId: 'house',
          sectionId: 'hall',
          version: 1,
          name: 'Hall',
          rows: rows.map((plan, y) => {
            let x = 0
            const seats = plan.map((each): Seat => {
              if (each.taken) taken.add(slot)
              x += each.gap
              const { kind, zone } = each
              // A companion seat belongs to the place before it, whether or not that is a wheelchair space.
              return {
                slot: slot++,
                label: 's',
                x,
                y,
                zone,
                kind,
                ...(kind === 'companion' && { companionOf: slot - 2 }),
              }
            })
            return { label: String(y), seats }
          }),
        }
        const groups = bestGroups([part(section, taken)], { count, zones: ['A'], wheelchairs, most })
        const all = groups.flatMap(slotsOf)
        expect(new Set(all).size).toBe(all.length)
        expect(groups.length).toBeLessThanOrEqual(most)
        const usable = section.rows
          .flatMap(row => row.seats)
          .filter(seat => !taken.has(seat.slot) && seat.zone === 'A')
        for (const { seats } of groups) {
          expect(seats).toHaveLength(count)
          expect(seats.filter(({ seat }) => seat.kind === 'wheelchair')).toHaveLength(wheelchairs)
          for (const { seat } of seats) {
            expect(usable).toContain(seat)
            if (seat.kind === 'companion')
              expect(
                seats.some(other => other.seat.slot === seat.companionOf && other.seat.kind === 'wheelchair'),
              ).toBe(true)
          }
        }
        const ordinary = usable.filter(isOrdinary).length
        const places = usable.filter(seat => seat.kind === 'wheelchair').length
        if (places >= wheelchairs && ordinary >= count - wheelchairs) expect(groups.length).toBeGreaterThan(0)
      }),
      { numRuns: 500 },
    )
  })
})
