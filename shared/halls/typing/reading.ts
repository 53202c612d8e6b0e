import { folded } from '../../base/folded'
import { newIdFor, newSeatIds } from '../ids'
import type { HallObstacle } from '../obstacles'
import { boxSeatsAtMost, noRow } from '../place-label'
import { type PlanSeat, type PlanSection, seatsAtMost, zonesAtMost } from '../plan'
import type { Zone } from '../venue'
import { changesSeats, idleIn, marksSeats } from './effects'
import type { Readings, TypedPlanLine } from './lines'
import { isPaired, mark } from './marking'
import { labelsFrom, seatsFrom, type TypedRow, wholeOf } from './rows'
import { isAmong, type NumberSpan, type ParsedRowDetails } from './rules'

/** Why all or part of a line was skipped. `line` starts at 1, and `what` holds the affected words or row. */
export interface LineProblem {
  line: number
  kind:
    | 'unknown'
    | 'row-order'
    | 'no-seats'
    | 'row-twice'
    | 'no-such-seat'
    | 'no-rows'
    | 'too-many'
    | 'no-effect'
    | 'no-such-row'
    | 'row-or-seat'
    | 'empty-section'
    | 'several-boxes'
    | 'name-or-count'
    | 'seat-or-count'
    | 'one-door'
    | 'lone-companion'
    | 'mark-in-name'
    | 'which-seats'
    | 'area-twice'
    | 'rows-in-box'
  what: string
}

export interface TypedSection extends Pick<PlanSection, 'areaId' | 'name' | 'level' | 'door'> {
  /** The line on which the section starts. */
  line: number
  side?: ParsedRowDetails['side']
  /** The rows still include their missing seats, to preserve the gaps. */
  rows: TypedRow[]
  /** The ids of the missing seats, each with the obstacle that replaces it. */
  missing: Map<string, HallObstacle | undefined>
  zoneName?: string | undefined
}

/** The combined result of all lines, before anything is positioned on the plan. */
export interface TypedHall {
  sections: TypedSection[]
  standing: { name: string; capacity: number; door?: string | undefined; level?: string | undefined }[]
  zones: Zone[]
  hasStage: boolean
  /** For each line, the name of the area that it belongs to. Empty before the first area. */
  areaNames: string[]
  problems: LineProblem[]
}

/** The default names for an unnamed section and standing area. */
export type UsualNames = Record<'section' | 'standing', string>

type TypingProblem = Omit<LineProblem, 'line'>

