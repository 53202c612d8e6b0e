import { folded } from '../../base/folded'
import { rounded } from '../coordinate'
import { newIdFor, newSeatIds } from '../ids'
import { type PlanSeat, type PlanSection, seatsAtMost, zonesAtMost } from '../plan'
import type { Zone } from '../venue'
import type { Line } from './lines'
import { labelsFrom, seatsFrom, type TypedRow } from './rows'

/** Why a line, or a part of it, was left out. `line` counts from 1; `what` is the words or the row concerned. */
export interface LineProblem {
  line: number
  kind: 'unknown' | 'row-order' | 'no-seats' | 'row-twice' | 'no-such-seat' | 'no-rows' | 'too-many'
  what: string
}

export interface TypedSection extends Pick<PlanSection, 'areaId' | 'name' | 'level' | 'door'> {
  rows: TypedRow[]
  zoneName?: string | undefined
}

/** What all lines say together, before anything has a position on the plan. */
export interface TypedHall {
  sections: TypedSection[]
  standing: { name: string; capacity: number; door?: string | undefined; level?: string | undefined }[]
  zones: Zone[]
  hasStage: boolean
  problems: LineProblem[]
}

/** The names of a section and a standing area that were typed without one. */
export type UsualNames = Record<'section' | 'standing', string>

type Problem = Omit<LineProblem, 'line'>

/** A line draws its rows if they are new to the section, and marks their seats if they are there already. */
export function readHall(lines: readonly Line[], usual: UsualNames): TypedHall {
  const hall: TypedHall = { sections: [], standing: [], zones: [], hasStage: true, problems: [] }
  const newSeatId = newSeatIds()
  let section: TypedSection | undefined
  let isAfterGap = false
  let seatCount = 0

  function read(line: Line): Problem | undefined {
    const { heading, standing, level, marks } = line
    if (line.isStageless) hall.hasStage = false
    if (standing !== undefined) {
      if (standing < 1 || standing > 1_000_000) return { kind: 'too-many', what: '' }
      hall.standing.push({
        name: heading?.slice(0, 80) || usual.standing,
        capacity: standing,
        door: marks.door,
        level,
      })
      return undefined
    }
    if (heading) section = sectionNamed(hall, heading)
    if (!line.rows) {
      isAfterGap ||= line.isGap === true
      if (!heading || !section) return changesSeats(line) ? { kind: 'no-rows', what: '' } : undefined
      Object.assign(section, level && { level }, marks.door && { door: marks.door })
      section.zoneName = line.zoneName ?? section.zoneName
      return line.seats.length > 0 ? { kind: 'no-rows', what: '' } : undefined
    }
    section ??= sectionNamed(hall, usual.section)
    if (level) section.level = level
    const labels = labelsFrom(line.rows, line.without)
    if (!labels) return { kind: 'row-order', what: line.rows.join('–') }
    const known = section.rows.filter(row => labels.includes(row.label))
    if (known.length === 0)
      return draw(section, labels, line.isGap ? { ...line, aisles: line.aisles ?? 'middle' } : line)
    return changesSeats(line) && !drawsSeats(line)
      ? markRows(hall, known, line)
      : { kind: 'row-twice', what: known[0]?.label ?? '' }
  }

  function draw(into: TypedSection, labels: string[], line: Line): Problem | undefined {
    const row = seatsFrom(line)
    if (line.seats.length !== 1 || line.seats[0]?.first === 0)
      return { kind: 'no-seats', what: labels[0] ?? '' }
    if (row.length === 0 || seatCount + row.length * labels.length > seatsAtMost)
      return { kind: 'too-many', what: '' }
    seatCount += row.length * labels.length
    const zone = zoneNamed(hall, line.zoneName ?? into.zoneName ?? into.name)
    for (const label of labels) {
      const seats = row.map(
        (at): PlanSeat => ({ seatId: newSeatId(), label: at.label, x: at.x, y: 0, zone, kind: 'seat' }),
      )
      into.rows.push({ label, seats, isCurved: line.isCurved === true, isAfterGap })
      isAfterGap = false
      mark(seats, seats, line, zone)
    }
    return undefined
  }

  for (const [n, line] of lines.entries()) {
    const problem = read(line)
    if (line.unknown.length > 0)
      hall.problems.push({ line: n + 1, kind: 'unknown', what: line.unknown.join(' ') })
    else if (problem) hall.problems.push({ line: n + 1, ...problem })
  }
  return hall
}

const changesSeats = ({ marks, zoneName }: Line) => zoneName !== undefined || Object.keys(marks).length > 0
const drawsSeats = ({ aisles, isCurved }: Line) => aisles !== undefined || isCurved === true

function sectionNamed({ sections }: TypedHall, name: string): TypedSection {
  const known = sections.find(section => folded(section.name) === folded(name))
  const section = known ?? { areaId: newIdFor(name), name: name.slice(0, 80), rows: [] }
  if (!known) sections.push(section)
  return section
}

function zoneNamed({ zones }: TypedHall, name: string): string | undefined {
  const known = zones.find(zone => folded(zone.name) === folded(name.slice(0, 60)))
  if (!known && zones.length < zonesAtMost) zones.push({ zoneId: newIdFor(name), name: name.slice(0, 60) })
  return (known ?? zones.at(-1))?.zoneId
}

function markRows(hall: TypedHall, rows: readonly TypedRow[], line: Line): Problem | undefined {
  const { scheme } = line.numbering
  const isNamed = ({ label }: PlanSeat, number = Number(label)) =>
    (scheme === 'odd' ? number % 2 === 1 : scheme !== 'even' || number % 2 === 0) &&
    (line.seats.length === 0 ||
      line.seats.some(
        ({ first, last = first }) => Math.min(first, last) <= number && number <= Math.max(first, last),
      ))
  const named = rows.map(row => row.seats.filter(seat => isNamed(seat)))
  if (named.every(seats => seats.length === 0)) return { kind: 'no-such-seat', what: rows[0]?.label ?? '' }
  const zone = line.zoneName && zoneNamed(hall, line.zoneName)
  for (const [n, row] of rows.entries()) mark(row.seats, named[n] ?? [], line, zone)
  return undefined
}

/** A wheelchair place gets the nearer neighbour as its companion, and of two equally near ones a seat that is named. */
function mark(
  row: readonly PlanSeat[],
  named: readonly PlanSeat[],
  line: Line,
  zone: string | undefined,
): void {
  const { kind, ...marks } = line.marks
  for (const seat of named) Object.assign(seat, marks, zone && { zone })
  for (const seat of named) {
    if (!kind || seat.kind === 'companion') continue
    seat.kind = kind
    if (kind !== 'wheelchair' || !line.hasCompanions) continue
    const at = row.indexOf(seat)
    const cost = (other: PlanSeat) => rounded(Math.abs(other.x - seat.x)) - Number(named.includes(other)) / 10
    const [companion] = [row[at + 1], row[at - 1]]
      .filter((other): other is PlanSeat => other?.kind === 'seat')
      .sort((a, b) => cost(a) - cost(b))
    if (companion) Object.assign(companion, { kind: 'companion', companionOf: seat.seatId })
  }
}
