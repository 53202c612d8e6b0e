import { folded } from '#shared/base/folded'
import { nationalNumber } from '#shared/base/national-number'

/** The words of a name in alphabetical order. An apostrophe does not split a word, and `ue` is equivalent to `ü`. */
export const wordsOf = (name: string): string[] =>
  folded(name.replace(/['’ʼ]/g, ''))
    .replace(/([aou])e/g, '$1')
    .split(' ')
    .filter(Boolean)
    .sort()

/** Whether two names have the same words, whatever their order and accents. */
export function isSameName(one: string, other: string | undefined): boolean {
  const words = wordsOf(one).join(' ')
  return other !== undefined && (words === '' ? one === other : words === wordsOf(other).join(' '))
}

/** The end of a phone number is the same with or without the country code. */
export const phoneEnd = (phone = '') => nationalNumber(phone).slice(-8)

export const isSamePhone = (one: string | undefined, other: string | undefined): boolean =>
  other !== undefined && phoneEnd(one).length >= 4 && phoneEnd(one) === phoneEnd(other)

/** Whether two words differ by one inserted, deleted or substituted letter, or by two swapped letters. */
function isSlip(one: string, other: string): boolean {
  if (Math.min(one.length, other.length) < 3 || Math.abs(one.length - other.length) > 1) return false
  let at = 0
  while (at < one.length && one[at] === other[at]) at++
  const restIsSame = (here: number, there: number) => one.slice(at + here) === other.slice(at + there)
  const isSwapped = one[at] === other[at + 1] && one[at + 1] === other[at] && restIsSame(2, 2)
  return restIsSame(1, 1) || restIsSame(1, 0) || restIsSame(0, 1) || isSwapped
}

const isInitial = (one: string, other: string) => one.length === 1 && other.startsWith(one)

/**
 * Whether two names, as returned by `wordsOf`, probably belong to the same person: one name has extra words, or a word is
 * mistyped or shortened to an initial. A one-word name must match exactly, because a surname alone would match whole
 * families.
 */
export function areAlike(one: readonly string[], other: readonly string[]): boolean {
  const [short, long] = one.length <= other.length ? [one, other] : [other, one]
  if (short.length < 2) return long.length === 1 && short[0] === long[0]
  const [odd, ...more] = short.filter(word => !long.includes(word))
  if (odd === undefined) return true
  const isNear = (word: string) => isSlip(odd, word) || isInitial(odd, word) || isInitial(word, odd)
  return more.length === 0 && long.some(word => !short.includes(word) && isNear(word))
}
