import { folded } from '../../base/folded'
import type { PlanSeat } from '../plan'
import { groupsOf } from './draft'

/* The English and German keywords that the readers recognise. They are matched against `folded` text. */

export const isStageWord = (text: string): boolean =>
  /^(the |die )?(stage|buh?ne|buehne|podium|screen|leinwand|spielfeld|spielflache|court|pitch)( ?\d+)?$/.test(
    folded(text).replace(/^(\p{L} ){2,}\p{L}$/u, spaced => spaced.replaceAll(' ', '')),
  )

export const isSumWord = (text: string): boolean =>
  /\b((grand |sub ?)?totals?|sum|(zwischen|gesamt)?summe|(ins)?gesamt)\b/.test(folded(text))

export const isBoxName = (text: string): boolean => /\bbox(es)?\b|logen?\b/.test(folded(text))

/** Extracts the label `3` from `Row 3` or `Reihe 3`. @returns undefined for any other text */
export const rowNamedBy = (text: string): string | undefined =>
  /^(?:row|reihe)[\s_.:-]*([a-z]{1,2}|\d{1,3}[a-z]?)$/i.exec(text)?.[1]

/** Companion seats are checked first, because their names often mention a wheelchair. */
const kindWords: [PlanSeat['kind'], RegExp][] = [
  ['companion', /companion|carer|begleit/],
  ['wheelchair', /wheelchair|rollstuhl|\brolli/],
  ['restricted-view', /(restricted|obstructed|limited|partial) view|sicht(be|ein)|eingeschrankte sicht/],
]

/** The kind of seat indicated by a name such as `Rollstuhlplatz`. */
export function kindNamedBy(name: string): PlanSeat['kind'] | undefined {
  const words = folded(name)
  return kindWords.find(([, pattern]) => pattern.test(words))?.[0]
}

const kindHints: [PlanSeat['kind'], RegExp][] = [
  ['wheelchair', /\b(w ?c|wch|whc|wheel chair|disabled|accessible|ada|behindert\w*|barrierefrei)\b/],
  ['restricted-view', /\b(r ?v|restricted|obstructed|horplatz)\b/],
]

/** The kind of seat suggested by a name or an abbreviation such as `W/C`. Confirm with the user before applying it. */
export function kindHintedBy(name: string): PlanSeat['kind'] | undefined {
  if (name.includes('♿')) return 'wheelchair'
  const words = folded(name)
  if (/\b(no|non|not|kein\w*|nicht)\b/.test(words)) return undefined
  return kindNamedBy(name) ?? kindHints.find(([, pattern]) => pattern.test(words))?.[0]
}

/** Reads `1.5` and `1,5`. */
export const numberIn = (text: string): number | undefined =>
  /^[-+]?(\d+[.,]?\d*|[.,]\d+)(e[-+]?\d+)?$/i.test(text) ? Number(text.replace(',', '.')) : undefined

/** Reads `#abc` and `#aabbcc`. */
export function colourIn(text = ''): string | undefined {
  if (/^#[\da-f]{3}$/i.test(text)) return text.replace(/\w/g, '$&$&')
  return /^#[\da-f]{6}$/i.test(text) ? text : undefined
}

const collator = new Intl.Collator('en', { numeric: true })
const romanValues: Record<string, number> = { I: 1, V: 5, X: 10 }

const romanValue = (label: string) =>
  [...label]
    .map(letter => romanValues[letter] ?? 0)
    .reduce((sum, value, n, all) => sum + (value < (all[n + 1] ?? 0) ? -value : value), 0)

/** Sorts by label in natural order: 2 before 10, Z before AA, V before IX. */
export function inNaturalOrder<T>(things: readonly T[], labelOf: (thing: T) => string): T[] {
  const isRoman = things.every(thing => /^[IVX]+$/.test(labelOf(thing)))
  const rankOf = (label: string) => (isRoman ? romanValue(label) : /^[a-z]+$/i.test(label) ? label.length : 0)
  return things
    .map(thing => ({ thing, label: labelOf(thing), rank: rankOf(labelOf(thing)) }))
    .sort((a, b) => a.rank - b.rank || collator.compare(a.label, b.label))
    .map(({ thing }) => thing)
}

/** Keeps the order of the file, except that `Rank 2` comes before `Rank 3`. */
export const inCountingOrder = <T>(things: readonly T[], nameOf: (thing: T) => string): T[] =>
  groupsOf(things, thing => nameOf(thing).replace(/\d+/g, '')).flatMap(same => inNaturalOrder(same, nameOf))
