import type { Catalogue } from '../../languages'
import type { Numbering } from '../numbering'
import type { HallObstacle } from '../obstacles'
import type { PlanSeat } from '../plan'
import { holdKinds } from '../venue'

/** A language's phrases for each concept that can be typed, separated by `|`. */
export type Vocabulary = Catalogue['typingText']['word']

/** A number or a range, such as `5` or `5-8`. */
export interface NumberSpan {
  first: number
  last?: number
}

/** The values parsed from a line's phrases, by topic. */
export interface ParsedRowDetails
  extends Pick<Partial<PlanSeat>, 'door' | 'grade' | 'heldFor' | 'isRemovable'> {
  /** If the rows are new, a single number is a seat count. */
  seats?: NumberSpan[]
  withoutSeats?: NumberSpan[]
  withoutRows?: string[]
  /** Omitted seats that were typed with their row, such as `A1`. */
  withoutNamed?: (NumberSpan & { row: string })[]
  /** Numbers to leave out, which may be rows or seats. */
  without?: NumberSpan[]
  /** The obstacle that replaces the missing seats. */
  obstacle?: HallObstacle
  scheme?: Numbering['scheme']
  isFromRight?: true
  /** The aisle positions, in seats from the left. */
  aisles?: number[] | 'middle'
  /** An aisle across the hall, behind the rows typed so far. */
  isGap?: true
  isCurved?: true
  isStageless?: true
  side?: 'left' | 'right'
  level?: string
  zoneName?: string
  special?: Pick<PlanSeat, 'kind' | 'viewNote'>
  hasCompanions?: true
  hasSeveralDoors?: true
  /** The end of a zone or tier name, if it could also be read as a mark. */
  markInName?: string
}
export type RowDetailName = keyof ParsedRowDetails

type TypingRule = [pattern: string, says: (text: string) => ParsedRowDetails]

/**
 * The first matching rule wins, so longer phrases come first. A line that begins with an `inner` phrase, such as `Left
 * Circle`, names a section.
 * @param any returns the pattern for one concept's phrases
 */
