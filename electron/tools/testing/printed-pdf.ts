import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import jsQR from 'jsqr'

/** A page as it comes out of a thermal printer. */
export interface PrintedPage {
  /** Width and height, to the millimetre. */
  sizeMm: [number, number]
  /** The page's text without spaces, because a PDF reader can only guess where they are in rotated text. */
  text: string
  /** The scannable codes, from top to bottom. */
  codes: string[]
}

const dotsInInch = 203

/** Runs one of Poppler's programs on a PDF. */
async function run(pdf: Buffer, command: string, ...args: string[]): Promise<Buffer> {
  const running = promisify(execFile)(command, args, { encoding: 'buffer', maxBuffer: 2 ** 28 })
  running.child.stdin?.end(pdf)
  return (await running).stdout
}

/**
 * Renders a PDF as a black-and-white bitmap and reads it. Requires Poppler.
 * @param parts the number of tickets on each page
 */
export async function printedPages(pdf: Buffer, parts = 1): Promise<PrintedPage[]> {
  const texts = String(await run(pdf, 'pdftotext', '-raw', '-', '-'))
    .split('\f')
    .slice(0, -1)
  const pages: PrintedPage[] = []
  for (const [n, text] of texts.entries()) {
    const only = ['-f', String(n + 1), '-l', String(n + 1)]
    const picture = await run(pdf, 'pdftoppm', '-gray', '-r', String(dotsInInch), ...only, '-')
    const [, width = 0, height = 0] = picture.toString('latin1', 0, 20).split(/\s/).map(Number)
    const greys = picture.subarray(-width * height)
    const rows = Math.floor(height / parts)
    const codes = Array.from({ length: parts }, (_, part) => {
      const dots = new Uint32Array(greys.subarray(part * rows * width, (part + 1) * rows * width))
      const colours = dots.map(grey => (grey < 128 ? 0xff000000 : 0xffffffff))
      return jsQR(new Uint8ClampedArray(colours.buffer), width, rows)?.data ?? []
    })
    const mm = (dots: number) => Math.round((dots * 25.4) / dotsInInch)
    pages.push({ sizeMm: [mm(width), mm(height)], text: text.replace(/\s/g, ''), codes: codes.flat() })
  }
  return pages
}
