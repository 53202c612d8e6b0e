import { isSpoiled } from './cells'
import type { Reading } from './reading'
import { Rejection } from './rejection'

/** Spreadsheets convert values such as `1-2` to dates. */
export const isMadeDate = (cell: string): boolean =>
  /^\d{4}-\d\d-\d\d(T|$)|^\d\d?[-. ]+\p{Lu}\p{Ll}{2}$/u.test(cell)

/**
 * Reads the codes in one file. Codes are kept as printed, so `0004711` and `4711` are different. The returned function
 * throws a `Rejection` for a code that a spreadsheet has corrupted.
 */
export function printedCodes(reading: Reading, codes: readonly string[]): (cell: string) => string {
  const lengths = codes.filter(code => /^\d+$/.test(code)).map(code => code.length)
  const longest = lengths.reduce((most, length) => Math.max(most, length), 0)
  const mayLackZeros =
    codes.some(code => /^0\d+$/.test(code)) ||
    lengths.filter(length => length === longest).length > lengths.length / 2
  // Spreadsheets keep only 15 significant digits.
  const long = codes.filter(code => /^[1-9]\d{15,}$/.test(code))
  const cut = new Set(long.every(code => /^0+$/.test(code.slice(15))) ? long : [])
  const written = new Set(codes)
  return cell => {
    // Strip the asterisks that barcode fonts need and the `.0` that databases add.
    const code = cell.replace(/^\*([^*]+)\*$|^(\d+)\.0$/, '$1$2')
    if (
      isSpoiled(code) ||
      isMadeDate(code) ||
      (cut.has(code) && reading.ask('cut-digits', code) === 'spoiled')
    )
      throw new Rejection('spoiled', code)
    const padded = code.padStart(longest, '0')
    const isShort = mayLackZeros && /^[1-9]\d*$/.test(code) && padded !== code
    return isShort && reading.ask('lost-zeros', code) === 'pad' && !written.has(padded) ? padded : code
  }
}

/** Distinguishes remarks such as `lost` or `see 12` from real codes, provided most codes contain digits. */
export function remarksAmong(codes: readonly string[]): (cell: string) => boolean {
  const numbered = codes.filter(code => /\d/.test(code))
  const hasLetters = new Set(numbered.flatMap(code => (/^\p{L}*\d+$/u.test(code) ? [] : code.length)))
  return cell =>
    /\(.*\)|\b(see|void|lost|was|now|cancel+ed|reprint(ed)?)\b/i.test(cell) ||
    (2 * numbered.length >= codes.length &&
      !/\d/.test(cell) &&
      ((!hasLetters.has(cell.length) && /^\p{Lu}?[\p{Ll}-]+$/u.test(cell)) ||
        /\p{Ll} |^(TB[AC]|COBO)$/u.test(cell)))
}

const rangeAtMost = 20

/**
 * Matches `G110-G112`, `G110, G115` or `G110 (lost)`. A single code can also contain two hyphenated numbers, but they are
 * never as close in value as the ends of a range.
 */
function isMoreThanCode(cell: string): boolean {
  if (/\d ?[,;&] ?\w{0,4}\d{3}|\(.*\)/.test(cell)) return true
  const [, , first, last] = /^(\p{L}+ ?)(\d\d?) ?(?:[-–]|to) ?\1(\d+)$/iu.exec(cell) ?? []
  if (Number(last) > Number(first)) return true
  const [, letters, from = '', end = ''] = /^(\D*)(\d{3,}) ?(?:[-–/]|to) ?(?:\1)?(\d{2,})$/i.exec(cell) ?? []
  // `GV026/27` repeats only the last digits.
  const to = letters && cell.includes('/') ? from.slice(0, -end.length) + end : end
  return from.length === to.length && Number(to) > Number(from) && Number(to) - Number(from) < rangeAtMost
}

/** Like `isMoreThanCode`, but allows a slash if most codes in the file have one, as in `GV012/26`. */
export function severalAmong(codes: readonly string[]): (cell: string) => boolean {
  const isOfOneCode = /^\D+\d+\/\d\d$/
  const isUsual = 2 * codes.filter(code => isOfOneCode.test(code)).length > codes.length
  return cell => !(isUsual && isOfOneCode.test(cell)) && isMoreThanCode(cell)
}
