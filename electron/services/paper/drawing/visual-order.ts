import { directionOf, runsLeftwards } from './words'

/**
 * Classifies each code point: `R` for right-to-left, `L` for left-to-right, `N` for a digit, and `.` for a character that
 * can occur within a number.
 */
function kindsOf(letters: readonly string[]): string {
  let kinds = ''
  for (const letter of letters)
    if (runsLeftwards(letter)) kinds += 'R'
    else if (/\p{M}|\p{Lm}|\p{Join_C}/u.test(letter)) kinds += kinds.at(-1) ?? ' '
    else
      kinds += /\p{L}/u.test(letter) ? 'L' : /\p{N}/u.test(letter) ? 'N' : /[.,:/-]/.test(letter) ? '.' : ' '
  return kinds
}

/**
 * A line's code points in visual order. A PDF stores text in this order, and PDF readers reverse Hebrew and Arabic back
 * again. Implements the main rules of the Unicode bidirectional algorithm.
 */
export function fromLeftToRight(text: string): string[] {
  const letters = [...text]
  const kinds = kindsOf(letters)
  const turn = (from: number, length: number) =>
    letters.splice(from, length, ...letters.slice(from, from + length).reverse())
  const leftwards = directionOf(text) === 'rtl' ? /.+/g : /R([^L]*[RN])?/g
  for (const run of kinds.matchAll(leftwards)) {
    // Numbers and words in other scripts keep their order within the run, so they are reversed twice.
    for (const kept of run[0].matchAll(/L([^R]*[LN])?|N(\.?N)*/g))
      turn(run.index + kept.index, kept[0].length)
    turn(run.index, run[0].length)
  }
  return letters
}
