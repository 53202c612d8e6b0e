import { describe, expect, it } from 'vitest'
import type { Seat, Section } from '../halls/venue'
import { best, hall, isOrdinary, part, slotsOf } from '../testing/seated-hall'
import { aboutAsGood, bestGroups } from './best-available'

/** A seeded random number generator (mulberry32). */
function chance(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}

// A brute-force version of the rule, written from the rule's description. It scores every choice of seats separately.

const touching = (a: Seat, b: Seat) => a.y === b.y && Math.abs(a.x - b.x) < 1.5

function middleOf(section: Section): number {
  const xs = section.rows.flatMap(row => [row.seats[0]?.x ?? 0, row.seats.at(-1)?.x ?? 0])
  return (Math.min(...xs) + Math.max(...xs)) / 2
}

function exhaustiveCost(section: Section, taken: ReadonlySet<number>, group: readonly Seat[]): number {
  const middle = middleOf(section)
  const away = group.map(
    seat =>
      Math.abs(seat.y + 3 - 8) +
      Math.abs(seat.x - middle) / 2 +
      (seat.kind === 'restricted-view' ? 10_000 : 0),
  )
  const row = section.rows.find(each => each.seats.includes(group[0] as Seat))?.seats ?? []
  const lone = (without: readonly Seat[]) => {
    const free = row.filter(seat => !taken.has(seat.slot) && isOrdinary(seat) && !without.includes(seat))
    return free.filter(seat => !free.some(other => other !== seat && touching(other, seat))).length
  }
  return away.reduce((a, b) => a + b) / group.length + 8 * (lone(group) - lone([]))
}

const scoreOf = (cost: number) => 100 / (1 + Math.max(0, cost) / 20)

function* sideBySide(section: Section, taken: ReadonlySet<number>, count: number): Generator<Seat[]> {
  for (const { seats } of section.rows)
    for (const [start] of seats.entries()) {
      const group = seats.slice(start, start + count)
      const fits = group.every((seat, n) => {
        const before = group[n - 1]
        return !taken.has(seat.slot) && isOrdinary(seat) && (!before || touching(before, seat))
      })
      if (fits && group.length === count) yield group
    }
}

function optimum(section: Section, taken: ReadonlySet<number>, count: number): number | undefined {
  let least: number | undefined
  for (const group of sideBySide(section, taken, count)) {
    const cost = exhaustiveCost(section, taken, group)
    if (least === undefined || cost < least) least = cost
  }
  return least === undefined ? undefined : scoreOf(least)
}

/** The first run of adjacent seats, searching from the left end of the first row. */
const firstFit = (section: Section, taken: ReadonlySet<number>, count: number) => {
  for (const group of sideBySide(section, taken, count)) return group
  return undefined
}

function loneSeats(section: Section, taken: ReadonlySet<number>): number {
  return section.rows.reduce((sum, { seats }) => {
    const free = seats.filter(seat => !taken.has(seat.slot) && isOrdinary(seat))
    return sum + free.filter(seat => !free.some(other => other !== seat && touching(other, seat))).length
  }, 0)
}

const bigHall = () => hall(40, [15, 20, 15])

/** Seats groups of one to eight people until 70 % of the seats are taken. */
function filled(section: Section, seed: number, place: (taken: Set<number>, count: number) => number[]) {
  const random = chance(seed)
  const taken = new Set<number>()
  const seats = section.rows.reduce((sum, row) => sum + row.seats.length, 0)
  while (taken.size < seats * 0.7)
    for (const slot of place(taken, 1 + Math.floor(random() * 8))) taken.add(slot)
  return taken
}

describe('in a 2,000-seat hall filled to 70 % by groups of one to eight', () => {
  const seeds = [1, 2, 3, 4, 5]

  it('chooses as well as an exhaustive search', () => {
    const section = bigHall()
    for (const seed of seeds.slice(0, 2)) {
      const random = chance(seed)
      // Groups are seated at random, which is the worst case for the rule.
      const taken = filled(section, seed, (so, count) => {
        const all = [...sideBySide(section, so, count)]
        return (all[Math.floor(random() * all.length)] ?? []).map(seat => seat.slot)
      })
      for (let count = 1; count <= 8; count++) {
        const most = optimum(section, taken, count)
        const found = best(section, taken, count)
        if (most === undefined) expect(found?.pieces ?? 2).toBeGreaterThan(1)
        else expect(found?.score).toBeCloseTo(most, 6)
      }
    }
  })

  it('always scores at least 95 % of the optimum when tills pick among the best few', () => {
    const section = bigHall()
    for (const seed of seeds.slice(0, 1)) {
      const random = chance(seed)
      let groupsSeated = 0
      filled(section, seed, (taken, count) => {
        const request = { count, zones: ['A'], most: 32 }
        const few = aboutAsGood(bestGroups([part(section, taken)], request))
        const slots = slotsOf(few[Math.floor(random() * few.length)])
        const most = ++groupsSeated % 10 === 0 ? optimum(section, taken, count) : undefined
        if (most !== undefined) {
          const seats = section.rows.flatMap(row => row.seats).filter(seat => slots.includes(seat.slot))
          expect(scoreOf(exhaustiveCost(section, taken, seats)) / most).toBeGreaterThanOrEqual(0.95)
        }
        return slots
      })
    }
  })

  it('leaves fewer lone seats than first fit', () => {
    const section = bigHall()
    const count = (place: (taken: Set<number>, count: number) => number[]) =>
      seeds.reduce((sum, seed) => sum + loneSeats(section, filled(section, seed, place)), 0)
    const ours = count((taken, size) => slotsOf(best(section, taken, size)))
    const first = count((taken, size) => (firstFit(section, taken, size) ?? []).map(seat => seat.slot))
    expect(ours).toBeLessThan(first)
  })
})
