import { nationalNumber } from './national-number'

/** Letters that Unicode does not decompose, mapped to what people type when their keyboard lacks them. */
const plainLetters: Record<string, string> = {
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ı: 'i',
  þ: 'th',
  ħ: 'h',
  ς: 'σ',
  ʼ: ' ',
}
const unusual = new RegExp(`[${Object.keys(plainLetters).join('')}]`, 'g')

/** Converts text to lower case, strips accents, and replaces everything except letters and digits with single spaces. */
export function folded(text: string): string {
  if (/^[a-zA-Z\d]*$/.test(text)) return text.toLowerCase()
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}+/gu, '')
    .replace(unusual, letter => plainLetters[letter] ?? letter)
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
}

/** Like `folded`, but without spaces: `XMAS-2026 nk` becomes `xmas2026nk`. Codes that give the same result count as equal. */
export const joined = (text: string): string => folded(text).replaceAll(' ', '')

const twoLetters: Record<string, string> = { ä: 'ae', ö: 'oe', ü: 'ue', ø: 'oe', å: 'aa' }

/** The text and its alternative spelling, if any: Müller is also written Mueller. */
function spellings(text: string): string[] {
  const own = text.normalize().toLowerCase()
  const other = own.replace(/[äöüøå]/g, letter => twoLetters[letter] ?? letter)
  return other === own ? [own] : [own, other]
}

/** Joins each word of a name with the words after it, so that both `oconnor` and `connor` find O’Connor. */
export function wordsOnwards(name: string, most = 6): string[] {
  return spellings(name).flatMap(spelled => {
    const words = folded(spelled).split(' ')
    return words.map((_, n) => words.slice(n, n + most).join(''))
  })
}

/** Splits typed text into words, each with its alternative spellings. Apostrophes and hyphens do not split words. */
export const typedWords = (typed: string): string[][] =>
  typed
    .split(/[\s,]+/)
    .filter(joined)
    .map(word => spellings(word).map(joined).flatMap(withMac))

/** McCarthy and MacCarthy sound alike. */
const withMac = (word: string): string[] => [
  ...new Set([word, word.replace(/^mc(?=.)/, 'mac'), word.replace(/^mac(?=...)/, 'mc')]),
]

/** Customers may give a title that is not on their order. */
const titleFirst = /^\s*(?:(?:mrs?|ms|miss|dr|prof|herrn?|frau)\.?\s+)+(?=\p{L})/iu

/** Builds the text that `seeker` searches. Email addresses and usernames match only by prefix. */
export function searchText(
  name: string,
  {
    handles = [],
    phone,
    morePhones = [],
  }: { handles?: string[]; phone?: string | undefined; morePhones?: string[] } = {},
): string {
  return [
    '',
    ...wordsOnwards(name),
    ...handles.map(joined),
    ...[phone, ...morePhones].map(number => (number ? `#${number.replace(/\D/g, '')}` : '')),
  ].join(' ')
}

/** The end of a telephone number is the same with or without the country code. */
const phoneEndDigits = 8

/** A pattern that finds the typed digits in a `searchText`'s telephone number. Undefined if the input is not digits. */
function phonePattern(typed: string): RegExp | undefined {
  const [, zeros, digits] = /^(0*)([1-9]\d{2,})$/.exec(joined(typed)) ?? []
  if (digits === undefined) return undefined
  // A zero before a few digits is part of the number, unless a country code has replaced it.
  if (zeros && digits.length < 5) return new RegExp(`#(?:\\d*${zeros}|(?:00)?[1-9]\\d{0,2})${digits}`)
  const national = nationalNumber(typed)
  const atHome = national.length >= 4 ? `|#0*${national}` : ''
  return new RegExp(`#\\d*${digits.slice(-phoneEndDigits)}${atHome}`)
}

/** A `searchText` matches if every typed word starts one of its words, or if the typed digits are in its telephone number. */
export function seeker(typed: string): (text: string) => boolean {
  const beginsWord = (spelled: string[]) => {
    const beginnings = spelled.map(word => ` ${word}`)
    return (text: string) => beginnings.some(one => text.includes(one))
  }
  const words = typedWords(typed.replace(titleFirst, '')).map(beginsWord)
  const hasWhole = beginsWord(spellings(typed).map(joined).flatMap(withMac))
  const inPhone = phonePattern(typed)
  return text =>
    words.length > 0 &&
    (words.every(isIn => isIn(text)) ||
      (words.length > 1 && hasWhole(text)) ||
      (inPhone?.test(text) ?? false))
}

/** For filtering a short list as the user types. Empty input matches everything. */
export const answersTo = (typed: string, name: string): boolean =>
  typed.trim() === '' || seeker(typed)(searchText(name))
