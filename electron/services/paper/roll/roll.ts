import ReceiptPrinterEncoder, { type ImageInput } from '@point-of-sale/receipt-printer-encoder'
import { loadCanvas } from '../drawing/canvas'
import { createPen } from '../drawing/pen'
import { fitted, plain, wrapped } from '../drawing/words'
import { withoutRealTimeCommands } from './real-time'
import { type RollWidth, rollWidth } from './width'

export interface RollStyle {
  /** A multiple of the printer's built-in font size. */
  size?: 1 | 2 | 3 | 4 | 5 | 6
  bold?: boolean
  align?: 'left' | 'center' | 'right'
  invert?: boolean
}

/** Windows-1252 is the only built-in code page with Western letters and `€` that nearly all printers support. */
const ownLetters = new Set('€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ')
for (let code = 0x20; code < 0x7f; code++) ownLetters.add(String.fromCharCode(code))
for (let code = 0xa1; code <= 0xff; code++) ownLetters.add(String.fromCharCode(code))
const isOwn = (text: string) => [...text].every(letter => ownLetters.has(letter))
/** Converts to a single line, using the ASCII minus that every printer has. */
const ownForm = (text: string) => plain(text).replaceAll('−', '-')
const lettersIn = (text: string) => text.length
/** The height of one line in the printer's own font. */
const lineDots = 30

/** A value and its label. */
export interface RollField {
  name: string
  value: string
}

/** What is printed on a roll, from its top to the cut. */
export interface Roll {
  readonly width: RollWidth
  /** Set if the roll is drawn as graphics, without the printer's built-in font or cut command. */
  readonly isDrawn?: true
  /** Prints a text on at most `most` lines (default: one). */
  text(text: string, style?: RollStyle, most?: number): Promise<void>
  /** Prints a preformatted line, preserving its spaces. Characters that the printer lacks become `?`. */
  laidOut(line: string): void
  /** A full-width line in white on black. */
  banner(text: string): Promise<void>
  /** Prints two values side by side in large type, each under its label. */
  fields(left: RollField, right: RollField, size: RollStyle['size']): Promise<void>
  /** A label and a figure at opposite ends of a line. */
  pair(name: string, figure: string, style?: RollStyle): Promise<void>
  rule(): void
  space(): void
  code(text: string, module?: number): void
}

/** A roll in ESC/POS. Lines that use only the printer's built-in characters are sent as text, and all others as images. */
interface SpokenRoll extends Roll {
  /** Cuts the paper. @returns all the bytes, ready for the printer */
  cut(): Uint8Array
}

