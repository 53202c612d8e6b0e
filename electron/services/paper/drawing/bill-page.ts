import type { BillDocument, TotalLine } from '../documents/bill'
import { wordingOf } from '../documents/wording'
import { readable } from './contrast'
import { ink, type Pen } from './pen'
import { beginSheet, layoutWidth, sheetOf } from './sheets'

const left = 56
const width = layoutWidth - 2 * left
const right = left + width
/** The space at the bottom of a page that its content must leave free. */
const footHeight = 81.5
const sums = { x: left + width * 0.5, width: width * 0.5 }
const label = { size: 8, weight: 600 as const, color: ink.faint, spacing: 0.5 }

/** Draws a receipt or an invoice on as many pages as needed. `nextPage` returns a pen for each. */
export function drawBill(nextPage: () => Pen, paper: BillDocument): void {
  const begin = (n: number) => {
    const pen = nextPage()
    beginSheet(pen, paper.venue)
    drawFoot(pen, paper, n)
    return pen
  }
  let page = 1
  let pen = begin(page)
  let y = drawHead(pen, paper)
  /** Ensures room for a block of this height, starting a new page if necessary. */
  const room = (height: number) => {
    if (y + height <= sheetOf(paper.venue).height - footHeight) return
    pen = begin(++page)
    y = 64
  }
  y = drawColumns(pen, paper, y)
  for (const item of paper.items) {
    room(100)
    y = drawItem(pen, item, y)
  }
  room(26 + 20 * (paper.sums.length + paper.taxes.length + paper.settlement.length) + 40)
  y += 10
  for (const sum of paper.sums) y = drawSum(pen, sum, y, { size: 10, color: ink.soft })
  y = drawTotal(pen, paper, y)
  for (const sum of paper.taxes) y = drawSum(pen, sum, y, { size: 9, color: ink.faint })
  if (paper.settlement.length > 0) y += 8
  for (const sum of paper.settlement) y = drawSum(pen, sum, y, { size: 10, color: ink.strong })
  if (paper.toSign) {
    room(70)
    pen.rule(left, y + 40, width / 2, ink.strong)
    pen.line(paper.toSign, left, y + 53, width / 2, { size: 9, color: ink.faint })
    y += 70
  }
  for (const { label: name, value, look } of paper.signatures ?? []) {
    if (look === 'head') y += 12
    room(look === 'head' ? 72 : 0)
    const style = { size: 8.5, color: ink.soft, weight: look === 'head' ? (700 as const) : (400 as const) }
    pen.line(value ? `${name}: ${value}` : name, left, y, width, style)
    y += 12
  }
}

function drawHead(pen: Pen, paper: BillDocument): number {
  const { text } = wordingOf(paper.venue)
  const { venue, title, number, copy, facts, billTo } = paper
  pen.line(venue.name, left, 66, width * 0.6, { size: 17, smallest: 7, weight: 800, spacing: -0.2 })
  if (venue.address) pen.line(venue.address, left, 83, width * 0.6, { size: 9.5, color: ink.faint })
  pen.line(copy ? `${title} · ${copy}` : title, left, 66, width, {
    size: 17,
    weight: 700,
    align: 'right',
    color: readable(venue.accent),
  })
  pen.line(number, left, 83, width, { size: 9.5, weight: 600, align: 'right' })
  let y = 83
  for (const line of paper.issuer)
    y = pen.lines(
      line,
      { x: left, y: y + 13, width: width * 0.7, most: 2, lead: 13 },
      { size: 9.5, color: ink.faint },
    )
  y += 45
  for (const [n, line] of billTo.entries()) {
    if (n === 0) {
      pen.line(text.billTo.toUpperCase(), left, y, width * 0.5, label)
      y += 16
    }
    y = pen.lines(
      line,
      { x: left, y, width: width * 0.5, most: 4, lead: 15 },
      { size: 10.5, weight: n === 0 ? 600 : 400 },
    )
    y += 15
  }
  if (billTo.length > 0) y += 14
  pen.rule(left, y, width)
  const column = width / facts.length
  for (const [n, { label: name, value }] of facts.entries()) {
    pen.line(name.toUpperCase(), left + n * column, y + 18, column - 10, label)
    // Slightly smaller type keeps the `PM` of a date and time.
    const fits = (10.5 * (column - 11)) / pen.measure(value, { size: 10.5, weight: 500 })
    const size = paper.venue.region ? Math.max(7, Math.min(10.5, fits)) : 10.5
    pen.line(value, left + n * column, y + 34, column - 10, { size, weight: 500 })
  }
  return y + 62
}

function drawColumns(pen: Pen, paper: BillDocument, y: number): number {
  const { text } = wordingOf(paper.venue)
  pen.box(left, y - 14, width, 22, ink.ground, 4)
  pen.line(text.quantity.toUpperCase(), left + 8, y, 30, label)
  pen.line(paper.itemsName.toUpperCase(), left + 44, y, 200, label)
  pen.line(text.each.toUpperCase(), right - 168, y, 80, { ...label, align: 'right' })
  pen.line(text.amount.toUpperCase(), right - 88, y, 80, { ...label, align: 'right' })
  return y + 26
}

function drawItem(pen: Pen, item: BillDocument['items'][number], y: number): number {
  const figure = { size: 10.5, align: 'right' as const }
  pen.line(String(item.quantity), left + 8, y, 32, { size: 10.5, weight: 600 })
  const named = pen.lines(
    item.name,
    { x: left + 44, y, width: width - 44 - 176, most: 4, lead: 13 },
    { size: 10.5, weight: 600 },
  )
  pen.line(item.each, right - 168, y, 80, { ...figure, color: ink.soft })
  pen.line(item.amount, right - 88, y, 80, { ...figure, weight: 600 })
  const at = { x: left + 44, y: named + 14, width: width - 44 - 176, most: 3, lead: 12 }
  const foot = pen.lines(item.detail, at, { size: 9, color: ink.faint })
  pen.rule(left, foot + 11, width)
  return foot + 28
}

function drawSum(
  pen: Pen,
  { name, amount }: TotalLine,
  y: number,
  style: { size: number; color: string },
): number {
  const paid = pen.measure(amount, style)
  pen.line(name, sums.x, y, sums.width - paid - 20, style)
  pen.line(amount, sums.x, y, sums.width - 8, { ...style, align: 'right' })
  return y + style.size + 8
}

function drawTotal(pen: Pen, { total, venue }: BillDocument, y: number): number {
  pen.box(sums.x - 12, y - 6, sums.width + 12, 32, ink.ground, 4)
  pen.line(total.name, sums.x, y + 15, 120, { size: 12, weight: 700 })
  pen.line(total.amount, sums.x, y + 15, sums.width - 8, {
    size: 14,
    weight: 800,
    align: 'right',
    color: readable(venue.accent),
  })
  return y + 48
}

function drawFoot(pen: Pen, { venue, closing, code, copy, madeWith }: BillDocument, page: number): void {
  const y = sheetOf(venue).height - 64
  pen.code(code, left, y, 36)
  pen.lines(
    closing,
    { x: left + 50, y: y + 8, width: width - 50, most: 2, lead: 12 },
    {
      size: 9.5,
      color: ink.soft,
    },
  )
  pen.line(venue.name, left + 50, y + 34, width - 260, { size: 8.5, smallest: 6, color: ink.faint })
  pen.line([copy, madeWith, code, page].filter(Boolean).join('  ·  '), right - 200, y + 34, 200, {
    size: 8.5,
    color: ink.faint,
    align: 'right',
  })
}
