import { joined } from '../../../base/folded'
import { UnreadableFile } from '../../../files/unreadable'
import type { Point } from '../../seating-blocks'
import {
  checkSeatCount,
  type DraftSeat,
  emptyDraft,
  groupsOf,
  type PlanDraft,
  rowsOf,
  sectionsOf,
} from '../draft'
import { boxOf, isInside, middleOf, Nearby } from '../geometry'
import { letterRows, numberSeats, zonesByColour } from '../labelling'
import type { Reading } from '../reading'
import { isStageWord, rowNamedBy } from '../words'
import { findRows, pitchOf } from './find-rows'
import { addressOf, rowOfGroup, sectionNamer, withRowGroups } from './names'
import { type SvgShape, sizeOf } from './shapes'
import { numberTables, type TableWithSeats, tablesOf } from './tables'

/** Reads a drawing with one circle for each seat. Much larger circles with seats around them are tables. */
export function readSvg(shapes: readonly SvgShape[], reading: Reading): PlanDraft {
  const { circles, size, larger } = seatShapes(shapes)
  checkSeatCount(circles.length)
  const drawn = withRowGroups(circles, group => findRows(group, pitchOf(group, size), down).length === 1)
  const sectionOf = sectionNamer(drawn)
  const seats = new Map<DraftSeat, SvgShape>(
    withoutCopies(drawn, size, reading).map(shape => {
      const { x, y, data } = shape
      const section = sectionOf(shape) ?? reading.names.section
      return [
        { section, row: rowOfGroup(shape) ?? '', label: '', x, y, zone: data.category ?? data.zone },
        shape,
      ]
    }),
  )
  const draft = { ...emptyDraft('own'), seats: [...seats.keys()] }
  const stage = stageOf(shapes, circles)
  if (stage) draft.fixtures.push({ kind: 'stage', label: reading.names.stage, points: stage.map(copied) })
  const tables = tablesOf(larger, draft.seats, size)
  if (takeAddresses(seats, reading)) draft.seats = draft.seats.filter(seat => seat.label)
  else draft.seats = byPosition(draft.seats, tables, size, stage && middleOf(stage), reading)
  for (const { table, around } of tables)
    draft.fixtures.push({ kind: 'table', label: around[0]?.row ?? '', points: table.points.map(copied) })
  reading.ask('unread-text', unusedTexts(shapes, draft.seats))
  if (draft.seats.some(seat => seat.zone)) return draft
  const zones = zonesByColour(new Map(draft.seats.map(seat => [seat, seats.get(seat)?.fill])), reading)
  return zones ? { ...draft, zones } : draft
}

/** The drawing's text, such as a legend, that matches nothing in the plan. */
function unusedTexts(shapes: readonly SvgShape[], seats: readonly DraftSeat[]): string[] {
  const names = seats.flatMap(({ section, row, label, zone = '' }) => [
    section,
    row,
    label,
    row + label,
    zone,
  ])
  const used = new Set([...new Set(names)].map(joined))
  const texts = new Set(shapes.flatMap(({ tag, name }) => (tag === 'text' ? name : [])))
  return [...texts].filter(text => !isStageWord(text) && !used.has(joined(rowNamedBy(text) ?? text)))
}

const down = { x: 0, y: 1 }
const copied = ({ x, y }: Point) => ({ x, y })

/** The seats are the circles of the commonest size. A drawing without circles may use squares or paths. */
function seatShapes(shapes: readonly SvgShape[]) {
  const compact = shapes.filter(one => one.width > 0 && sizeOf(one) < 1.6 * Math.min(one.width, one.height))
  const circles = compact.filter(({ tag }) => tag === 'circle' || tag === 'ellipse')
  const commonest = (some: readonly SvgShape[]) =>
    groupsOf(some, one => Math.round(8 * Math.log(sizeOf(one)))).sort((a, b) => b.length - a.length)[0] ?? []
  const others = commonest(compact)
  const candidates = others.length >= 8 && others.length > 4 * circles.length ? compact : circles
  const [usual] = commonest(candidates)
  if (!usual) throw new UnreadableFile('no-circles')
  const size = sizeOf(usual)
  const drawn = candidates.filter(one => sizeOf(one) > 0.6 * size && sizeOf(one) < 1.6 * size)
  return {
    circles: drawn,
    size,
    larger: circles.filter(one => sizeOf(one) >= 1.6 * size && sizeOf(one) < 8 * size),
  }
}