export function createRoll(width: RollWidth): SpokenRoll {
  const { columns, dots, codeModule } = rollWidth[width]
  const encoder = new ReceiptPrinterEncoder({
    language: 'esc-pos',
    columns,
    codepageMapping: 'epson',
    imageMode: 'raster',
    feedBeforeCut: 4,
    feedAfterBlock: false,
    newline: '\n',
    createCanvas: null,
  })
  encoder.initialize().codepage('windows1252')

  const write = (line: string, { size = 1, bold = false, align = 'left', invert = false }: RollStyle) => {
    encoder.align(align).size(size, size).bold(bold).invert(invert)
    encoder.line(line)
    encoder.invert(false).bold(false).size(1, 1).align('left')
  }

  /** Black dots where the canvas has ink. */
  const picture = async (draw: (pen: ReturnType<typeof createPen>) => void, lines: number, size: number) => {
    const { createCanvas } = await loadCanvas()
    const canvas = createCanvas(dots, lines * size * lineDots)
    const pen = createPen(canvas.getContext('2d'))
    pen.box(0, 0, dots, canvas.height, '#ffffff')
    draw(pen)
    const { data, width, height } = pen.sheet.getImageData(0, 0, dots, canvas.height)
    const image = { data: new Uint8ClampedArray(data), width, height } as ImageInput
    encoder.image(image, width, height, 'threshold', 140)
  }

  /** Centres text in the given number of columns. */
  const centred = (text: string, across: number) => {
    const before = Math.max(0, Math.floor((across - text.length) / 2))
    return (' '.repeat(before) + text).padEnd(across)
  }

  const pictureOf = (fields: readonly RollField[], size: 1 | 2 | 3 | 4 | 5 | 6) =>
    picture(
      pen => {
        for (const [n, { name, value }] of fields.entries()) {
          const [from, width] = [(n * dots) / 2, dots / 2]
          pen.line(name, from, lineDots - 8, width, { ...inked({}), align: 'center' })
          const foot = (size + 1) * lineDots - size * 8
          pen.line(value, from, foot, width, { ...inked({ size, bold: true }), align: 'center' })
        }
      },
      size + 1,
      1,
    )

  const roll: SpokenRoll = {
    width,
    async banner(text) {
      const whole = ownForm(text)
      if (!isOwn(whole)) return roll.text(whole, { bold: true, align: 'center' })
      write(centred(fitted(whole, columns - 2, lettersIn), columns), { bold: true, invert: true })
    },
    async fields(left, right, size = 1) {
      const half = Math.floor(columns / size / 2)
      const [one, other] = [ownForm(left.value), ownForm(right.value)]
      if (!isOwn(one + other)) return pictureOf([left, right], size)
      // If a value is too long for its half, each field gets its own line.
      if (Math.max(one.length, other.length) >= half) {
        for (const { name, value } of [left, right])
          await roll.text(`${name} ${value}`, { size, bold: true, align: 'center' }, 3)
        return
      }
      const indent = (text: string) => Math.max(0, Math.floor((half - text.length) / 2))
      const [from, then] = [indent(one), half + indent(other)]
      // A bilingual label starts further left, so that it stays in its half.
      const startOf = (at: number, name: string, end: number) =>
        Math.max(0, Math.min(at * size, end - name.length))
      const first = ' '.repeat(startOf(from, left.name, columns / 2 - 1)) + left.name
      write(first.padEnd(startOf(then, right.name, columns)) + right.name, {})
      write(' '.repeat(from).concat(one).padEnd(then) + other, { size, bold: true })
    },
    async text(text, style = {}, most = 1) {
      const { size = 1 } = style
      const whole = ownForm(text)
      if (isOwn(whole)) {
        const shown = wrapped(whole, Math.floor(columns / size), most, lettersIn)
        for (const line of shown) write(line, style)
        return
      }
      const { createCanvas } = await loadCanvas()
      const look = inked(style)
      const measuring = createPen(createCanvas(1, 1).getContext('2d'))
      const shown = wrapped(whole, dots, most, part => measuring.measure(part, look))
      await picture(
        pen => {
          for (const [n, line] of shown.entries())
            pen.line(line, 0, (n + 1) * size * lineDots - size * 8, dots, look)
        },
        shown.length,
        size,
      )
    },
    async pair(name, figure, style = {}) {
      const { size = 1 } = style
      const [left, right] = [ownForm(name), ownForm(figure)]
      if (isOwn(left + right)) {
        const across = Math.floor(columns / size)
        const shown = fitted(left, across - right.length - 1, lettersIn)
        write(shown + ' '.repeat(Math.max(1, across - shown.length - right.length)) + right, style)
        return
      }
      const look = inked(style)
      await picture(
        pen => {
          const foot = size * (lineDots - 8)
          const taken = pen.measure(right, look) + 20
          pen.line(left, 0, foot, dots - taken, { ...look, align: 'left' })
          pen.line(right, 0, foot, dots, { ...look, align: 'right' })
        },
        1,
        size,
      )
    },
    laidOut(line) {
      const own = Array.from(line, letter => (ownLetters.has(letter) ? letter : '?')).join('')
      write(own, {})
    },
    rule: () => void encoder.rule(),
    space: () => void encoder.newline(),
    code(text, module = codeModule) {
      encoder.align('center').qrcode(text, { model: 2, size: module, errorlevel: 'm' }).align('left')
    },
    cut: () => withoutRealTimeCommands(encoder.cut('partial').encode()),
  }
  return roll
}

function inked({ size = 1, bold = false, align }: RollStyle) {
  return {
    size: size * 22,
    weight: bold ? (700 as const) : (500 as const),
    color: '#000000',
    align: align ?? ('start' as const),
  }
}
