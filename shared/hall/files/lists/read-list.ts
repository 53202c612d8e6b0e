import { type Draft, type DraftSeat, emptyDraft, groupsOf, sectionsOf } from '../draft'
import type { Reading } from '../reading'
import type { Sheet } from '../sheets/sheet'
import { numberIn } from '../words'
import { blocksOf, withLabels } from './blocks'
import { type Entry, entriesOf } from './entries'
import { marksOf } from './marks'

/** Reads lists with one line for each seat, each row or each block of a row. A list may mix the three. */
export function readList(sheets: readonly Sheet[], reading: Reading): Draft {
  const usualSection = (sheet: Sheet) => (sheets.length > 1 ? sheet.name : reading.names.section)
  const entries = sheets.flatMap(sheet => entriesOf(sheet, usualSection(sheet), reading))
  const seated = entries.filter(entry => !isStanding(entry))
  const isPlaced = seated.filter(entry => positionOf(entry)).length > seated.length / 2
  const draft = emptyDraft(isPlaced ? 'own' : 'none')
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
    for (const label of labels)
      draft.seats.push({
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
      })
  }
  draft.standing = standingOf(entries.filter(isStanding), reading)
  partSections(draft.seats, reading)
  return draft
}

function positionOf(entry: Entry) {
  const [x, y] = [numberIn(entry.x ?? ''), numberIn(entry.y ?? '')]
  return x === undefined || y === undefined ? undefined : { x, y }
}

const capacityOf = ({ quantity = '' }: Entry) => Number(quantity.replace(/[., ](?=\d{3}\b)/g, ''))

const isStanding = (entry: Entry) =>
  !(entry.row ?? entry.table ?? entry.seat ?? entry.first) &&
  Number.isInteger(capacityOf(entry)) &&
  capacityOf(entry) > 0 &&
  capacityOf(entry) <= 1_000_000

function standingOf(entries: readonly Entry[], reading: Reading): Draft['standing'] {
  const names = entries.map(entry => `${entry.section}: ${entry.quantity}`)
  if (reading.ask('standing', names) === 'standing')
    return entries.map(entry => ({ name: entry.section, capacity: capacityOf(entry), points: [] }))
  for (const { section, line } of entries) reading.reject('left-out', section, line)
  return []
}

/** Houses use one name, such as `Left`, on several levels or in several categories, and count the rows anew in each. */
function partSections(seats: readonly DraftSeat[], reading: Reading): void {
  const shared = sectionsOf(seats).flatMap(section => {
    const by = (['level', 'zone'] as const).find(field => repeatsAcross(section, field))
    return by ? [{ section, by }] : []
  })
  const names = shared.map(({ section }) => section[0].section)
  if (reading.ask('shared-name', names) === 'together') return
  for (const { section, by } of shared)
    for (const seat of section) if (seat[by]) seat.section = `${seat[by]} ${seat.section}`
}

/** One seat that is listed in two zones is a mistake; half of a zone's seats are another section. */
function repeatsAcross(section: readonly DraftSeat[], field: 'level' | 'zone'): boolean {
  const parts = groupsOf(section, seat => seat[field])
  if (parts.length < 2) return false
  if (field === 'level') return parts.every(([seat]) => seat.level)
  const repeated = groupsOf(section, seat => `${seat.row}\n${seat.label}`).filter(same =>
    same.some(seat => seat.zone !== same[0].zone),
  )
  return repeated.length >= Math.max(2, Math.min(...parts.map(part => part.length)) / 2)
}
