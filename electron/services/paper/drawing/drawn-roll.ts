import type { Roll, RollStyle } from '../roll/roll'
import { type RollWidth, rollWidth } from '../roll/width'
import { loadCanvas } from './canvas'
import type { PageRenderer } from './pages'
import { createPen, modulesOf, type Pen, type TextStyle } from './pen'
import { lettersOf, wrapped } from './words'

/** A roll rendered as graphics, for a printer that uses a system driver. Measured in that printer's dots. */
export interface DrawnRoll extends Roll {
  /** Splits the roll between lines into pages of roughly equal height, none taller than `mostDots`. */
  pages(mostDots: number): { heightDots: number; draw: PageRenderer }
}

/** A full-width block that is never split by a page break. */
interface Strip {
  height: number
  draw(pen: Pen, top: number): void
}

/** The blank margin on each side of a page. */
const margin = 8
const letterDots = 21
/** Thermal printers cannot print grey. */
const [black, white] = ['#000000', '#ffffff']

const heightOf = (size: number) => size * letterDots + 9
const footOf = (size: number) => size * letterDots * 0.86 + 4
const styleOf = ({ size = 1, bold, align, invert }: RollStyle): TextStyle => ({
  size: size * letterDots,
  weight: bold ? 700 : 500,
  color: invert ? white : black,
  align: align ?? 'start',
})

export async function drawnRoll(width: RollWidth): Promise<DrawnRoll> {
  const { createCanvas } = await loadCanvas('')
  const { measure } = createPen(createCanvas(1, 1).getContext('2d'))
  const { dots, columns, codeModule } = rollWidth[width]
  const across = dots - 2 * margin
  const strips: Strip[] = []
  const add = (height: number, draw: Strip['draw'] = () => {}) => void strips.push({ height, draw })
  /** Reduces the font size if the text does not fit in `room`. */
  const shrunk = (text: string, style: TextStyle, room: number): TextStyle => ({
    ...style,
    size: style.size * Math.min(1, (0.98 * room) / measure(text, style)),
  })

  const roll: DrawnRoll = {
    width,
    isDrawn: true,
    async text(text, look = {}, most = 1) {
      const { size = 1, invert } = look
      // Capitals are wider here than in the printer's own font, but text that would fit in that font must not be
      // truncated.
      const fitsColumns = text.length * size <= columns * most
      const style = fitsColumns ? shrunk(text, styleOf(look), across * most) : styleOf(look)
      for (const line of wrapped(text, across, most, part => measure(part, style)))
        add(heightOf(size), (pen, top) => {
          if (invert) pen.box(margin, top, across, heightOf(size), black)
          pen.line(line, margin, top + footOf(size), across, style)
        })
    },
    banner: text => roll.text(text, { bold: true, invert: true, align: 'center' }),
    laidOut(line) {
      const [letters, cell] = [lettersOf(line), across / columns]
      const style = { ...styleOf({ align: 'center' }), size: 18 }
      for (let from = 0; from === 0 || from < letters.length; from += columns)
        add(heightOf(1), (pen, top) => {
          for (const [n, letter] of letters.slice(from, from + columns).entries())
            pen.line(
              letter,
              margin + (n - 1) * cell,
              top + footOf(1),
              3 * cell,
              shrunk(letter, style, cell + 2),
            )
        })
    },
    async fields(left, right, size = 1) {
      const [half, small] = [across / 2, styleOf({ align: 'center' })]
      add(heightOf(1) + heightOf(size), (pen, top) => {
        for (const [n, { name, value }] of [left, right].entries()) {
          const large = shrunk(value, styleOf({ size, bold: true, align: 'center' }), half - margin)
          pen.line(name, margin + n * half, top + footOf(1), half, small)
          pen.line(value, margin + n * half, top + heightOf(1) + footOf(size), half, large)
        }
      })
    },
    async pair(name, figure, look = {}) {
      const { size = 1 } = look
      const both = `${name} — ${figure}`
      const style =
        (name + figure).length * size < columns ? shrunk(both, styleOf(look), across) : styleOf(look)
      add(heightOf(size), (pen, top) => {
        const taken = pen.line(figure, margin, top + footOf(size), across, { ...style, align: 'right' })
        pen.line(name, margin, top + footOf(size), across - taken - 12, { ...style, align: 'left' })
      })
    },
    rule: () => add(22, (pen, top) => pen.box(margin, top + 10, across, 2, black)),
    space: () => add(18),
    code(text, module = codeModule) {
      const [size, quiet] = [modulesOf(text).length * module, 4 * module]
      add(size + 2 * quiet, (pen, top) => pen.code(text, Math.round((dots - size) / 2), top + quiet, size))
    },
    pages(mostDots) {
      const whole = sumOf(strips)
      const highest = Math.max(...strips.map(({ height }) => height))
      const room = mostDots - 2 * margin
      const wanted = whole <= room ? whole : whole / Math.ceil(whole / (room - highest))
      const pages: Strip[][] = []
      for (const strip of strips) {
        const last = pages.at(-1)
        if (last && sumOf(last) < wanted) last.push(strip)
        else pages.push([strip])
      }
      return {
        heightDots: Math.max(0, ...pages.map(sumOf)) + 2 * margin,
        draw(nextPage) {
          for (const page of pages) {
            const pen = nextPage()
            for (const [n, { draw }] of page.entries()) draw(pen, margin + sumOf(page.slice(0, n)))
          }
        },
      }
    },
  }
  return roll
}

const sumOf = (strips: readonly Strip[]) => strips.reduce((sum, { height }) => sum + height, 0)
