import type { PaperLine, PaperSection } from '#shared/drawer/paper/index'
import type { HeadedPaper } from '../documents/drawer'
import { billPage } from './bill-page'
import { ink, type Pen, type Style } from './pen'
import { wrapped } from './words'

const left = 48
const width = billPage.width - 2 * left
const gap = 28
const column = (width - gap) / 2
/** Below this a page is full. */
const bottom = 790
const lead = 13
const titleHeight = 22
const signersHeight = 64
const small: Style = { size: 8, color: ink.faint }

const looks: Record<NonNullable<PaperLine['look']> | 'plain', Style> = {
  plain: { size: 9 },
  head: { size: 9, weight: 600 },
  sum: { size: 9, weight: 700 },
  text: { size: 8.5, color: ink.soft },
  code: { size: 8, color: ink.soft },
}

/** Draws a paper of the drawer in two columns, on as many pages as it takes; `nextPage` gives a pen for each. */
export function drawDrawerPaper(nextPage: () => Pen, paper: HeadedPaper): void {
  let page = 1
  let pen = beginPage(nextPage(), paper, page)
  let top = drawHead(pen, paper)
  let [x, y, lowest] = [left, top, top]
  const turnPage = () => {
    pen = beginPage(nextPage(), paper, ++page)
    ;[x, y, top, lowest] = [left, 56, 56, 56]
  }
  const nextColumn = () => {
    if (x === left) [x, y] = [left + column + gap, top]
    else turnPage()
  }
  const heightOf = ({ lines }: PaperSection) =>
    lines.reduce((height, line) => height + rowsOf(pen, line).length * lead, titleHeight + 10)
  /** A short paper is shared evenly between its two columns. */
  const middle = top + paper.sections.reduce((height, own) => height + heightOf(own), 0) / 2

  for (const section of paper.sections) {
    const height = heightOf(section)
    const isPastMiddle = page === 1 && x === left && y > top && y + height / 2 > middle
    // A long section begins where it is, and goes on in the next column.
    if (isPastMiddle || y + Math.min(height, 180) > bottom) nextColumn()
    y = drawTitle(pen, section.title, x, y)
    for (const line of section.lines) {
      if (y + (rowsOf(pen, line).length + (line.look === 'head' ? 1 : 0)) * lead > bottom) {
        nextColumn()
        y = drawTitle(pen, section.title, x, y)
      }
      y = drawLine(pen, line, x, y)
      lowest = Math.max(lowest, y)
    }
    y += 10
  }
  if (paper.signers.length > 0 && lowest + signersHeight > bottom) turnPage()
  for (const [n, signer] of paper.signers.entries()) {
    pen.rule(left + n * (column + gap), lowest + 48, column, ink.strong)
    pen.line(signer, left + n * (column + gap), lowest + 60, column, small)
  }
}

function beginPage(pen: Pen, { house, title, number, copy }: HeadedPaper, page: number): Pen {
  pen.box(0, 0, billPage.width, billPage.height, '#ffffff')
  pen.box(0, 0, billPage.width, 8, house.accent)
  const y = billPage.height - 28
  pen.line(house.name, left, y, column, small)
  const name = [copy, `${title} ${number}`, page].filter(Boolean).join('  ·  ')
  pen.line(name, left, y, width, { ...small, align: 'right' })
  return pen
}

function drawHead(pen: Pen, { house, issuer, title, number, copy, remarks, facts }: HeadedPaper): number {
  pen.line(house.name, left, 56, width * 0.6, { size: 17, weight: 800, spacing: -0.2 })
  pen.line(title, left, 56, width, { size: 17, weight: 700, align: 'right', color: house.accent })
  pen.line(copy ? `${copy} · ${number}` : number, left, 74, width, { size: 12, weight: 700, align: 'right' })
  let y = 72
  for (const line of [...(house.address ? [house.address] : []), ...issuer]) {
    pen.line(line, left, y, width * 0.6, { size: 9.5, color: ink.faint })
    y += lead
  }
  y = Math.max(y, 84) + 10
  for (const remark of remarks) {
    pen.line(remark, left, y, width, { size: 10, weight: 600 })
    y += 15
  }
  const rows = Math.ceil(facts.length / 2)
  pen.box(left - 8, y - 4, width + 16, rows * lead + 14, ink.ground, 4)
  for (const [n, { label, value = '' }] of facts.entries()) {
    const [x, foot] = [n < rows ? left : left + column + gap, y + 12 + (n % rows) * lead]
    const taken = pen.line(label, x, foot, column, { size: 9, color: ink.faint }) + 10
    pen.line(value, x + taken, foot, column - taken, { size: 9, weight: 500, align: 'right' })
  }
  return y + rows * lead + 34
}

function drawTitle(pen: Pen, title: string, x: number, y: number): number {
  pen.line(title.toUpperCase(), x, y, column, { ...small, weight: 700, spacing: 0.5 })
  pen.rule(x, y + 5, column)
  return y + titleHeight - 4
}

/** A line's label, wrapped into the room that its value leaves. */
function rowsOf(pen: Pen, { label, count, value, look }: PaperLine): string[] {
  if (look === 'code') return label.match(/.{1,32}/g) ?? []
  const style = looks[look ?? 'plain']
  const room = column - (value ? pen.measure(value, style) + 8 : 0)
  return wrapped(count ? `${count} × ${label}` : label, room, 20, text => pen.measure(text, style))
}

function drawLine(pen: Pen, line: PaperLine, x: number, y: number): number {
  const style = looks[line.look ?? 'plain']
  const rows = rowsOf(pen, line)
  for (const [n, row] of rows.entries()) pen.line(row, x, y + n * lead, column, { ...style, align: 'left' })
  if (line.value) pen.line(line.value, x, y, column, { ...style, align: 'right' })
  return y + rows.length * lead
}
