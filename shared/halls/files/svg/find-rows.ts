import { distance, type Point } from '../../seating-blocks'
import { boxOf, medianOf, Nearby } from '../geometry'

/* All distances here are in pitches, where one pitch is the distance between two neighbouring seats. */
const neighbourReach = 1.5
const aisleReach = 14
/** How far a seat across an aisle may deviate from the line of the row. */
const sidewaysAtMost = 0.55
/** The cosine of the sharpest bend in a row. */
const straightEnough = Math.cos(Math.PI / 5)

/** The typical distance from a seat to its nearest neighbour. @param size the width of a seat */
export function pitchOf(seats: readonly Point[], size: number): number {
  const nearby = new Nearby(4 * size, seats)
  const sample = seats.filter((_, n) => n % Math.ceil(seats.length / 500) === 0)
  const nearest = sample.map(seat =>
    nearby.around(seat).reduce((least, other) => {
      const apart = distance(seat, other)
      return apart > size / 2 ? Math.min(least, apart) : least
    }, 4 * size),
  )
  return medianOf(nearest) ?? size
}

/**
 * Finds the straight or curved rows of one section, including across aisles. The front row comes first, and each row runs
 * from left to right.
 * @param back the unit vector pointing away from the stage
 */
export function findRows<T extends Point>(seats: readonly T[], pitch: number, back: Point): T[][] {
  const along = (point: Point) => point.x * back.x + point.y * back.y
  // Try both a strong and a weak preference for sideways links. A strong one suits rows that are closer together than
  // their seats. A weak one suits a semicircle, whose ends point at the stage.
  const [rows = []] = [1, 0.1]
    .map(preference => {
      const chains = new Chains(seats)
      linkCheapest(
        chains,
        seats,
        neighbourReach * pitch,
        (a, b) => distance(a, b) + preference * Math.abs(along(a) - along(b)),
      )
      linkAcrossAisles(chains, pitch, back)
      return chains.all()
    })
    .sort((a, b) => a.length - b.length)
  return rows
    .map(row => ({
      row: fromLeft(row),
      depth: row.reduce((most, seat) => Math.max(most, along(seat)), -Infinity),
    }))
    .sort((a, b) => a.depth - b.depth)
    .map(({ row }) => row)
}

/** Chains of seats, each linked to at most two others. `otherEnd` maps each end of a chain to the opposite end. */
class Chains<T extends Point> {
  private readonly links: Map<T, T[]>
  private readonly otherEnd: Map<T, T>

  constructor(seats: readonly T[]) {
    this.links = new Map(seats.map(seat => [seat, []]))
    this.otherEnd = new Map(seats.map(seat => [seat, seat]))
  }

  ends = () => [...this.otherEnd.keys()]

  /** The direction of a chain at its end; undefined for a single seat. */
  headingOf(end: T): Point | undefined {
    const inner = this.links.get(end)?.[0]
    return inner && directionOf(inner, end)
  }

  /** Links two ends, unless that would form a loop or a sharp bend. */
  link(a: T, b: T): void {
    const [farA, farB] = [this.otherEnd.get(a), this.otherEnd.get(b)]
    if (!farA || !farB || farA === b || !this.leadsTo(a, b) || !this.leadsTo(b, a)) return
    this.links.get(a)?.push(b)
    this.links.get(b)?.push(a)
    this.otherEnd.delete(a)
    this.otherEnd.delete(b)
    this.otherEnd.set(farA, farB).set(farB, farA)
  }

  all(): T[][] {
    const done = new Set<T | undefined>()
    return this.ends().flatMap(end => {
      if (done.has(end)) return []
      done.add(this.otherEnd.get(end))
      const chain: T[] = []
      for (
        let seat: T | undefined = end;
        seat;
        seat = this.links.get(seat)?.find(next => next !== chain.at(-2))
      )
        chain.push(seat)
      return [chain]
    })
  }

  private leadsTo(end: T, next: T): boolean {
    const [heading, step] = [this.headingOf(end), directionOf(end, next)]
    return !heading || heading.x * step.x + heading.y * step.y >= straightEnough
  }
}

const directionOf = (from: Point, to: Point): Point => {
  const length = distance(from, to) || 1
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
}

/** Links the pairs within `reach`, the cheapest first. A pair without a cost is not linked. */
function linkCheapest<T extends Point>(
  chains: Chains<T>,
  seats: readonly T[],
  reach: number,
  costOf: (a: T, b: T) => number | undefined,
): void {
  const nearby = new Nearby<T>(reach)
  const pairs: { a: T; b: T; cost: number }[] = []
  for (const a of seats) {
    for (const b of nearby.around(a)) {
      const cost = costOf(a, b)
      if (cost !== undefined) pairs.push({ a, b, cost })
    }
    nearby.add(a)
  }
  for (const { a, b } of pairs.sort((one, other) => one.cost - other.cost)) chains.link(a, b)
}

/** On a straight line and on a circle, the link across an aisle makes the same angle with both parts of the row. */
function linkAcrossAisles<T extends Point>(chains: Chains<T>, pitch: number, back: Point): void {
  linkCheapest(chains, chains.ends(), aisleReach * pitch, (a, b) => {
    const step = directionOf(a, b)
    const offOf = ({ x, y }: Point) => step.x * y - step.y * x
    const [fromA, fromB] = [chains.headingOf(a), chains.headingOf(b)]
    const off =
      fromA && fromB ? (offOf(fromA) - offOf(fromB)) / 2 : offOf(fromA ?? fromB ?? { x: back.y, y: -back.x })
    const sideways = Math.abs(off) * distance(a, b)
    return sideways < sidewaysAtMost * pitch ? distance(a, b) + 4 * sideways : undefined
  })
}

/** A row that runs down the page begins at its top. */
function fromLeft<T extends Point>(row: T[]): T[] {
  const [first, last] = [row[0], row.at(-1)]
  if (!first || !last) return row
  const { left, top, right, bottom } = boxOf([first, last])
  return (right - left >= bottom - top ? first.x > last.x : first.y > last.y) ? row.reverse() : row
}
