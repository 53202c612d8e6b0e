/** Letters that Unicode does not decompose, as people type them on a keyboard that lacks them. */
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

/** Normalises a text for searching: lower case, no accents, one space for anything but letters and digits. */
export function folded(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}+/gu, '')
    .replace(unusual, letter => plainLetters[letter] ?? letter)
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
}

/** `folded` without spaces: `XMAS-2026 nk` is `xmas2026nk`. Two codes with the same result are the same code. */
export const joined = (text: string): string => folded(text).replaceAll(' ', '')

/** Each word of a name joined with the words after it, so that both `oconnor` and `connor` find O’Connor. */
export function wordsOnwards(name: string, most = 6): string[] {
  const words = folded(name).split(' ')
  return words.map((_, n) => words.slice(n, n + most).join(''))
}

/** The words that somebody typed. Apostrophes and hyphens do not split words. */
export const typedWords = (typed: string): string[] =>
  typed
    .split(/[\s,]+/)
    .map(joined)
    .filter(Boolean)

/** The text that `seeker` searches. An address or a username matches only by its beginning. */
export function searchText(
  name: string,
  { handles = [], phone }: { handles?: string[]; phone?: string | undefined } = {},
): string {
  return [
    '',
    ...wordsOnwards(name),
    ...handles.map(joined),
    phone ? `#${phone.replace(/\D/g, '')}` : '',
  ].join(' ')
}

/** The end of a telephone number is the same with and without the country's code. */
const phoneEndDigits = 8

/**
 * Returns a test for a `searchText`: every typed word begins one of its words, or the typed digits are in its telephone
 * number.
 */
export function seeker(typed: string): (text: string) => boolean {
  const words = typedWords(typed).map(word => ` ${word}`)
  const whole = ` ${joined(typed)}`
  const digits = /^ 0*([1-9]\d{2,})$/.exec(whole)?.[1]?.slice(-phoneEndDigits)
  const inPhone = digits === undefined ? undefined : new RegExp(`#\\d*${digits}`)
  return text =>
    words.length > 0 &&
    (words.every(word => text.includes(word)) ||
      (words.length > 1 && text.includes(whole)) ||
      (inPhone?.test(text) ?? false))
}

/** For a short list that is filtered while somebody types; nothing typed keeps everything. */
export const answersTo = (typed: string, name: string): boolean =>
  typed.trim() === '' || seeker(typed)(searchText(name))
