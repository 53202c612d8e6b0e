import { setTimeout as delay } from 'node:timers/promises'
import type { PDFDocument, SvgCanvas } from '@napi-rs/canvas'
import { canvasLibrary } from '../../../platform/canvas-library'
import { type CanvasLibrary, createFallback, type Fallback } from './fallback'
import type { FontFile } from './font-file'
import { cssFont, isSimple, registerOwnFonts } from './own-fonts'
import { fontFolders, fontsIn } from './system-fonts'
import { directionOf, plain } from './words'

/** The drawing surface: a PDF page or an image. */
export type PdfPageCanvas = ReturnType<PDFDocument['beginPage']>

export interface Font {
  /** In the sheet's units. */
  size: number
  weight?: 400 | 500 | 600 | 700 | 800
  /** Letter spacing, in the sheet's units. In horizontal text, PDF readers treat a tenth of the font size as a space. */
  spacing?: number
}

/** If reading a font folder hangs, documents wait this long and are then drawn with the fonts found so far. */
const searchMs = 30_000

interface Loaded {
  library: CanvasLibrary
  fallback: Fallback
  /** Resolves when the system's fonts have been scanned. */
  searched: Promise<void>
}

let loading: Promise<Loaded> | undefined
/** Always set before a sheet exists, because sheets come from the library. */
let loaded: Loaded

/**
 * Loads the drawing library and our fonts, and scans for system fonts. This happens once, on first use.
 * @param words all the text to be drawn, if known; simple text does not wait for the system fonts
 */
export async function loadCanvas(words?: string): Promise<CanvasLibrary> {
  loading ??= load()
  loaded = await loading
  if (words === undefined || !isSimple(plain(words))) await loaded.searched
  return loaded.library
}

async function load(): Promise<Loaded> {
  const library = await canvasLibrary()
  await registerOwnFonts(library.GlobalFonts)
  const fonts: FontFile[] = []
  const search = async () => {
    for await (const font of fontsIn(fontFolders())) fonts.push(font)
  }
  const searched = Promise.race([search(), delay(searchMs, undefined, { ref: false })])
  return { library, fallback: createFallback(library, fonts), searched }
}

/** Prepares a sheet for drawing `text` from its left edge. @returns the text to draw, with a box for each missing character */
export function setFont(
  sheet: PdfPageCanvas,
  text: string,
  { size, weight = 400, spacing = 0 }: Font,
): string {
  const { families, shown } = loaded.fallback(text, weight)
  // The weight in `font` synthesises bold for a font without a bold face. A variable font's weight is only set by the
  // variation settings.
  sheet.font = cssFont(weight, size, families)
  sheet.fontVariationSettings = `"wght" ${weight}`
  // Ligatures and alternate glyphs cannot be copied from a PDF, so simple text avoids them. Other scripts need them, and
  // their letters must join.
  sheet.textRendering = isSimple(text) ? 'optimizeSpeed' : 'auto'
  sheet.letterSpacing = `${isSimple(text) ? spacing : 0}px`
  sheet.direction = directionOf(text)
  sheet.textAlign = 'left'
  sheet.textBaseline = 'alphabetic'
  return shown
}

export const widthOf = (sheet: PdfPageCanvas, text: string, font: Font): number =>
  sheet.measureText(setFont(sheet, text, font)).width

/** A canvas that outputs its text as SVG paths. */
export const createSvgCanvas = (width: number, height: number): SvgCanvas =>
  loaded.library.createCanvas(width, height, loaded.library.SvgExportFlag.ConvertTextToPaths)
