import { folded } from '../../base/folded'
import type { HallPlan, PlanRow, PlanSection } from '../plan'
import {
  nothing,
  type PlanSelection,
  selectionOf,
  shapesOf,
  united,
  wholeRows,
  wholeSections,
} from './selection'

/**
 * Resolves a search. A term can be a shape name, a section name, or rows and seats (`F`, `A-E`, `F 12`, `F12`, `F 1-4`),
 * optionally preceded by a section name. Terms are separated by commas. Without a section name, the first section that
 * has the rows is used.
 */
export function find(plan: HallPlan, typed: string): PlanSelection {
  let sections = plan.sections
  let found = nothing
  let rowWords: string[] = []
  for (const part of typed.split(/[,;]/)) {
    const words = part
      .trim()
      .replace(/\s*[-–]\s*/g, '-')
      .split(/\s+/)
      .filter(Boolean)
    if (words.length === 0) continue
    // In `F 1, 3`, the 3 is a seat of row F.
    const isSeat = /^[\d-]+$/.test(words.join(' ')) && /\D$/.test(rowWords.join(''))
    const own = findIn(plan, sections, isSeat ? [...rowWords, ...words] : words)
    if (!isSeat) rowWords = words.slice(0, -1)
    // In `Balcony A, C`, row C is in the balcony too.
    if (own?.section) sections = [own.section, ...plan.sections]
    found = united(found, own?.selection ?? nothing)
  }
  return found
}

function findIn(
  plan: HallPlan,
  sections: readonly PlanSection[],
  words: readonly string[],
): { selection: PlanSelection; section?: PlanSection } | undefined {
  const whole = folded(words.join(' '))
  const inFirstOf = (some: readonly PlanSection[], rest: readonly string[]) => {
    for (const section of some) {
      const selection = placesIn(plan, section, rest)
      if (selection && selection.seats.size > 0) return { selection, section }
    }
    return undefined
  }
  const called = (name: string) =>
    plan.sections.filter(section => name && folded(section.name).startsWith(name))
  const exact = plan.sections.filter(section => folded(section.name) === whole)
  const found = inFirstOf(exact, []) ?? inFirstOf(sections, words)
  if (found) return found
  for (let length = words.length; length > 0; length--) {
    const named = inFirstOf(called(folded(words.slice(0, length).join(' '))), words.slice(length))
    if (named) return named
  }
  const shape = shapesOf(plan).find(({ name }) => whole && folded(name).startsWith(whole))
  return shape && { selection: selectionOf([], [shape.id]) }
}

function placesIn(plan: HallPlan, section: PlanSection, words: readonly string[]): PlanSelection | undefined {
  if (words.length === 0) return wholeSections(plan, [section])
  const rows = range(section.rows, words.join(' '))
  if (rows.length > 0) return wholeRows(plan, rows)
  const [, rowText = '', seatText = ''] =
    /^(.+) (\S+)$/.exec(words.join(' ')) ?? /^(\D+)(\d.*)$/.exec(words.join(' ')) ?? []
  return selectionOf(range(section.rows, rowText).flatMap(row => seatsNamed(row, seatText)))
}

/** Labels are compared numerically: `1-4` means those four seats, wherever they are in the row. */
function seatsNamed({ seats }: PlanRow, text: string) {
  const [, from, to] = /^(\d+)-(\d+)$/.exec(text)?.map(Number) ?? []
  if (from === undefined || to === undefined) return range(seats, text)
  return seats.filter(
    ({ label }) => Number(label) >= Math.min(from, to) && Number(label) <= Math.max(from, to),
  )
}

/** The item with this label, or all items in a range such as `A-E`. */
function range<T extends { label: string }>(all: readonly T[], text: string): T[] {
  const placeOf = (label = '') => all.findIndex(one => one.label.toLowerCase() === label.toLowerCase())
  const [from, to] = placeOf(text) >= 0 ? [text, text] : text.split('-')
  const [first, last] = [placeOf(from), placeOf(to)]
  return first < 0 || last < 0 ? [] : all.slice(Math.min(first, last), Math.max(first, last) + 1)
}
