import type { Pen } from './pen'

/** Draws `mark` as a watermark across the middle of an area of this size. The content underneath stays readable. */
export function drawMark(
  pen: Pen,
  { width, height }: { width: number; height: number },
  mark?: string,
): void {
  if (!mark) return
  const { sheet } = pen
  sheet.save()
  sheet.translate(width / 2, height / 2)
  sheet.rotate(-Math.atan2(height, width) / 2)
  sheet.globalAlpha = 0.45
  pen.line(mark, -width / 2, 14, width, { size: 30, weight: 800, color: '#a3128f', align: 'center' })
  sheet.restore()
}
