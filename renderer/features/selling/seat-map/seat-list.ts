import { answersTo } from '#shared/base/folded'
import { noRow } from '#shared/halls/place-label'
import { areaOf, labelOf, type SeatPlan } from '../../../seat-plan/plan'
import { named } from '../../../ui/text'

/** Filler words around rows and seats, in every UI language. */
const fillers = /(?<!\p{L})(?:rows?|reihen?|seats?|platz|plätze|sitze?|and|und)(?!\p{L})|[,;:+·&]/giu
/** `M 1-2 right` */
const sectionLast = /^(.*\d)[\s,]+(\p{L}\D*)$/u
/** `12F`, as on a boarding pass. */
const seatFirst = /^(\d{1,4})\s*(\p{L}{1,2})$/u
/**
 * Matches `F 12`, `f12-14`, or just `13` for a seat in the previously named row. A row number must come first and be
 * separated from the seat by a space.
 */
const piece = /(?:(\p{L}{1,3})\s*|^(\d{1,3})\s+)?(\d{1,4})(?!\d)(?:\s*[-–]\s*(\d{1,4})(?!\d))?\s*/guy

/** `G7-G14` or `G 7 to 14`. */
const spelledRange = /(\p{L}{1,3})\s*(\d{1,4})\s*(?:[-–]|to|bis)\s*\1?\s*(?=\d)/giu

interface SeatRange {
  row: string | undefined
  ends: (string | undefined)[]
}

function rangesOf(typed: string): SeatRange[] {
  // `12,50` is an amount of money.
  if (/^\s*\d+,/.test(typed)) return []
  const text = typed.replace(fillers, ' ').trim().replace(seatFirst, '$2 $1').replace(spelledRange, '$1 $2-')
  if (text.replace(piece, '') !== '') return []
  const ranges: SeatRange[] = []
  for (const [, letters, digits, from, to = from] of text.matchAll(piece))
    ranges.push({ row: (letters ?? digits)?.toUpperCase() ?? ranges.at(-1)?.row, ends: [from, to] })
  return ranges
}

/** For each row that has the range's row label and contains both its ends, returns the seats in the range. */
function seatsIn(plan: SeatPlan, rows: SeatPlan['rows'], range: SeatRange): number[][] {
  return rows
    .filter(row => row.label.toUpperCase() === range.row)
    .flatMap(({ first, count }) => {
      const seats = Array.from({ length: count }, (_, n) => first + n)
      const ends = range.ends.map(end => seats.findIndex(index => labelOf(plan, index) === end))
      return ends.includes(-1) ? [] : [seats.slice(Math.min(...ends), Math.max(...ends) + 1)]
    })
}

/** Boxes have no rows, so `Box A 2` is not seat 2 of row A. Returns undefined if the text does not name a box. */
function seatsOfBox(plan: SeatPlan, text: string): number[][] | undefined {
  const typed = text.trim().toUpperCase()
  for (const row of plan.rows.filter(({ label }) => label === noRow)) {
    const name = areaOf(plan, row.first).name.toUpperCase()
    const rest = typed.slice(name.length)
    if (typed.startsWith(name) && !(/\d$/.test(name) ? /^[\p{L}\d]/u : /^\p{L}/u).test(rest))
      return seatsOfRows(plan, `A ${rest}`, [{ ...row, label: 'A' }])
  }
  return undefined
}

/**
 * Parses text such as `F 12-14`, `L 1,2` or `row L seat 3`. Returns one list of seats for each section that contains all
 * the seats. Any other words must match the section or its tier.
 */
export const typedSeats = (plan: SeatPlan, text: string): number[][] =>
  seatsOfBox(plan, text) ?? inSections(plan, text, seatsOfRows)

/** Parses text such as `row J`, `right J` or `rows Q-R`. Returns one list of seats for each section that has those rows. */
export const typedRows = (plan: SeatPlan, text: string): number[][] => inSections(plan, text, wholeRows)

/** Parses text such as `R 1-99`, ignoring the seat numbers. Returns the whole row for each section that has that row. */
export const rowOfTyped = (plan: SeatPlan, text: string): number[][] =>
  inSections(plan, text, (_, rest, rows) => wholeRows(plan, rangesOf(rest)[0]?.row ?? '', rows))

function wholeRows(plan: SeatPlan, text: string, rows = plan.rows): number[][] {
  const bare = text.replace(fillers, ' ').trim().toUpperCase()
  const [, from, to = from] = /^(\w{1,3}?)(?:\s*(?:[-–]| TO | BIS )\s*(\w{1,3}))?$/.exec(bare) ?? []
  const labels = [...new Set(plan.rows.map(({ label }) => label.toUpperCase()))].sort(
    (one, other) => one.length - other.length || one.localeCompare(other),
  )
  const ends = [from, to].map(end => labels.indexOf(end ?? ''))
  if (ends.includes(-1)) return []
  const isBetween = (label: string) => labels.slice(Math.min(...ends), Math.max(...ends) + 1).includes(label)
  return plan.areas.flatMap((_, area) => {
    const own = rows.filter(row => row.area === area)
    const named = own.filter(({ label }) => isBetween(label.toUpperCase()))
    const seats = named.flatMap(({ first, count }) => Array.from({ length: count }, (_, n) => first + n))
    return seats.length > 0 ? [seats] : []
  })
}

function inSections(plan: SeatPlan, text: string, read: typeof seatsOfRows): number[][] {
  const found = read(plan, text)
  if (found.length > 0) return found
  const words = text.trim().replace(sectionLast, '$2 $1').split(/\s+/)
  for (let cut = words.length - 1; cut > 0; cut--) {
    const section = words.slice(0, cut).join(' ')
    const isNamed = plan.areas.map(({ name, about: { level = '' } }) =>
      answersTo(section, `${level} ${name} ${named(name)}`),
    )
    const rows = plan.rows.filter(({ area }) => isNamed[area])
    const inSection = rows.length > 0 ? read(plan, words.slice(cut).join(' '), rows) : []
    if (inSection.length > 0) return inSection
  }
  return []
}

function seatsOfRows(plan: SeatPlan, text: string, rows = plan.rows): number[][] {
  const [first = [], ...others] = rangesOf(text).map(range => seatsIn(plan, rows, range))
  const sectionOf = ([index = 0]: number[]) => areaOf(plan, index).areaId
  return first.flatMap(seats => {
    const more = others.map(found => found.find(candidate => sectionOf(candidate) === sectionOf(seats)) ?? [])
    return more.some(range => range.length === 0) ? [] : [[...new Set([...seats, ...more.flat()])]]
  })
}
