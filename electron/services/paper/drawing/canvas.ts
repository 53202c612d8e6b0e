import { setTimeout as delay } from 'node:timers/promises'
import type { PDFDocument, SvgCanvas } from '@napi-rs/canvas'
import { type CanvasLibrary, createFallback, type Fallback } from './fallback'
import type { FontFile } from './font-file'
import { cssFont, isSimple, registerOwnFonts } from './own-fonts'
import { fontFolders, fontsIn } from './system-fonts'
import { directionOf, plain } from './words'

/** What is drawn on: a page of a PDF or a picture. */
export type PdfPageCanvas = ReturnType<PDFDocument['beginPage']>

export interface Font {
  /** In the sheet's units. */
  size: number
  weight?: 400 | 500 | 600 | 700 | 800
  /** Between letters, in the sheet's units. In a level line, readers of a PDF take a tenth of the size for a blank. */
  spacing?: number
}

/** If a folder of fonts hangs, papers wait this long, and are then drawn with the fonts found so far. */
const searchMs = 30_000

interface Loaded {
  library: CanvasLibrary
  fallback: Fallback
  /** Resolves when the system's fonts are known. */
  searched: Promise<void>
}

let loading: Promise<Loaded> | undefined
/** Set before anybody has a sheet, because sheets come from the library. */
let loaded: Loaded

/**
 * Loads the drawing library and our fonts, and looks for the system's: once, on first use.
 * @param words all that will be written, where it is known: simple words do not wait for the system's fonts
 */
export async function loadCanvas(words?: string): Promise<CanvasLibrary> {
  loading ??= load()
  loaded = await loading
  if (words === undefined || !isSimple(plain(words))) await loaded.searched
  return loaded.library
}

async function load(): Promise<Loaded> {
  // Otherwise the library opens every font of the system as it loads, and no sale is answered meanwhile.
  process.env.DISABLE_SYSTEM_FONTS_LOAD = '1'
  const library = await import('@napi-rs/canvas')
  await registerOwnFonts(library.GlobalFonts)
  const fonts: FontFile[] = []
  const search = async () => {
    for await (const font of fontsIn(fontFolders())) fonts.push(font)
  }
  const searched = Promise.race([search(), delay(searchMs, undefined, { ref: false })])
  return { library, fallback: createFallback(library, fonts), searched }
}

/** Sets a sheet up to write `text` from its left end. @returns the text to write, with a box for each missing letter */
export function setFont(sheet: PdfPageCanvas, text: string, { size, weight = 400, spacing = 0 }: Font): string {
  const { families, shown } = loaded.fallback(text, weight)
  // The weight in `font` thickens a font that has no bold face. Only the variation selects a variable font's weight.
  sheet.font = cssFont(weight, size, families)
  sheet.fontVariationSettings = `"wght" ${weight}`
  // Ligatures and alternate shapes cannot be copied from a PDF, but other scripts need them, and letters that touch.
  sheet.textRendering = isSimple(text) ? 'optimizeSpeed' : 'auto'
  sheet.letterSpacing = `${isSimple(text) ? spacing : 0}px`
  sheet.direction = directionOf(text)
  sheet.textAlign = 'left'
  sheet.textBaseline = 'alphabetic'
  return shown
}

export const widthOf = (sheet: PdfPageCanvas, text: string, font: Font): number =>
  sheet.measureText(setFont(sheet, text, font)).width

/** A canvas that gives what is written on it as the paths of an SVG. */
export const createSvgCanvas = (width: number, height: number): SvgCanvas =>
  loaded.library.createCanvas(width, height, loaded.library.SvgExportFlag.ConvertTextToPaths)