/** A line creates its rows if they are new to the section, and marks their seats if they already exist. */
export function readHall(lines: readonly Readings[], usual: UsualNames): TypedHall {
  const hall: TypedHall = {
    sections: [],
    standing: [],
    zones: [],
    hasStage: true,
    areaNames: [],
    problems: [],
  }
  const newSeatId = newSeatIds()
  let section: TypedSection | undefined
  let isAfterGap = false
  let seatCount = 0

  function read(line: TypedPlanLine, number: number): TypingProblem | undefined {
    const { heading, standing, level, door, side } = line
    if (line.isStageless) hall.hasStage = false
    if (heading && heading.length > 80) return { kind: 'unknown', what: heading }
    if (line.hasSeveralDoors) return { kind: 'one-door', what: line.phrases.get('hasSeveralDoors') ?? '' }
    if (line.markInName) return { kind: 'mark-in-name', what: line.markInName }
    if (standing !== undefined) {
      if (line.mayBeCount) return { kind: 'name-or-count', what: line.mayBeCount }
      if (standing < 1 || standing > 1_000_000) return { kind: 'too-many', what: '' }
      const name = heading || usual.standing
      if (hall.standing.some(area => folded(area.name) === folded(name)))
        return { kind: 'area-twice', what: name }
      hall.standing.push({ name, capacity: standing, door, level })
      return noEffect(idleIn(line, 'standing'))
    }
    if (heading) section = sectionNamed(hall, heading, number)
    const isBox =
      line.seats?.every(({ first }) => first <= boxSeatsAtMost) &&
      section?.rows.every(({ label }) => label === noRow)
    if (isBox && !line.rows && line.isSeveral) return { kind: 'several-boxes', what: '' }
    const rows = line.rows ?? (isBox ? boxRows : undefined)
    if (!rows) isAfterGap ||= line.isGap === true
    if (!rows && (line.seats || (!heading && changesSeats(line)))) return { kind: 'no-rows', what: '' }
    if (!rows && !heading) return noEffect(idleIn(line, 'alone'))
    section ??= sectionNamed(hall, usual.section, number)
    if (line.rows && hasRow(section, noRow)) return { kind: 'rows-in-box', what: section.name }
    Object.assign(section, level && { level }, side && { side })
    if (rows) return readRows(section, rows, hasRow(section, rows[0]) ? withObstacleForSeats(line) : line)
    Object.assign(section, door && { door }, line.zoneName && { zoneName: line.zoneName })
    return noEffect(idleIn(line, 'heading'))
  }

  function readRows(
    into: TypedSection,
    ends: [string, string],
    line: TypedPlanLine,
  ): TypingProblem | undefined {
    const { seats = [], without = [], withoutRows = [], withoutSeats = [], withoutNamed = [], aisles } = line
    const [all, kept] = [labelsFrom(ends, []), labelsFrom(ends, withoutRows)]
    if (!all || !kept) return { kind: 'row-order', what: ends.join('–') }
    const meansRows = all.length > 1 && all.some(label => isAmong(without, label))
    const labels = kept.filter(label => !meansRows || !isAmong(without, label))
    const rowsNow = () => into.rows.filter(row => labels.includes(row.label))
    const [known] = rowsNow()
    if (known && (!changesSeats(line) || aisles || line.isCurved || line.isCount))
      return { kind: 'row-twice', what: known.label }
    if (known && line.mayBeCount) return { kind: 'seat-or-count', what: line.mayBeCount }
    // In a line such as `A 1-10, 11-12 wheelchair`, it is unclear which seats to mark.
    if (!known && seats.length > 1 && (line.special || line.heldFor))
      return { kind: 'which-seats', what: ends[0] }
    const undrawn = known ? undefined : draw(into, labels, line)
    if (undrawn) return undrawn

    const rows = rowsNow()
    const absent = meansRows ? withoutSeats : [...withoutSeats, ...without]
    const marksSome = known && marksSeats(line)
    const absentFrom = ({ label }: TypedRow) => [
      ...absent,
      ...withoutNamed.filter(({ row }) => row === label),
    ]
    const isLeftOut = (row: TypedRow, { label }: PlanSeat) =>
      isAmong(absentFrom(row), label) || (!known && seats.length > 1 && !isAmong(seats, label))
    // "F press, except 5" leaves a seat unmarked; "F without 5" removes it.
    const missing = marksSome ? [] : rows.flatMap(row => row.seats.filter(seat => isLeftOut(row, seat)))
    for (const { seatId } of missing) into.missing.set(seatId, line.obstacle)
    const zoneName = line.zoneName ?? (known ? undefined : (into.zoneName ?? into.name))
    const zone = zoneName && zoneNamed(hall, zoneName)
    let marked = 0
    let lone: string | undefined
    for (const row of rows) {
      const there = row.seats.filter(({ seatId }) => !into.missing.has(seatId))
      const named = known ? there.filter(seat => isNamed(line, seat) && !isLeftOut(row, seat)) : there
      mark(there, named, line, zone)
      marked += named.length
      const unpaired =
        known && line.hasCompanions && !line.special && named.find(seat => !isPaired(seat, there))
      if (unpaired) lone ??= `${row.label} ${unpaired.label}`
    }

    const lacking = ends.find(end => labels.includes(end) && !rows.some(({ label }) => label === end))
    if (lacking) return { kind: 'no-such-row', what: lacking }
    if (meansRows && without.some(span => haveSeats(rows, span)))
      return { kind: 'row-or-seat', what: String(without[0]?.first) }
    if (lone) return { kind: 'lone-companion', what: lone }
    const stray = withoutNamed.find(
      span =>
        !haveSeats(
          rows.filter(({ label }) => label === span.row),
          span,
        ),
    )
    if (stray) return { kind: 'no-effect', what: stray.row + stray.first }
    if (marked === 0 || ![...absent, ...(known ? seats : [])].every(span => haveSeats(rows, span)))
      return { kind: 'no-such-seat', what: ends[0] }
    return noEffect(
      idleIn(line, known ? 'marking' : 'drawing', {
        without: meansRows && known !== undefined && !marksSome,
        withoutRows: kept.length === all.length,
        withoutSeats: marksSome === true,
        seats: known !== undefined && !marksSome,
        obstacle: missing.length === 0,
        aisles: Array.isArray(aisles) && aisles.some(n => n < 1 || n >= (rows[0]?.seats.length ?? 0)),
      }),
    )
  }

  function draw(into: TypedSection, labels: string[], line: TypedPlanLine): TypingProblem | undefined {
    const whole = wholeOf(line.seats ?? [])
    if (!whole || whole.first === 0) return { kind: 'no-seats', what: labels[0] ?? '' }
    const row = seatsFrom(whole, line.isGap ? { aisles: 'middle', ...line } : line)
    if (row.length === 0 || seatCount + row.length * labels.length > seatsAtMost)
      return { kind: 'too-many', what: '' }
    seatCount += row.length * labels.length
    for (const label of labels) {
      const seats = row.map((at): PlanSeat => ({ seatId: newSeatId(), ...at, y: 0, kind: 'seat' }))
      into.rows.push({ label, seats, isCurved: line.isCurved === true, isAfterGap })
      isAfterGap = false
    }
    return undefined
  }

  const troubled = new Set<TypedSection | undefined>()
  const isDrawn = ({ rows }: TypedPlanLine) => section?.rows.some(({ label }) => label === rows?.[0])
  for (const [n, { usual: plain, ofSeats }] of lines.entries()) {
    const parts = ofSeats?.every(isDrawn) && !plain.some(isDrawn) ? ofSeats : plain
    const standingBefore = hall.standing.length
    const found = parts.map(part => read(part, n + 1)).find(Boolean)
    hall.areaNames.push((hall.standing[standingBefore] ?? section)?.name ?? '')
    const unknown = parts.find(part => part.unknown.length > 0)?.unknown
    const problem: TypingProblem | undefined = unknown ? { kind: 'unknown', what: unknown.join(' ') } : found
    if (!problem) continue
    hall.problems.push({ line: n + 1, ...problem })
    troubled.add(section)
  }
  for (const { line, name } of hall.sections.filter(one => one.rows.length === 0 && !troubled.has(one)))
    hall.problems.push({ line, kind: 'empty-section', what: name })
  hall.problems.sort((a, b) => a.line - b.line)
  return hall
}

