import { groupsOf } from '../draft'
import { rowNamedBy } from '../words'
import type { SvgShape } from './shapes'

/** The names that drawing programs give, and those that say nothing about the place. */
const isMadeUp = (name: string) =>
  /^(g|group|gruppe|layer|ebene|svg\w*|path|circle|ellipse|oval|rect|rectangle|use|vector|frame|page|artboard|xmlid|clip\w*|kreis|seats?|sitze?|pl(a|ä|ae)tze?|rows?|reihen?|seat ?map|seating|saalplan)([\s\d_-]|copy|kopie)*$|^$/i.test(
    name,
  )

const inWords = (name: string) => name.replace(/[\s_-]+/g, ' ').trim()
const capitalised = (name: string) => name.charAt(0).toUpperCase() + name.slice(1)

/** The names of the groups that can be a seat's section. A group around the seat alone is not among them. */
const sectionGroups = ({ groups }: SvgShape) =>
  groups.filter(name => !isMadeUp(name) && !rowNamedBy(name) && !seatPattern.test(inWords(name)))

/** Returns a function that names a seat's section after its groups, without those that all seats share. */
export function sectionNamer(seats: readonly SvgShape[]): (seat: SvgShape) => string | undefined {
  const paths = new Map(seats.map(seat => [seat, sectionGroups(seat)]))
  const [first = []] = paths.values()
  const differs = first.findIndex((name, n) => [...paths.values()].some(path => path[n] !== name))
  const shared = differs < 0 ? Math.max(0, first.length - 1) : differs
  return seat =>
    seat.data.section ??
    seat.data.block ??
    (capitalised(inWords(paths.get(seat)?.slice(shared).join(' ') ?? '')) || undefined)
}

/** `stalls row A seat 12`, `seat A 12`, `A12`, `r3s12`, `3 12` */
const seatPattern =
  /^(?:(?:seat|platz|sitz) )?(?:(.+?),? )??(?:(?:row|reihe) ?|r(?=\d+ ?[spc]\d))?([a-z]{1,2}|\d{1,3}(?!\d)),? ?(?:(?:seat|platz|sitz|[spc]) ?)?(\d{1,4}[a-z]?)$/i

/** The row that a group around the seat is named after. */
export const rowOfGroup = ({ groups }: Pick<SvgShape, 'groups'>): string | undefined =>
  groups.map(rowNamedBy).findLast(Boolean)?.toUpperCase()

/** A group `B` or `12` can be a section or a row. Renames such groups to `row B` if the seats of each are one row. */
export function withRowGroups(seats: readonly SvgShape[], isOneRow: (seats: SvgShape[]) => boolean): SvgShape[] {
  const asRow = ({ groups }: SvgShape) => `row ${groups.at(-1) ?? ''}`
  const groups = groupsOf(seats, seat => seat.groups.join('\n'))
  const areRows = groups.every(group => rowNamedBy(asRow(group[0])) && isOneRow(group))
  return seats.map(seat => (areRows ? { ...seat, groups: seat.groups.with(-1, asRow(seat)) } : seat))
}

export interface SeatAddress {
  section: string | undefined
  row: string
  label: string
}

/** The row and the number that a seat's attributes, id, title or groups give it. */
export function addressOf({ name, groups, data }: SvgShape): SeatAddress | undefined {
  const label = data.seat ?? data['seat-number'] ?? data.number
  if (data.row && label) return { section: undefined, row: data.row, label }
  const ownName = isMadeUp(name) ? (groups.at(-1) ?? '') : name
  const [, section, row, number] =
    (!isMadeUp(ownName) && !rowNamedBy(ownName) && seatPattern.exec(inWords(ownName))) || []
  if (row && number)
    return { section: section && capitalised(section), row: row.toUpperCase(), label: number }
  const ofGroup = rowOfGroup({ groups })
  const alone = /^(?:(?:seat|platz|sitz) ?)?(\d{1,4})$/i.exec(inWords(name))?.[1]
  return ofGroup && alone ? { section: undefined, row: ofGroup, label: alone } : undefined
}
