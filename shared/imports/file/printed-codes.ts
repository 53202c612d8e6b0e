import { isSpoiled } from './cells'
import type { Reading } from './reading'
import { Rejection } from './rejection'

/** A spreadsheet makes a date of `1-2`. */
export const isMadeDate = (cell: string): boolean =>
  /^\d{4}-\d\d-\d\d(T|$)|^\d\d?[-. ]+\p{Lu}\p{Ll}{2}$/u.test(cell)

/**
 * Reads the codes of one file. A code stays as it was printed, so `0004711` and `4711` are two. The returned function throws a
 * `Rejection` for one that a spreadsheet has spoiled.
 */
export function printedCodes(reading: Reading, codes: readonly string[]): (cell: string) => string {
  const lengths = codes.filter(code => /^\d+$/.test(code)).map(code => code.length)
  const longest = lengths.reduce((most, length) => Math.max(most, length), 0)
  const mayLackZeros =
    codes.some(code => /^0\d+$/.test(code)) ||
    lengths.filter(length => length === longest).length > lengths.length / 2
  // A spreadsheet keeps 15 digits of a number.
  const long = codes.filter(code => /^[1-9]\d{15,}$/.test(code))
  const cut = new Set(long.every(code => /^0+$/.test(code.slice(15))) ? long : [])
  const written = new Set(codes)
  return cell => {
    // A barcode font needs the stars, and a database adds `.0`.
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

/** Tells a remark such as `lost` or `see 12` from the codes beside it, if most of those have digits. */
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

/** Such as `G110-G112`, `G110, G115` or `G110 (lost)`. Other codes have a hyphen between two numbers too, but not between two so near. */
function isMoreThanCode(cell: string): boolean {
  if (/\d ?[,;&] ?\w{0,4}\d{3}|\(.*\)/.test(cell)) return true
  const [, , first, last] = /^(\p{L}+ ?)(\d\d?) ?(?:[-–]|to) ?\1(\d+)$/iu.exec(cell) ?? []
  if (Number(last) > Number(first)) return true
  const [, letters, from = '', end = ''] = /^(\D*)(\d{3,}) ?(?:[-–/]|to) ?(?:\1)?(\d{2,})$/i.exec(cell) ?? []
  // `GV026/27` names only the last digits again.
  const to = letters && cell.includes('/') ? from.slice(0, -end.length) + end : end
  return from.length === to.length && Number(to) > Number(from) && Number(to) - Number(from) < rangeAtMost
}

/** The same, unless a slash is part of most codes of the file, as in `GV012/26`. */
export function severalAmong(codes: readonly string[]): (cell: string) => boolean {
  const isOfOneCode = /^\D+\d+\/\d\d$/
  const isUsual = 2 * codes.filter(code => isOfOneCode.test(code)).length > codes.length
  return cell => !(isUsual && isOfOneCode.test(cell)) && isMoreThanCode(cell)
}