/** Removes duplicate circles. They are easy to paste by accident, and some programs export fill and stroke separately. */
function withoutCopies(drawn: readonly SvgShape[], size: number, reading: Reading): SvgShape[] {
  const nearby = new Nearby<SvgShape>(size / 4)
  const copies = new Set<SvgShape>()
  for (const shape of drawn) {
    const under = nearby.around(shape)[0]
    if (under && (!addressOf(shape) || under.name === shape.name)) copies.add(shape)
    else nearby.add(shape)
  }
  const names = [...copies].map(({ x, y }) => `${Math.round(x)}, ${Math.round(y)}`)
  if (reading.ask('twice', names) === 'keep') return [...drawn]
  for (const name of names) reading.reject('left-out', name)
  return drawn.filter(shape => !copies.has(shape))
}

/** The largest shape that is named or labelled as the stage and contains no seats. */
function stageOf(shapes: readonly SvgShape[], seats: readonly SvgShape[]): Point[] | undefined {
  const captions = shapes.filter(({ tag, name }) => tag === 'text' && isStageWord(name))
  const isStage = ({ tag, name, groups, points }: SvgShape) =>
    tag !== 'text' &&
    ([name, ...groups].some(isStageWord) || captions.some(caption => isInside(caption, boxOf(points))))
  const hasSeats = ({ points }: SvgShape) => {
    const box = boxOf(points)
    return seats.filter(seat => isInside(seat, box)).length > seats.length / 10
  }
  const seatSet = new Set(seats)
  const stages = shapes.filter(shape => !seatSet.has(shape) && isStage(shape) && !hasSeats(shape))
  return (stages.sort((a, b) => b.width * b.height - a.width * a.height)[0] ?? captions[0])?.points
}

/** Labels the seats from their ids. @returns false if the drawing has no such ids, or the user declines them */
function takeAddresses(seats: ReadonlyMap<DraftSeat, SvgShape>, reading: Reading): boolean {
  const named = [...seats].flatMap(([seat, shape]) => {
    const address = addressOf(shape)
    return address ? { seat, ...address, section: address.section ?? seat.section } : []
  })
  if (named.length <= seats.size / 2) return false
  // `c1` to `c300` is a running count, not a row.
  const isCount = rowsOf(named).length === 1 && named.length > 60
  const names = named.map(({ row, label }) => `${row}-${label}`)
  if (reading.ask('ids', names, isCount ? 'positions' : 'ids') === 'positions') return false
  for (const { seat, ...address } of named) Object.assign(seat, address)
  for (const [seat, { name, x, y }] of seats)
    if (!seat.label) reading.reject('no-seat', name || `${Math.round(x)}, ${Math.round(y)}`)
  return true
}

/** Labels the seats by position. @returns the seats in row order */
function byPosition(
  seats: readonly DraftSeat[],
  tables: readonly TableWithSeats[],
  size: number,
  stage: Point | undefined,
  reading: Reading,
): DraftSeat[] {
  const sections = sectionsOf(seats)
  const isFromTop = reading.ask('front', stage ? [] : sections.map(([seat]) => seat.section)) === 'top'
  const backOf = (some: readonly Point[]): Point => {
    if (!stage) return { x: 0, y: isFromTop ? 1 : -1 }
    const [x, y] = [middleOf(some).x - stage.x, middleOf(some).y - stage.y]
    return Math.abs(x) > 2 * Math.abs(y) ? { x: Math.sign(x), y: 0 } : { x: 0, y: Math.sign(y) || 1 }
  }
  const isLabelled = (section: readonly DraftSeat[]) => section.every(seat => seat.row)
  const rows = sectionsOf(seats.filter(seat => !seat.isAtTable)).map(section => {
    const [pitch, back] = [pitchOf(section, size), backOf(section)]
    const find = (some: readonly DraftSeat[]) => findRows(some, pitch, back)
    return isLabelled(section)
      ? rowsOf(section).map(row =>
          find(row)
            .sort(([a], [b]) => (a?.x ?? 0) - (b?.x ?? 0))
            .flat(),
        )
      : find(section)
  })
  letterRows(
    rows.filter(section => !isLabelled(section.flat())),
    reading,
  )
  numberSeats(rows.flat(), pitchOf(seats, size), reading)
  const atTables = numberTables(tables, backOf(seats), size)
  const fromStage = ([seat]: readonly DraftSeat[]) => (stage && seat ? Math.abs(seat.y - stage.y) : 0)
  return sectionsOf([...rows.flat(2), ...atTables])
    .sort((a, b) => fromStage(a) - fromStage(b))
    .flat()
}
