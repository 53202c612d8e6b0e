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
 * The lines of a PDF that are turned, or whose letters join, change places or come from the system's fonts.
 * The drawing library would write them so that they cannot be copied, and add fonts of many megabytes. So it draws only
 * a mark for each, which is then replaced by the line's shapes and by its words as hidden text.
 */
export interface ShapedLines {
  /** Marks the place of a line, which gets the sheet's colour. */
  add(sheet: PdfPageCanvas, line: ShapedLine, x: number, y: number): void
  writeInto(pdf: Buffer): Promise<Buffer>
}

/** A mark is a rectangle of this height. Its width is its line's number, from 1. */
const markHeight = 1 / 1_024
const marks = /^0 0 (\d+) \.0009765625 re\nf$/gm

export function createShapedLines(): ShapedLines {
  /** The tickets of an order share most of their lines, and the document holds each once. */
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
  const allForms = add(`<<${forms}>>`)
  for (const [id, page] of bodies) {
    if (!page.startsWith('<</Type /Page\n')) continue
    const contentId = Number(/\/Contents (\d+)/.exec(page)?.[1])
    const content = await unpacked(bodies.get(contentId) ?? '')
    const written = content.replace(marks, (_, number) => operators[number - 1] ?? '')
    bodies.set(contentId, await packed(`${blankAcross(page, hidden)}\n${written}`))
    // Every page has fonts, for its order's number. None has pictures, which would be among its `XObject` too.
    bodies.set(id, page.replace('/Font <<', `/XObject ${allForms}\n/Font <<${hidden.fonts}`))
  }
  return objects.toBuffer()
}

/**
 * A hidden blank along the foot of a page. Chromium's reader takes a page whose text covers more of its height than of
 * its width for vertical writing, and would copy each letter as a line of its own.
 */
function blankAcross(page: string, hidden: HiddenText): string {
  const width = Number(/\/MediaBox \[0 0 ([\d.]+)/.exec(page)?.[1])
  return `q 1 0 0 -1 0 2 cm ${hidden.write(' ', 2, width)} Q`
}
