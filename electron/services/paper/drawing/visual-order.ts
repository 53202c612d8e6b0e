import { directionOf, runsLeftwards } from './words'

/** One character per code point: `R` is right-to-left, `L` is left-to-right, `N` is a digit, and `.` may be in a number. */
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
 * The code points of a line in visual order. A PDF stores them this way, and its readers reverse Hebrew and Arabic again.
 * Implements the main rules of the Unicode bidirectional algorithm.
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
