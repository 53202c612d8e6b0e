import { type PdfObjects, packed } from './pdf-objects'
import { fromLeftToRight } from './visual-order'

/** Text that nobody sees, as a scanned page has it. Readers of the PDF select, search and copy it. */
export interface HiddenText {
  /** The entries that a page needs among its fonts. */
  fonts: string
  /** The operators that write a line from the origin, stretched to its width. */
  write(text: string, size: number, width: number): string
}

/** A font's codes have one byte, and begin at 1. */
const lettersInFont = 255
const codeOf = (n: number) => `<${((n % lettersInFont) + 1).toString(16).padStart(2, '0')}>`
/** In thousandths of the height. Among wide letters, readers would take a blank as wide as they for a gap between columns. */
const widthOf = (letter: string) => (letter === ' ' ? 250 : 500)
const fontOf = (n: number) => `/Hidden${Math.floor(n / lettersInFont)}`

/** Adds the fonts that these texts and a blank need to a PDF. */
export async function addHiddenText(objects: PdfObjects, texts: readonly string[]): Promise<HiddenText> {
  // Poppler tells a font's size by the width of its first letter, so that must not be the blank.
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

/** A font whose letters are blank. Source: ISO 32000-1, 9.6.5 and 9.10.3. */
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
