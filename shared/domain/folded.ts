/** Letters that Unicode does not take apart, as people type them without their key. */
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

/** A text as every search sees it: small letters without marks, and one space for whatever is neither letter nor figure. */
export function folded(text: string): string {
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/\p{M}+/gu, '')
    .replace(unusual, letter => plainLetters[letter] ?? letter)
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
}

/** The same as one word: `XMAS-2026 nk` is `xmas2026nk`. Two codes that agree in this are one code. */
export const joined = (text: string): string => folded(text).replaceAll(' ', '')

/** Each word of a name, run together with the words behind it: so `oconnor` and `connor` both begin a word of O’Connor. */
export function wordsOnwards(name: string, most = 6): string[] {
  const words = folded(name).split(' ')
  return words.map((_, n) => words.slice(n, n + most).join(''))
}

/** The words that somebody typed. An apostrophe or a hyphen parts none. */
export const typedWords = (typed: string): string[] =>
  typed
    .split(/[\s,]+/)
    .map(joined)
    .filter(Boolean)

/** What `seeker` looks through. An address or a username is found by its beginning only. */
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

/** Tells of a `searchText` whether every typed word begins one of its words, or the typed figures are in its telephone number. */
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
