import type { DocumentLine } from '#shared/drawers/paper/index'
import { sum } from '#shared/orders/worth'
import type { HeadedDocument } from '../documents/drawer'
import { readable } from './contrast'
import { ink, type Pen, type TextStyle } from './pen'
import { beginSheet, layoutWidth, sheetOf } from './sheets'
import { wrapped } from './words'

const left = 48
const width = layoutWidth - 2 * left
const gap = 28
const column = (width - gap) / 2
/** The space at the bottom of a page that its content must leave free. */
const footHeight = 51.5
const lead = 13
const titleHeight = 22
const signersHeight = 64
/** The distance between signature lines that are stacked beside a summary. */
const signerStep = 38
const small: TextStyle = { size: 8, color: ink.faint }

const looks: Record<NonNullable<DocumentLine['look']> | 'plain', TextStyle> = {
  plain: { size: 9 },
  head: { size: 9, weight: 600 },
  sum: { size: 9, weight: 700 },
  text: { size: 8.5, color: ink.soft },
  code: { size: 8, color: ink.soft },
}

/** The number of columns and the scale for the sections. */
interface DrawerPageLayout {
  columns: number
  scale: number
}

/** The first layout that fits on one page is used. */
const layouts = [
  { columns: 2, scale: 1 },
  { columns: 3, scale: 0.85 },
  { columns: 3, scale: 0.72 },
] as const satisfies DrawerPageLayout[]

const columnOf = ({ columns, scale }: DrawerPageLayout) => (width - (columns - 1) * gap * scale) / columns

/** A positioned section title or line. */
type PositionedLine = { page: number; x: number; y: number } & ({ title: string } | { line: DocumentLine })

/**
 * Draws a cash drawer document on one page, with signature lines. Only the details of a very long shift overflow onto
 * further pages. `nextPage` returns a pen for each page.
 */
export function drawDrawerPaper(nextPage: () => Pen, paper: HeadedDocument): void {
  let page = 1
  let pen = beginPage(nextPage(), paper, page)
  const top = drawHead(pen, paper)
  const layout =
    layouts.find(layout => paper.keepsSize || place(pen, paper, top, layout).at(-1)?.page === 1) ?? layouts[2]
  const placed = place(pen, paper, top, layout)
  const lowest = Math.max(top, ...placed.flatMap(item => (item.page === 1 ? item.y + lead : [])))
  if (!paper.summary)
    for (const [n, signer] of paper.signers.entries())
      drawSigner(pen, signer, left + n * (column + gap), lowest + 48)
  for (const own of placed) {
    if (own.page > page) pen = beginPage(nextPage(), paper, ++page)
    if ('title' in own) drawTitle(pen, own, layout)
    else drawLine(pen, own, layout)
  }
}

function place(
  pen: Pen,
  { venue, sections, signers, summary }: HeadedDocument,
  top: number,
  layout: DrawerPageLayout,
): PositionedLine[] {
  const { columns, scale } = layout
  const heightOf = (line: DocumentLine) => rowsOf(pen, line, layout).length * lead * scale
  const heights = sections.map(({ lines }) => sum(lines.map(heightOf)) + (titleHeight + 6) * scale)
  /** Balance the columns of a short document. */
  const even = top + sum(heights) / columns
  const placed: PositionedLine[] = []
  let [page, at, y] = [1, 0, top]
  const bottom = sheetOf(venue).height - footHeight
  const isFull = (height: number) =>
    y + height > bottom - (page === 1 && signers.length > 0 && !summary ? signersHeight : 0)
  const nextColumn = () => {
    at = (at + 1) % columns
    if (at === 0) page++
    y = page === 1 ? top : 56
  }
  const put = (what: { title: string } | { line: DocumentLine }, height: number) => {
    placed.push({ page, x: left + at * (columnOf(layout) + gap * scale), y, ...what })
    y += height
  }
  for (const [n, { title, lines }] of sections.entries()) {
    const height = heights[n] ?? 0
    const isPastEven = page === 1 && at < columns - 1 && y > top && y + height / 2 > even
    // A long section starts at the current position and continues in the next column.
    if (isPastEven || isFull(Math.min(height, 120))) nextColumn()
    put({ title }, (titleHeight - 4) * scale)
    for (const line of lines) {
      if (isFull(heightOf(line) + (line.look === 'head' ? lead : 0))) {
        nextColumn()
        put({ title }, (titleHeight - 4) * scale)
      }
      put({ line }, heightOf(line))
    }
    y += 10 * scale
  }
  return placed
}

