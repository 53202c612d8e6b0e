import type { Catalogue } from '../../languages'
import type { Numbering } from '../numbering'
import type { PlanSeat } from '../plan'
import { holdKinds } from '../venue'

/** The phrases that a language has for each thing that can be typed, separated by `|`. */
export type Vocabulary = Catalogue['typingText']['word']

/** What one typed line says. */
export interface Line {
  /** The section that begins here, or the standing area's name. */
  heading?: string
  /** The first and the last row. */
  rows?: [string, string]
  /** The seats that the line names. A single number is a count if the rows are new. */
  seats: { first: number; last?: number }[]
  standing?: number
  numbering: Partial<Numbering>
  /** After how many seats from the left there is an aisle. */
  aisles?: number[] | 'middle'
  /** An aisle across the hall, behind the rows so far. */
  isGap?: true
  isCurved?: true
  isStageless?: true
  without: string[]
  level?: string
  zoneName?: string
  hasCompanions?: true
  marks: Pick<Partial<PlanSeat>, 'kind' | 'viewNote' | 'door' | 'grade' | 'heldFor' | 'isRemovable'>
  /** The words that were not understood. */
  unknown: string[]
}

type Rule = [pattern: string, take: (line: Line, ...found: string[]) => unknown]

/** Returns a function that reads one line. It understands the phrases of all `vocabularies`, in any letter case. */
export function lineReader(vocabularies: readonly Vocabulary[]): (text: string) => Line {
  const any = (name: keyof Vocabulary) => {
    const phrases = vocabularies.flatMap(words => words[name].split('|')).sort((a, b) => b.length - a.length)
    return `(?:${phrases.join('|').replaceAll(' ', '\\s+')})(?!\\p{L})`
  }
  const rules = rulesOf(any).map(([pattern, take]) => [new RegExp(`^(?:${pattern})`, 'iu'), take] as const)
  const to = `(?:\\s*[-–—]\\s*|\\s+${any('to')}\\s+)`
  const row = '(\\p{L}{0,3}\\d{1,4}|[a-z]{1,3})(?![\\p{L}\\d])'
  const rows = new RegExp(`^(?:${any('rows')}\\s*)?${row}(?:${to}${row})?`, 'iu')
  const standing = new RegExp(
    `^(.*?)[\\s:,]*(?:${any('standing')}\\D*?(\\d+)|(\\d+)\\s*${any('standing')})`,
    'iu',
  )
  const heading = new RegExp(`^([^,]+?)(?:\\s*,|\\s+(?=${any('rows')}|${row}${to}|[a-z]\\s+\\d)|$)`, 'iu')
  const startsWithRule = (text: string) => rules.slice(0, -2).some(([pattern]) => pattern.test(text))
  /** `A 1-20` and `AA-DD` begin with rows. `Pit` and `Box 1` are names, because a row has one letter or a doubled one. */
  const startsWithRows = (text: string) => {
    const [all = '', first = '', last] = rows.exec(text) ?? []
    return all !== '' && (last !== undefined || all !== first || /^(\p{L})\1*$|\d|^[A-Z]{2}$/u.test(first))
  }

  function readStart(text: string, line: Line): string {
    const [area, name = '', before, behind] = standing.exec(text) ?? []
    if (area !== undefined) {
      Object.assign(line, { heading: name, standing: Number(before ?? behind) })
      return text.slice(area.length)
    }
    const named =
      /^([^,:]+):/.exec(text) ?? (startsWithRows(text) || startsWithRule(text) ? null : heading.exec(text))
    const isName = named !== null && !(startsWithRows(text) && /\d\s|-/.test(named[0]))
    if (isName) line.heading = named[1]?.trim() ?? ''
    const rest = (isName ? text.slice(named[0].length) : text).trim()
    const [all, first = '', last = first] = (startsWithRows(rest) && rows.exec(rest)) || []
    if (all === undefined) return rest
    line.rows = [first.toUpperCase(), last.toUpperCase()]
    return rest.slice(all.length)
  }

  return typed => {
    const line: Line = { seats: [], numbering: {}, without: [], marks: {}, unknown: [] }
    const text = typed.trim().slice(0, 400)
    let rest = fromNextWord(readStart(text, line))
    while (rest !== '') {
      const [pattern, take] = rules.find(([pattern]) => pattern.test(rest)) ?? []
      const [all, ...found] = pattern?.exec(rest) ?? [/^[^\s,;]+/.exec(rest)?.[0] ?? rest]
      if (take) take(line, ...found)
      else line.unknown.push(all)
      rest = fromNextWord(rest.slice(all.length))
    }
    return line
  }
}

