import { noRow } from '#shared/halls/place-label'
import type { GiftCardDocument } from '../documents/gift'
import type { TicketDocument } from '../documents/ticket'
import { footOf, usualPlaceOf } from '../documents/ticket'
import { wordingOf } from '../documents/wording'
import { isGift } from './drawings'
import { drawMark } from './mark'
import type { Pen, TextStyle } from './pen'

/** The layout's height and minimum width. The layout is scaled to fit the ticket stock. */
const [high, narrowest] = [144, 290]
const margin = 10
const codeSize = 92
const black = '#000000'

/** The part of the layout to the left of the code, and the code's position. */
interface TicketStockSpace {
  width: number
  codeX: number
}

/** Draws a ticket or a gift card on stock of this size, in black only, as thermal printers require. */
export function drawOnStock(
  pen: Pen,
  paper: TicketDocument | GiftCardDocument,
  width: number,
  height: number,
): void {
  const scale = Math.min(height / high, width / narrowest)
  pen.sheet.translate(0, (height - high * scale) / 2)
  pen.sheet.scale(scale, scale)
  const codeX = width / scale - margin - codeSize
  const room = { codeX, width: codeX - 14 - margin }
  const { name, address, mark } = paper.venue
  write(pen, name.toUpperCase(), margin, 18, room.width, { size: 8, weight: 800 })
  if (address) write(pen, address, margin, 136, room.width, { size: 6.5 })
  if (paper.code) pen.code(paper.code, codeX, 12, codeSize)
  if (isGift(paper)) drawGift(pen, paper, room)
  else drawTicket(pen, paper, room)
  drawMark(pen, { width: room.width, height: high }, mark)
}

/** Shrinks the font until the text fits the width, down to the smallest legible size. */
function shrunk(pen: Pen, text: string, width: number, look: TextStyle): TextStyle {
  const style = { weight: 500 as const, color: black, ...look }
  const fits = (style.size * width * 0.98) / pen.measure(text, style)
  return { ...style, size: Math.max(5.5, Math.min(style.size, fits)) }
}

const write = (pen: Pen, text: string, x: number, y: number, width: number, look: TextStyle): number =>
  pen.line(text, x, y, width, shrunk(pen, text, width, look))

function drawTicket(pen: Pen, paper: TicketDocument, { width, codeX }: TicketStockSpace): void {
  const { text } = wordingOf(paper.venue)
  const { eventName, issue } = paper
  write(pen, paper.byline, margin, 26, width, { size: 7 })
  const title = { size: 16, weight: 800 as const, color: black }
  if (pen.measure(eventName, title) < 1.5 * width) write(pen, eventName, margin, 41, width, title)
  else pen.lines(eventName, { x: margin, y: 34.5, width, most: 2, lead: 9 }, { ...title, size: 9 })
  if (paper.dates) drawDates(pen, paper, paper.dates, width)
  else {
    const when = [paper.date, paper.time, ...(paper.doors ? [text.doors(paper.doors)] : [])]
    write(pen, when.join(' · '), margin, 53, width, { size: 9.5, weight: 700 })
    write(pen, paper.location, margin, 62.5, width, { size: 8, weight: 700 })
    pen.rule(margin, 66, width, black)
    drawPlace(pen, paper, width)
    write(pen, paper.warning ?? '', margin, 105, width, { size: 7, weight: 700 })
  }
  const paid = write(pen, paper.price, margin, 117, width, { size: 9, weight: 700, align: 'right' })
  write(pen, `${paper.ticketName}, ${paper.priceName}`, margin, 117, width - paid - 8, { size: 9 })
  write(pen, footOf(paper), margin, 127.5, width, { size: 6.5 })
  write(pen, paper.awayAddress, margin, 136, width, { size: 6.5, weight: 700 })

  const under = { size: 8, weight: 700, align: 'center' } as const
  write(pen, paper.orderNumber, codeX, 121, codeSize, under)
  if (issue === 1) {
    write(pen, text.issueOf(issue), codeX, 133, codeSize, { size: 7, align: 'center' })
    return
  }
  pen.box(codeX, 125, codeSize, 12, black)
  write(pen, `${text.reprint} ${issue}`, codeX, 134, codeSize, { ...under, color: '#ffffff' })
}

/** A season card's seat and dates. A long list of dates is set in two columns. */
function drawDates(pen: Pen, paper: TicketDocument, dates: readonly string[], width: number): void {
  write(pen, usualPlaceOf(paper), margin, 53, width, { size: 9.5, weight: 700 })
  const columns = dates.length > 8 ? 2 : 1
  const rows = Math.ceil(dates.length / columns)
  const lead = Math.min(9, 53 / rows)
  for (const [n, date] of dates.entries())
    pen.line(
      date,
      margin + (Math.floor(n / rows) * width) / columns,
      55 + ((n % rows) + 1) * lead,
      width / columns - 2,
      { size: Math.min(7, lead - 0.3), color: black },
    )
}

/** The place and door, in the largest type on the ticket. */
function drawPlace(
  pen: Pen,
  { areaName, seat, placeLabel, door, venue }: TicketDocument,
  width: number,
): void {
  const { forDoor } = wordingOf(venue)
  const details = [
    ...(seat && seat.row !== noRow ? [[forDoor('row'), seat.row] as const] : []),
    ...(seat ? [[forDoor('seat'), seat.seat] as const] : []),
    ...(door ? [[forDoor('door'), door] as const] : []),
  ]
  const each = width / 5
  const area = seat || placeLabel === areaName ? areaName : `${areaName} ${placeLabel}`
  const large = { size: 22, weight: 800 } as const
  const size = Math.min(...details.map(([, value]) => shrunk(pen, value, each - 6, large).size))
  const fields = [
    { name: forDoor('entry'), value: area, room: width - details.length * each, size: seat ? 15 : 22 },
    ...details.map(([name, value]) => ({ name, value, room: each, size })),
  ]
  let x = margin
  for (const { name, value, room, size } of fields) {
    write(pen, name.toUpperCase(), x, 75, room - 2, { size: 6, weight: 600, align: 'left' })
    write(pen, value, x, 95, room - 6, { size, weight: 800, align: 'left' })
    x += room
  }
}

function drawGift(pen: Pen, paper: GiftCardDocument, { width, codeX }: TicketStockSpace): void {
  write(pen, paper.title, margin, 42, width, { size: 16, weight: 800 })
  write(pen, paper.amount, margin, 78, width, { size: 32, weight: 800 })
  pen.lines(paper.note, { x: margin, y: 94, width, most: 3, lead: 9 }, { size: 7, weight: 500, color: black })
  write(pen, `${paper.issued} · ${paper.orderNumber}`, margin, 126, width, { size: 7 })
  const at = { x: codeX, y: 121, width: codeSize, most: 2, lead: 10 }
  pen.lines(paper.code, at, shrunk(pen, paper.code, codeSize, { size: 8, weight: 700, align: 'center' }))
}
