import { createSvgCanvas, type Font, setFont } from './canvas'

/** The library clips anything outside its canvas, so the line starts this far from the edges. */
const margin = 100

/** The PDF operators that fill the glyph outlines of a line of text starting at the origin. */
export function outlineOf(text: string, font: Font): string {
  const canvas = createSvgCanvas(20 * margin, 2 * margin)
  const sheet = canvas.getContext('2d')
  sheet.fillText(setFont(sheet, text, font), margin, margin)
  const paths = String(canvas.getContent()).matchAll(/ d="([^"]+)"/g)
  return Array.from(paths, ([, path = '']) => `${operatorsOf(path)}f\n`).join('')
}

const operators: Record<string, string> = { M: 'm', L: 'l', Q: 'c', C: 'c', Z: 'h' }

/** Translates an SVG path. The library only uses these five commands. */
function operatorsOf(path: string): string {
  let written = ''
  let from: number[] = []
  for (const [, command = '', figures = ''] of path.matchAll(/([MLQCZ])([^MLQCZ]*)/g)) {
    const points = (figures.match(/\S+/g) ?? []).map(figure => Number(figure) - margin)
    const to = points.slice(-2)
    // PDF only has cubic curves. Their control points lie two thirds of the way from each end to the quadratic control
    // point.
    const control = (end: number[]) => end.map((value, n) => (value + 2 * (points[n] ?? 0)) / 3)
    const all = command === 'Q' ? [...control(from), ...control(to), ...to] : points
    written += `${all.map(value => `${value.toFixed(2)} `).join('')}${operators[command]}\n`
    from = to
  }
  return written
}