function beginPage(pen: Pen, { venue, title, number, copy }: HeadedDocument, page: number): Pen {
  beginSheet(pen, venue)
  const y = sheetOf(venue).height - 28
  pen.line(venue.name, left, y, column, small)
  const name = [copy, `${title} ${number}`, page].filter(Boolean).join('  ·  ')
  pen.line(name, left, y, width, { ...small, align: 'right' })
  return pen
}

function drawSigner(pen: Pen, signer: string, x: number, y: number): void {
  pen.rule(x, y, column, ink.strong)
  pen.line(signer, x, y + 12, column, small)
}

/** Draws the summary with the signature lines beside it. @returns their height */
function drawSummary(pen: Pen, summary: DocumentLine[], signers: string[], top: number): number {
  const layout = { columns: 2, scale: 1.15 }
  const step = lead * layout.scale
  for (const [n, line] of summary.entries())
    drawLine(pen, { page: 1, x: left, y: top + 8 + n * step, line }, layout)
  for (const [n, signer] of signers.entries())
    drawSigner(pen, signer, left + column + gap, top + 18 + n * signerStep)
  return Math.max(summary.length * step, signers.length * signerStep) + 8
}

function drawHead(pen: Pen, paper: HeadedDocument): number {
  const { venue, issuer, title, number, copy, remarks, summary, signers, facts } = paper
  pen.line(venue.name, left, 56, width * 0.6, { size: 17, smallest: 7, weight: 800, spacing: -0.2 })
  pen.line(title, left, 56, width, { size: 17, weight: 700, align: 'right', color: readable(venue.accent) })
  pen.line(copy ? `${copy} · ${number}` : number, left, 74, width, { size: 12, weight: 700, align: 'right' })
  let y = 72
  for (const line of [...(venue.address ? [venue.address] : []), ...issuer]) {
    pen.line(line, left, y, width * 0.6, { size: 9.5, color: ink.faint })
    y += lead
  }
  y = Math.max(y, 84) + 10
  for (const remark of remarks) {
    pen.line(remark, left, y, width, { size: 10, weight: 600 })
    y += 15
  }
  if (summary) y += drawSummary(pen, summary, signers, y)
  const rows = Math.ceil(facts.length / 2)
  pen.box(left - 8, y - 4, width + 16, rows * lead + 14, ink.ground, 4)
  for (const [n, { label, value = '' }] of facts.entries()) {
    const [x, foot] = [n < rows ? left : left + column + gap, y + 12 + (n % rows) * lead]
    const taken = pen.line(label, x, foot, column, { size: 9, color: ink.faint }) + 10
    pen.line(value, x + taken, foot, column - taken, { size: 9, weight: 500, align: 'right' })
  }
  return y + rows * lead + 34
}

function drawTitle(
  pen: Pen,
  { title, x, y }: PositionedLine & { title: string },
  layout: DrawerPageLayout,
): void {
  pen.line(title.toUpperCase(), x, y, columnOf(layout), {
    ...small,
    size: 8 * layout.scale,
    weight: 700,
    spacing: 0.5,
  })
  pen.rule(x, y + 5 * layout.scale, columnOf(layout))
}

function styleOf({ look }: DocumentLine, { scale }: DrawerPageLayout): TextStyle {
  const style = looks[look ?? 'plain']
  return { ...style, size: style.size * scale }
}

/** A line's label, wrapped to the space left by its value. */
function rowsOf(pen: Pen, line: DocumentLine, layout: DrawerPageLayout): string[] {
  const { label, count, value, look } = line
  if (look === 'code') return label.match(/.{1,32}/g) ?? []
  const style = styleOf(line, layout)
  const room = columnOf(layout) - (value ? pen.measure(value, style) + 8 : 0)
  return wrapped(count ? `${count} × ${label}` : label, room, 20, text => pen.measure(text, style))
}

function drawLine(
  pen: Pen,
  { line, x, y }: PositionedLine & { line: DocumentLine },
  layout: DrawerPageLayout,
): void {
  const style = styleOf(line, layout)
  for (const [n, row] of rowsOf(pen, line, layout).entries())
    pen.line(row, x, y + n * lead * layout.scale, columnOf(layout), { ...style, align: 'left' })
  if (line.value) pen.line(line.value, x, y, columnOf(layout), { ...style, align: 'right' })
}