const fromNextWord = (text: string) => text.replace(/^[\s,;:.]+/, '')

/** The first rule that fits is taken, so longer phrases come first. The last two rules never begin a line. */
function rulesOf(any: (name: keyof Vocabulary) => string): Rule[] {
  const list = (item: string) => `(${item}(?:(?:\\s*[,+&/]\\s*|\\s+${any('and')}\\s+)${item})*)`
  const itemsOf = (text = '') => text.split(new RegExp(`\\s*[,+&/]\\s*|\\s+${any('and')}\\s+`, 'iu'))
  const untilComma = '[\\s:]*([^,;]+)'
  const short = (text: string | undefined, length: number) => text?.trim().slice(0, length) || undefined
  const scheme = (name: keyof Vocabulary, scheme: Numbering['scheme']): Rule => [
    any(name),
    ({ numbering }) => Object.assign(numbering, { scheme }),
  ]
  const says = (name: keyof Vocabulary, part: Partial<Line>): Rule => [
    any(name),
    line => Object.assign(line, part),
  ]
  const marks = (pattern: string, part: (text?: string) => Line['marks']): Rule => [
    pattern,
    (line, text) => Object.assign(line.marks, part(text)),
  ]
  return [
    // In "odd left, even right" the second half says the same again.
    scheme('oddLeft', 'odd-left'),
    scheme('oddRight', 'odd-right'),
    scheme('odd', 'odd'),
    scheme('even', 'even'),
    scheme('hundreds', 'hundreds'),
    [any('fromRight'), ({ numbering }) => Object.assign(numbering, { isFromRight: true })],
    [
      `${any('aislesAfter')}\\s*${list('\\d+')}`,
      (line, after) => Object.assign(line, { aisles: itemsOf(after).map(Number) }),
    ],
    says('aisleInMiddle', { aisles: 'middle' }),
    says('aisle', { isGap: true }),
    says('curved', { isCurved: true }),
    says('noStage', { isStageless: true }),
    says('companions', { hasCompanions: true }),
    [
      `${any('without')}\\s*${list('(?:\\d+|\\p{L})(?![\\p{L}\\d])')}`,
      (line, rows) => line.without.push(...itemsOf(rows)),
    ],
    [any('zone') + untilComma, (line, name) => Object.assign(line, { zoneName: short(name, 60) })],
    [any('level') + untilComma, (line, name) => Object.assign(line, { level: short(name, 40) })],
    marks(`${any('door')}[\\s:]*([^\\s,;]+)`, door => ({ door: short(door, 20) })),
    marks(`${any('grade')}\\s*([1-5])(?!\\d)`, grade => ({ grade: Number(grade) })),
    marks(any('wheelchair'), () => ({ kind: 'wheelchair' })),
    marks(`${any('restrictedView')}(?:\\s*[:(]([^,;)]+)\\)?)?`, why => ({
      kind: 'restricted-view',
      ...(why?.trim() && { viewNote: short(why, 80) }),
    })),
    marks(any('removable'), () => ({ isRemovable: true })),
    ...holdKinds.map(heldFor => marks(any(heldFor), () => ({ heldFor }))),
    [
      `(\\d{1,6})(?:(?:\\s*[-–—]\\s*|\\s+${any('to')}\\s+)(\\d{1,6}))?(?!\\d)`,
      ({ seats }, first, last) => seats.push({ first: Number(first), ...(last && { last: Number(last) }) }),
    ],
    [`${any('filler')}|${any('and')}`, () => {}],
  ]
}