export function rulesOf(any: (name: keyof Vocabulary) => string): Record<'opening' | 'inner', TypingRule[]> {
  const and = `\\s*[,+&/]\\s*|\\s+${any('and')}\\s+`
  const list = (item: string) => `\\s*(${item}(?:(?:${and})${item})*)`
  const itemsOf = (text: string) => text.toUpperCase().split(new RegExp(and, 'iu'))
  const span = `\\d{1,6}(?:(?:\\s*[-–—]\\s*|\\s+${any('to')}\\s+)\\d{1,6})?(?!\\d)`
  const spansOf = (text: string) => itemsOf(text).map(spanOf)
  const letter = '\\p{L}(?![\\p{L}\\d])'
  // In `zone Front curved`, the name ends before the next phrase.
  const nextPhrase = (['curved', 'aisleInMiddle', 'aislesAfter', 'oddLeft', 'oddRight', 'fromRight'] as const)
    .map(any)
    .concat(`${any('door')}\\s*\\d`)
    .join('|')
  const untilComma = (most: number) =>
    `[\\s:]*([^,;\\s](?:(?!\\s(?:${nextPhrase}))[^,;\\u{10000}-\\u{10ffff}]){0,${most - 2}})`
  const marks = (
    ['wheelchair', 'restrictedView', 'removable', 'without', 'odd', 'even', ...holdKinds] as const
  ).map(any)
  const markInName = new RegExp(`\\s(?:${marks.join('|')}).*`, 'iu')
  /** `zone Cheap restricted view` could be one name, or a name and a mark. In quotation marks, it is always a name. */
  function nameFor(topic: 'zoneName' | 'level', typed: string): ParsedRowDetails {
    const [, quoted] = /^["“„](.+)["”“]$/.exec(typed) ?? []
    const [mark] = (!quoted && markInName.exec(typed)) || []
    return mark ? { markInName: mark.trim() } : { [topic]: quoted ?? typed }
  }
  const says = (name: keyof Vocabulary, said: ParsedRowDetails): TypingRule => [any(name), () => said]
  return {
    opening: [
      says('oddLeft', { scheme: 'odd-left' }),
      says('oddRight', { scheme: 'odd-right' }),
      says('odd', { scheme: 'odd' }),
      says('even', { scheme: 'even' }),
      says('hundreds', { scheme: 'hundreds' }),
      says('fromRight', { isFromRight: true }),
      [any('aislesAfter') + list('\\d+'), after => ({ aisles: itemsOf(after).map(Number) })],
      says('aisleInMiddle', { aisles: 'middle' }),
      says('aisle', { isGap: true }),
      says('curved', { isCurved: true }),
      says('noStage', { isStageless: true }),
      says('companions', { hasCompanions: true }),
      [`${any('without')}\\s*${any('seats')}${list(span)}`, text => ({ withoutSeats: spansOf(text) })],
      [
        `${any('without')}(?:\\s*${any('seats')})?${list(`[a-z]{1,2}${span}`)}(?![-–]|\\p{L})`,
        text => ({ withoutNamed: itemsOf(text).map(namedSpanOf) }),
      ],
      [`${any('without')}\\s*${any('rows')}${list('\\d+')}`, text => ({ withoutRows: itemsOf(text) })],
      [`${any('without')}(?:\\s*${any('rows')})?${list(letter)}`, text => ({ withoutRows: itemsOf(text) })],
      [any('without') + list(span), text => ({ without: spansOf(text) })],
      [any('zone') + untilComma(60), typed => nameFor('zoneName', typed)],
      [any('level') + untilComma(40), typed => nameFor('level', typed)],
      // `door 2, 4 seats` names only one door.
      [
        `${any('door')}[\\s:]*[\\p{L}\\d]+(?:(?:\\s*[&+]\\s*|\\s+${any('and')}\\s+)(?:\\d+|${letter})|\\s*,\\s*\\d+$)`,
        () => ({ hasSeveralDoors: true }),
      ],
      [`${any('door')}[\\s:]*([^\\s,;\\u{10000}-\\u{10ffff}]{1,20})`, door => ({ door })],
      [`${any('grade')}\\s*([1-5])(?!\\d)`, grade => ({ grade: Number(grade) })],
      says('wheelchair', { special: { kind: 'wheelchair' } }),
      [
        `${any('restrictedView')}(?:\\s*[:(]([^,;)\\u{10000}-\\u{10ffff}]{1,80}))?`,
        viewNote => ({ special: { kind: 'restricted-view', ...(viewNote && { viewNote }) } }),
      ],
      says('removable', { isRemovable: true }),
      ...holdKinds.map(heldFor => says(heldFor, { heldFor })),
    ],
    inner: [
      says('pillar', { obstacle: 'pillar' }),
      says('desk', { obstacle: 'desk' }),
      [`(${any('upstairs')})`, floor => ({ level: floor.replace(/^./, first => first.toUpperCase()) })],
      [`(${span})\\s*${any('missing')}(?=\\s*(?:$|[,;(]))`, text => ({ withoutSeats: [spanOf(text)] })],
      [`(${span})`, text => ({ seats: [spanOf(text)] })],
      [`${any('filler')}|${any('has')}|${any('seats')}|${any('and')}|[&+]`, () => ({})],
      says('left', { side: 'left' }),
      says('right', { side: 'right' }),
    ],
  }
}

function spanOf(text: string): NumberSpan {
  const [first = 0, last] = text.split(/\D+/).map(Number)
  return last === undefined ? { first } : { first, last }
}

const namedSpanOf = (text: string) => ({ row: text.replace(/\d.*/, ''), ...spanOf(text.replace(/^\D+/, '')) })

/** Whether a row's or a seat's label is one of these numbers. */
export const isAmong = (spans: readonly NumberSpan[], label: string): boolean =>
  spans.some(({ first, last = first }) => (Number(label) - first) * (Number(label) - last) <= 0)
