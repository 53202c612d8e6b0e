const graphemes = new Intl.Segmenter('en', { granularity: 'grapheme' })

/** No document has room for longer text, so the rest is not even measured. */
const mostUnits = 1_000
const ellipsis = '…'

/** The width of a text in the medium's units: dots, points or columns. */
export type Measure = (text: string) => number

/** Makes a text safe to print: one line, without control characters. */
export function plain(text: string): string {
  return text.replace(/[\p{Cc}\p{Zl}\p{Zp}\s]+/gu, ' ').trim()
}

/** Splits a text into graphemes, the smallest units that must stay whole. A family emoji is one grapheme. */
export function lettersOf(text: string): string[] {
  const letters = Array.from(graphemes.segment(text.slice(0, mostUnits)), ({ segment }) => segment)
  // Truncating a very long text may have split its last grapheme.
  return text.length > mostUnits ? letters.slice(0, -1) : letters
}

/** Truncates `text` to `width`, adding an ellipsis if anything is cut off. */
export function fitted(text: string, width: number, measure: Measure): string {
  const whole = plain(text)
  if (whole.length <= mostUnits && measure(whole) <= width) return whole
  const letters = lettersOf(whole)
  let [fits, tooMany] = [0, letters.length + 1]
  while (tooMany - fits > 1) {
    const middle = (fits + tooMany) >> 1
    if (measure(shortened(letters, middle)) <= width) fits = middle
    else tooMany = middle
  }
  return shortened(letters, fits)
}

const shortened = (letters: readonly string[], count: number) =>
  `${letters.slice(0, count).join('').trimEnd()}${ellipsis}`

/** Wraps `text` to `width`, breaking between words where possible. Returns up to `most` lines, truncating the last. */
export function wrapped(text: string, width: number, most: number, measure: Measure): string[] {
  const lines: string[] = []
  let rest = plain(text)
  while (rest !== '' && lines.length < most - 1) {
    const line = firstLine(rest, width, measure)
    if (line.length === rest.length) break
    lines.push(line.trimEnd())
    rest = rest.slice(line.length).trimStart()
  }
  return rest === '' ? lines : [...lines, fitted(rest, width, measure)]
}

/** As much of `text` as fits on one line. Only a word that is too long for a whole line is split. */
function firstLine(text: string, width: number, measure: Measure): string {
  if (text.length <= mostUnits && measure(text) <= width) return text
  const letters = lettersOf(text)
  let [fits, tooMany] = [1, letters.length + 1]
  while (tooMany - fits > 1) {
    const middle = (fits + tooMany) >> 1
    if (measure(letters.slice(0, middle).join('').trimEnd()) <= width) fits = middle
    else tooMany = middle
  }
  const line = letters.slice(0, fits).join('')
  const space = text[line.length] === ' ' ? line.length : line.lastIndexOf(' ')
  return space > 0 ? text.slice(0, space) : line
}

/** Whether a character belongs to a right-to-left script. Arabic digits do not. */
export const runsLeftwards = (letter: string): boolean =>
  /(?!\p{Nd})[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}]/u.test(
    letter,
  )

/** The direction of a text, taken from its first letter. */
export function directionOf(text: string): 'ltr' | 'rtl' {
  const [first = ''] = /\p{L}/u.exec(text) ?? []
  return runsLeftwards(first) ? 'rtl' : 'ltr'
}
