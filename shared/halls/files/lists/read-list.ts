import type { Sheet } from '../../../files/sheet'
import { noRow } from '../../place-label'
import { type DraftSeat, emptyDraft, groupsOf, type PlanDraft, sectionsOf } from '../draft'
import { pairsOf } from '../geometry'
import type { Reading } from '../reading'
import { guessedMeaning, settleKinds } from '../steps/kinds'
import { isBoxName, numberIn } from '../words'
import { blocksOf, withBoxes, withLabels } from './blocks'
import { entriesOf, type SeatListEntry } from './entries'
import { marksOf, unusedAnswersIn } from './marks'
import { settleOddLabels, settleSpellings } from './values'

type DraftSection = readonly DraftSeat[]

/** Venues reuse a name, such as `Left`, on several levels or in several categories. These may be different sections. */
function partSharedNames(seats: DraftSection, reading: Reading): void {
  const shared = sectionsOf(seats).flatMap(section => {
    const by = hasLevels(section) ? ('level' as const) : ('zone' as const)
    const isSure = by === 'level' || countsAnew(section)
    return isSure || skipsRows(section) ? { section, by, isSure } : []
  })
  const names = shared.map(({ section }) => section[0].section)
  const usual = shared.some(({ isSure }) => isSure) ? 'apart' : 'together'
  if (reading.ask('shared-name', names, usual) === 'together') return
  for (const { section, by } of shared)
    for (const seat of section) if (seat[by]) seat.section = `${seat[by]} ${seat.section}`
}

const hasLevels = (section: DraftSection) =>
  section.every(seat => seat.level) && section.some(seat => seat.level !== section[0]?.level)

/** One seat listed in two zones is a mistake. But if half of a zone's seats are repeats, the zone is a separate section. */
function countsAnew(section: DraftSection): boolean {
  const smallest = groupsOf(section, seat => seat.zone).reduce(
    (least, part) => Math.min(least, part.length),
    Infinity,
  )
  const repeated = groupsOf(section, seat => `${seat.row}\n${seat.label}`).filter(same =>
    same.some(seat => seat.zone !== same[0].zone),
  )
  return repeated.length >= Math.max(2, smallest / 2)
}

/** Whether the row numbers jump where the zone changes, such as from 19 to 31. */
const skipsRows = (section: DraftSection) =>
  pairsOf(section).some(([a, b]) => a.zone !== b.zone && Number(b.row) - Number(a.row) > 2)

/** Reads lists that have one line per seat, per row or per block within a row. A list can mix all three. */
export function readList(sheets: readonly Sheet[], reading: Reading): PlanDraft {
  const usualSection = (sheet: Sheet) => (sheets.length > 1 ? sheet.name : reading.names.section)
  const entries = sheets
    .flatMap(sheet => entriesOf(sheet, usualSection(sheet), reading))
    .flatMap(entry => settleQuantity(entry, reading))
  const seated = withBoxes(
    entries.filter(entry => !isStanding(entry)),
    reading,
  )
  const isPlaced = seated.filter(entry => positionOf(entry)).length > seated.length / 2
  const draft = emptyDraft(isPlaced ? 'own' : 'none')
  const kinds = new Map<DraftSeat, string>()
  const notes = new Map<DraftSeat, string>()
  const blocks = seated.flatMap(entry => blocksOf(entry, reading))
  for (const { entry, section, row, labels } of withLabels(blocks, reading)) {
    const { line, level, companionOf } = entry
    const position = isPlaced ? positionOf(entry) : { x: 0, y: 0 }
    if (!position) reading.reject('no-position', `${entry.x ?? ''} ${entry.y ?? ''}`.trim(), line)
    const marks = position && marksOf(entry, reading)
    if (!position || !marks) continue
    const zone = entry.zone ?? entry.price
    const guid = labels.length === 1 ? entry.guid : undefined
    const isAtTable = !entry.row && entry.table !== undefined
    for (const label of labels) {
      const seat = {
        section,
        row,
        label,
        ...position,
        zone,
        level,
        guid,
        companionOf,
        isAtTable,
        marks,
        line,
      }
      draft.seats.push(seat)
      if (entry.kind) kinds.set(seat, entry.kind)
      else if (entry.note && !marks.kind && guessedMeaning(entry.note)) notes.set(seat, entry.note)
    }
  }
  reading.ask('unread-text', [...new Set(entries.flatMap(entry => unusedIn(entry, isPlaced)))])
  settleKinds(draft, kinds, reading, notes)
  settleOddLabels(draft, reading)
  settleSpellings(draft.seats, reading)
  draft.standing = entries
    .filter(isStanding)
    .map(entry => ({ name: entry.section, capacity: capacityOf(entry), points: [] }))
  partSharedNames(draft.seats, reading)
  return draft
}

/** The cells that have a known heading but are not used in the plan, such as a price next to a zone. */
function unusedIn(entry: SeatListEntry, isPlaced: boolean): string[] {
  const { zone, price, row, table, x, y, kind, companionOf, door, level, hold, note, grade } = entry
  const cells = isStanding(entry)
    ? [zone, price, x, y, kind, door, level, hold, note, grade]
    : [
        zone && price,
        row && table,
        entry.first && entry.seat,
        !kind && !zone && companionOf,
        ...(isPlaced ? [] : [x, y]),
      ]
  return [...cells.flatMap(cell => cell || []), ...unusedAnswersIn(entry)]
}

function positionOf(entry: SeatListEntry) {
  const [x, y] = [numberIn(entry.x ?? ''), numberIn(entry.y ?? '')]
  return x === undefined || y === undefined ? undefined : { x, y }
}

const capacityOf = ({ quantity = '' }: SeatListEntry) => Number(quantity.replace(/[., ](?=\d{3}\b)/g, ''))

const isStanding = (entry: SeatListEntry) =>
  !(entry.row ?? entry.table ?? entry.seat ?? entry.first) &&
  Number.isInteger(capacityOf(entry)) &&
  capacityOf(entry) > 0 &&
  capacityOf(entry) <= 1_000_000

/** A quantity without a row means either standing places or seats, as in a box. Boxes get a separate question. */
function settleQuantity(entry: SeatListEntry, reading: Reading): SeatListEntry[] {
  if (!isStanding(entry)) return [entry]
  const { section, quantity, line } = entry
  const names = [`${section}: ${quantity}`]
  const answer = isBoxName(section)
    ? reading.ask('standing', names, 'seats', 'box')
    : reading.ask('standing', names)
  if (answer === 'standing') return [entry]
  if (answer === 'seats') return [{ ...entry, row: noRow, quantity: String(capacityOf(entry)) }]
  reading.reject('left-out', section, line)
  return []
}
