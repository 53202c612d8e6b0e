import { type PdfObjects, packed } from './pdf-objects'
import { fromLeftToRight } from './visual-order'

/** Invisible text, as on a scanned page, which PDF readers can select, search and copy. */
export interface HiddenText {
  /** The entries to add to a page's font resources. */
  fonts: string
  /** The operators that draw a line of text from the origin, stretched to `width`. */
  write(text: string, size: number, width: number): string
}

/** A font's character codes are one byte long and start at 1. */
const lettersInFont = 255
const codeOf = (n: number) => `<${((n % lettersInFont) + 1).toString(16).padStart(2, '0')}>`
/**
 * A glyph's width, in thousandths of its height. The space is narrower, so that PDF readers do not mistake it for a
 * column gap between wide letters.
 */
const widthOf = (letter: string) => (letter === ' ' ? 250 : 500)
const fontOf = (n: number) => `/Hidden${Math.floor(n / lettersInFont)}`

/** Adds fonts to a PDF that cover these texts and the space character. */
export async function addHiddenText(objects: PdfObjects, texts: readonly string[]): Promise<HiddenText> {
  // Poppler infers a font's size from the width of its first glyph, so the first glyph must not be the space.
  const letters = [...new Set(`x ${texts.join('')}`)]
  let fonts = ''
  for (let from = 0; from < letters.length; from += lettersInFont)
    fonts += `${fontOf(from)} ${await addFont(objects, letters.slice(from, from + lettersInFont))} `
  return {
    fonts,
    write(text, size, width) {
      const shown = fromLeftToRight(text)
      const runs: { font: string; codes: string }[] = []
      for (const n of shown.map(letter => letters.indexOf(letter))) {
        const last = runs.at(-1)
        if (last?.font === fontOf(n)) last.codes += codeOf(n)
        else runs.push({ font: fontOf(n), codes: codeOf(n) })
      }
      const operators = runs.map(({ font, codes }) => `${font} ${size.toFixed(2)} Tf [${codes}] TJ`)
      const unstretched = shown.reduce((sum, letter) => sum + (size * widthOf(letter)) / 1_000, 0)
      const percent = (100 * width) / unstretched
      return `q BT ${percent.toFixed(2)} Tz 1 0 0 -1 0 0 Tm ${operators.join(' ')} ET Q`
    },
  }
}

/** A font with empty glyphs. Source: ISO 32000-1, 9.6.5 and 9.10.3. */
async function addFont({ add }: PdfObjects, letters: readonly string[]): Promise<string> {
  const meanings = letters.map((letter, n) => {
    const utf16 = Buffer.from(letter, 'utf16le').swap16().toString('hex')
    return `1 beginbfchar ${codeOf(n)} <${utf16}> endbfchar`
  })
  const toUnicode = await packed(`/CIDInit /ProcSet findresource begin 12 dict begin begincmap
/CMapName /Hidden def /CMapType 2 def 1 begincodespacerange <00> <ff> endcodespacerange
${meanings.join('\n')}
endcmap CMapName currentdict /CMap defineresource pop end end`)
  const widths = letters.map(widthOf)
  let shapes = ''
  for (const width of new Set(widths))
    shapes += `/blank${width} ${add(await packed(`${width} 0 0 -200 ${width} 800 d1`))} `
  return add(`<</Type /Font /Subtype /Type3 /FontMatrix [.001 0 0 .001 0 0] /FontBBox [0 -200 500 800]
/FirstChar 1 /LastChar ${letters.length} /Widths [${widths.join(' ')}]
/Encoding <</Differences [1 ${widths.map(width => `/blank${width}`).join(' ')}]>>
/CharProcs <<${shapes}>> /ToUnicode ${add(toUnicode)}>>`)
}
