import { createCanvas, type SKRSContext2D } from '@napi-rs/canvas'
import jsQR from 'jsqr'
import { encodeQR } from 'qr'
import type { PrinterCommand } from './decode'

/** A printed sheet, cut from the roll. */
export interface FakePrintout {
  /** The lines printed in the printer's own font. */
  lines: string[]
  /** The contents of the QR codes on the sheet, decoded from its image as a camera would. */
  code: string | undefined
  /** How many lines were sent as images. */
  pictures: number
  /** Whether every line, picture and code fits the width of the paper. */
  fits: boolean
  /** An image of the sheet. */
  png: Buffer
}

const lineHeight = 30
const letterWidth = 12
const margin = 24
/** The Windows-1252 characters from 0x80 to 0x9f. Node's own decoder treats this range as Latin-1. */
const page = '€�‚ƒ„…†‡ˆ‰Š‹Œ�Ž��‘’“”•–—˜™š›œ�žŸ'
const western = (byte: number) =>
  byte >= 0x80 && byte < 0xa0 ? page[byte - 0x80] : String.fromCharCode(byte)
/** The printer's first code page. The horizontal line is the only box-drawing character used. */
const boxes = (byte: number) => (byte < 0x80 ? String.fromCharCode(byte) : byte === 0xc4 ? '─' : '�')

/** Simulates paper that is `dots` wide. Commands print on the same sheet until it is cut. */
export function createPaper(dots: number) {
  let drawn: { height: number; draw(sheet: SKRSContext2D, y: number): void }[] = []
  let lines: string[] = []
  let line: { text: string; size: number; bold: boolean; invert: boolean; x: number }[] = []
  let pictures = 0
  let widest = 0
  let letters: (byte: number) => string | undefined = boxes
  let style = { size: 1, bold: false, invert: false, align: 0 }
  const plain = { ...style }

  const feed = () => {
    const pieces = line
    const { align } = style
    line = []
    if (pieces.length > 0) lines.push(pieces.map(({ text }) => text).join(''))
    const width = pieces.reduce((sum, { text, size }) => sum + text.length * size * letterWidth, 0)
    widest = Math.max(widest, width)
    const height = Math.max(1, ...pieces.map(({ size }) => size)) * lineHeight
    drawn.push({
      height,
      draw(sheet, y) {
        let x = align === 1 ? (dots - width) / 2 : align === 2 ? dots - width : 0
        for (const { text, size, bold, invert } of pieces) {
          for (const letter of text) {
            if (invert) sheet.fillRect(margin + x, y, size * letterWidth, height)
            sheet.fillStyle = invert ? '#ffffff' : '#141414'
            sheet.font = `${bold ? 'bold ' : ''}${size * 20}px "DejaVu Sans Mono", monospace`
            sheet.fillText(letter, margin + x, y + height - size * 8, size * letterWidth)
            sheet.fillStyle = '#141414'
            x += size * letterWidth
          }
        }
      },
    })
  }

  const code = (text: string, module: number) => {
    const rows = encodeQR(text, 'raw', { ecc: 'medium', border: 4 })
    widest = Math.max(widest, rows.length * module)
    const { align } = style
    drawn.push({
      height: rows.length * module,
      draw(sheet, y) {
        const left = margin + (align === 1 ? (dots - rows.length * module) / 2 : 0)
        for (const [n, row] of rows.entries())
          for (const [x, dark] of row.entries())
            if (dark) sheet.fillRect(left + x * module, y + n * module, module, module)
      },
    })
  }

  const picture = ({ columns, rows, dots: bits }: Extract<PrinterCommand, { does: 'picture' }>) => {
    pictures++
    widest = Math.max(widest, columns * 8)
    drawn.push({
      height: rows,
      draw(sheet, y) {
        for (let row = 0; row < rows; row++)
          for (let x = 0; x < columns * 8; x++)
            if (((bits[row * columns + (x >> 3)] ?? 0) >> (7 - (x & 7))) & 1)
              sheet.fillRect(margin + x, y + row, 1, 1)
      },
    })
  }

  const render = (parts: typeof drawn) => {
    const height = parts.reduce((sum, part) => sum + part.height, 2 * margin)
    const canvas = createCanvas(dots + 2 * margin, height)
    const context = canvas.getContext('2d')
    context.fillStyle = '#ffffff'
    context.fillRect(0, 0, canvas.width, height)
    context.fillStyle = '#141414'
    let y = margin
    for (const part of parts) {
      part.draw(context, y)
      y += part.height
    }
    return context
  }

  /** The output since the last cut. Its image is rendered lazily. */
  const sheet = (): FakePrintout => {
    const parts = drawn
    const cut = {
      lines,
      pictures,
      fits: widest <= dots,
      get code() {
        const context = render(parts)
        const { data, width, height } = context.getImageData(
          0,
          0,
          context.canvas.width,
          context.canvas.height,
        )
        return jsQR(new Uint8ClampedArray(data), width, height)?.data
      },
      get png() {
        return render(parts).canvas.toBuffer('image/png')
      },
    }
    widest = 0
    drawn = []
    lines = []
    pictures = 0
    return cut
  }

  return {
    /** @returns the finished sheet, if the command is a cut. */
    take(command: PrinterCommand): FakePrintout | undefined {
      if (command.does === 'cut') return sheet()
      if (command.does === 'text') line.push({ ...style, text: command.bytes.map(letters).join(''), x: 0 })
      if (command.does === 'letters') letters = command.page === 16 ? western : boxes
      if (command.does === 'feed') feed()
      if (command.does === 'style') style = { ...style, ...command }
      if (command.does === 'reset') style = { ...plain }
      if (command.does === 'code') code(command.text, command.module)
      if (command.does === 'picture') picture(command)
      return undefined
    },
  }
}