const boxRows: [string, string] = [noRow, noRow]

const hasRow = ({ rows }: TypedSection, label: string) => rows.some(row => row.label === label)

/** For an existing row, `C 5 pillar` means the same as `C no seat 5 (pillar)`. */
function withObstacleForSeats(line: TypedPlanLine): TypedPlanLine {
  const { seats, ...rest } = line
  if (!seats || !line.obstacle || changesSeats(line)) return line
  // `C 1-4, 6-10 (pillar)` lists the seats that remain.
  if (seats.length > 1 && seats.some(({ last }) => last)) return line
  const phrases = [...line.phrases].map(
    ([topic, words]) => [topic === 'seats' ? 'withoutSeats' : topic, words] as const,
  )
  return { ...rest, withoutSeats: seats, phrases: new Map(phrases) }
}

const noEffect = (phrases: readonly string[]): TypingProblem | undefined =>
  phrases.length > 0 ? { kind: 'no-effect', what: phrases.join(', ') } : undefined

const isNamed = ({ scheme, seats }: TypedPlanLine, { label }: PlanSeat) =>
  scheme !== (Number(label) % 2 === 1 ? 'even' : 'odd') && (!seats || isAmong(seats, label))

/** Whether the rows have seats in this span and extend to its end. */
function haveSeats(rows: readonly TypedRow[], span: NumberSpan): boolean {
  const some = (has: (label: string) => boolean) => rows.some(row => row.seats.some(seat => has(seat.label)))
  return (
    some(label => isAmong([span], label)) &&
    some(label => Number(label) >= Math.max(span.first, span.last ?? 0))
  )
}

function sectionNamed({ sections }: TypedHall, name: string, line: number): TypedSection {
  const known = sections.find(section => folded(section.name) === folded(name))
  const section = known ?? { areaId: newIdFor(name), name, line, rows: [], missing: new Map() }
  if (!known) sections.push(section)
  return section
}

function zoneNamed({ zones }: TypedHall, name: string): string | undefined {
  const known = zones.find(zone => folded(zone.name) === folded(name.slice(0, 60)))
  if (!known && zones.length < zonesAtMost) zones.push({ zoneId: newIdFor(name), name: name.slice(0, 60) })
  return (known ?? zones.at(-1))?.zoneId
}
