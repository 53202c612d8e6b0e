import type { Font, PdfPageCanvas } from './canvas'
import { addHiddenText, type HiddenText } from './hidden-text'
import { outlineOf } from './outline'
import { objectsOf, type PdfObjects, packed, unpacked } from './pdf-objects'

interface ShapedLine {
  text: string
  font: Font
  width: number
}

/**
 * Handles lines of PDF text that are rotated, that have joined or reordered letters, or that use system fonts. The
 * drawing library would make such lines impossible to copy, and would embed many megabytes of fonts. Instead, it draws a
 * placeholder for each line, which is later replaced by glyph outlines and hidden text.
 */
export interface ShapedLines {
  /** Draws the placeholder for a line. The line will have the sheet's current colour. */
  add(sheet: PdfPageCanvas, line: ShapedLine, x: number, y: number): void
  writeInto(pdf: Buffer): Promise<Buffer>
}

/** A placeholder is a rectangle of this height. Its width encodes the line number, starting at 1. */
const markHeight = 1 / 1_024
const marks = /^0 0 (\d+) \.0009765625 re\nf$/gm

export function createShapedLines(): ShapedLines {
  /** The tickets of an order share most of their lines, so the document stores each line once. */
  const lines = new Map<string, ShapedLine & { number: number }>()
  return {
    add(sheet, line, x, y) {
      const key = JSON.stringify(line)
      const { number = lines.size + 1 } = lines.get(key) ?? {}
      lines.set(key, { ...line, number })
      sheet.save()
      sheet.translate(x, y)
      sheet.fillRect(0, 0, number, markHeight)
      sheet.restore()
    },
    writeInto: pdf => replaceMarks(objectsOf(pdf), [...lines.values()]),
  }
}

async function replaceMarks(objects: PdfObjects, lines: readonly ShapedLine[]): Promise<Buffer> {
  const { bodies, add } = objects
  const hidden = await addHiddenText(
    objects,
    lines.map(({ text }) => text),
  )
  const operators: string[] = []
  let forms = ''
  for (const [n, { text, font, width }] of lines.entries()) {
    const form = await packed(
      outlineOf(text, font),
      '/Type /XObject /Subtype /Form /BBox [-100 -100 2000 100]',
    )
    forms += `/Line${n} ${add(form)} `
    operators.push(`/Line${n} Do ${hidden.write(text, font.size, width)}`)
  }
  const pages = [...bodies].filter(([, body]) => body.startsWith('<</Type /Page\n'))
  // A page can have only one list of external objects, so its images join the shared one.
  const images = new Set(pages.flatMap(([, page]) => page.match(/\/X\d+ \d+ 0 R/g) ?? []))
  const allForms = add(`<<${forms}${[...images].join(' ')}>>`)
  for (const [id, page] of pages) {
    const contentId = Number(/\/Contents (\d+)/.exec(page)?.[1])
    const content = await unpacked(bodies.get(contentId) ?? '')
    const written = content.replace(marks, (_, number) => operators[number - 1] ?? '')
    bodies.set(contentId, await packed(`${blankAcross(page, hidden)}\n${written}`))
    // Every page has fonts, because it shows the order number.
    const withoutImages = page.replace(/\/XObject <<[^>]*>>/, '')
    bodies.set(id, withoutImages.replace('/Font <<', `/XObject ${allForms}\n/Font <<${hidden.fonts}`))
  }
  return objects.toBuffer()
}

/**
 * A hidden space across the bottom of a page. If a page's text covers more of its height than its width, Chromium's
 * reader assumes vertical writing and copies each letter as a separate line.
 */
function blankAcross(page: string, hidden: HiddenText): string {
  const width = Number(/\/MediaBox \[0 0 ([\d.]+)/.exec(page)?.[1])
  return `q 1 0 0 -1 0 2 cm ${hidden.write(' ', 2, width)} Q`
}
