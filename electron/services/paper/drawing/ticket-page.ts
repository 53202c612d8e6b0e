import type { Image } from '@napi-rs/canvas'
import { noRow } from '#shared/halls/place-label'
import type { GiftCardDocument } from '../documents/gift'
import type { TicketDocument } from '../documents/ticket'
import { footOf, usualPlaceOf } from '../documents/ticket'
import { wordingOf } from '../documents/wording'
import type { PdfPageCanvas } from './canvas'
import { inkOn, readable } from './contrast'
import { drawLogo } from './logo'
import { ink, type Pen } from './pen'

/** A third of A4, in points. It fits a long envelope and a phone screen. */
export const ticketPage = { width: 595.28, height: 280.63 }
export const ticketsOnSheet = 3

/** The width of the band in the venue's colour, which carries the venue's name. */
const band = 40
const left = 62
/** Where the stub with the code begins. */
const stub = 430
const right = ticketPage.width - 22

/** Draws a ticket that fills the page. */
export function drawTicket(pen: Pen, paper: TicketDocument, logo?: Image): void {
  const { width, height } = ticketPage
  pen.box(0, 0, width, height, '#ffffff')
  drawBand(pen, paper)
  const headWidth = stub - left - 20 - drawLogo(pen, logo, stub - 20, 18)
  if (paper.dates) drawCard(pen, paper, paper.dates, headWidth)
  else {
    drawHead(pen, paper, headWidth)
    drawLocation(pen, paper)
    drawPlace(pen, paper)
  }
  drawFoot(pen, paper)
  drawStub(pen, paper)
}

/** A season card shows its usual seat on one line, with its dates below. */
function drawCard(pen: Pen, paper: TicketDocument, dates: readonly string[], headWidth: number): void {
  const width = stub - left - 20
  pen.line(paper.byline, left, 24, headWidth, { size: 10, weight: 600, color: ink.soft })
  pen.line(paper.eventName, left, 46, headWidth, { size: 20, smallest: 12, weight: 800, spacing: -0.5 })
  pen.line(usualPlaceOf(paper), left, 68, headWidth, { size: 14, smallest: 9, weight: 700 })
  const lead = Math.min(18, 154 / dates.length)
  for (const [n, date] of dates.entries())
    pen.line(date, left, 76 + (n + 1) * lead, width, { size: Math.min(10, lead - 1), weight: 500 })
}

/** Draws a gift card on a ticket-sized page. */
export function drawGift(pen: Pen, paper: GiftCardDocument): void {
  const { venue, title, amount, code, orderNumber, issued, note } = paper
  const width = stub - left - 20
  pen.box(0, 0, ticketPage.width, ticketPage.height, '#ffffff')
  drawBand(pen, paper)
  pen.line(title, left, 60, width, { size: 26, weight: 800, spacing: -0.5 })
  pen.line(amount, left, 140, width, { size: 60, smallest: 12, weight: 800, color: readable(venue.accent) })
  pen.lines(note, { x: left, y: 180, width, most: 3, lead: 15 }, { size: 11, color: ink.soft })
  pen.line(`${issued} · ${orderNumber}`, left, 244, width, { size: 9, weight: 500 })
  const where = [venue.name, ...(venue.address ? [venue.address] : [])].join(', ')
  pen.line(where, left, 258, width, { size: 8, smallest: 6, weight: 500, color: ink.soft })
  pen.code(code, stub + 10, 62, right - stub - 20)
  const at = { x: stub - 6, y: 208, width: right - stub + 12, most: 4, lead: 14 }
  pen.lines(code, at, { size: 11, weight: 700, align: 'center' })
}

/** Draws the cutting line above a ticket. */
export function drawCut(sheet: PdfPageCanvas): void {
  dashed(sheet, [0, 0], [ticketPage.width, 0])
}

function dashed(sheet: PdfPageCanvas, [fromX, fromY]: [number, number], [toX, toY]: [number, number]): void {
  sheet.strokeStyle = ink.line
  sheet.lineWidth = 1
  sheet.setLineDash([3, 4])
  sheet.beginPath()
  sheet.moveTo(fromX, fromY)
  sheet.lineTo(toX, toY)
  sheet.stroke()
  sheet.setLineDash([])
}

function drawBand(
  { sheet, box, line }: Pen,
  { venue: { name, accent } }: TicketDocument | GiftCardDocument,
): void {
  const { height } = ticketPage
  box(0, 0, band, height, accent)
  sheet.save()
  sheet.translate(0, height)
  sheet.rotate(-Math.PI / 2)
  line(name.toUpperCase(), 16, band / 2 + 5, height - 32, {
    size: 14,
    smallest: 6,
    weight: 800,
    align: 'center',
    color: inkOn(accent),
    spacing: 2.5,
    isTurned: true,
  })
  sheet.restore()
}

const label = { size: 7.5, weight: 600 as const, color: ink.faint, spacing: 0.5 }

function drawHead(
  pen: Pen,
  { eventName, byline, date, time, doors, venue }: TicketDocument,
  width: number,
): void {
  const { text, forDoor } = wordingOf(venue)
  if (byline) pen.line(byline, left, 29, width, { size: 10, weight: 600, color: ink.soft })
  const at = { x: left, y: byline ? 55 : 50, width, most: 2, lead: 27 }
  const large = { size: 26, weight: 800 as const, spacing: -0.5 }
  // A long name gets smaller type and more lines in the same space.
  if (pen.measure(eventName, large) < 1.6 * width) pen.lines(eventName, at, large)
  else pen.lines(eventName, { ...at, y: at.y - 12, most: 4, lead: 14 }, { size: 13, weight: 800 })
  // The date has room for a Wednesday in September, less what `PM` takes.
  const extra = /\d$/.test(time) ? 0 : 14
  const facts = [
    { name: forDoor('date'), value: date, x: left, width: 226 - 2 * extra },
    { name: text.starts, value: time, x: left + 238 - 2 * extra, width: 48 + extra },
    ...(doors ? [{ name: text.doorsOpen, value: doors, x: left + 300 - extra, width: 48 + extra }] : []),
  ]
  for (const { name, value, x, width: room } of facts) {
    pen.line(name.toUpperCase(), x, 102, room, label)
    const fits = (14 * room * 0.99) / pen.measure(value, { size: 14, weight: 700 })
    pen.line(value, x, 118, room, { size: Math.min(14, fits), weight: 700 })
  }
}

/** Drawn under the date. A long name and address get smaller type and a second line. */
function drawLocation(pen: Pen, { location, awayAddress }: TicketDocument): void {
  const width = stub - left - 20
  const where = [location, awayAddress].filter(Boolean).join(', ')
  const style = { size: 12, weight: 600 as const }
  if (pen.measure(where, style) < width) pen.line(where, left, 138, width, style)
  else pen.lines(where, { x: left, y: 133, width, most: 2, lead: 11 }, { ...style, size: 9.5 })
}

/** The place and door, in the largest type on the ticket. */
function drawPlace(pen: Pen, { areaName, seat, placeLabel, door, warning, venue }: TicketDocument): void {
  const { forDoor } = wordingOf(venue)
  const y = 158
  const gap = 14
  const large = { size: 38, weight: 800 as const }
  pen.box(left, y, stub - left - 20, 68, ink.ground, 6)
  if (warning) pen.line(warning, left, y - 4, stub - left - 20, { size: 8.5, weight: 600, align: 'right' })
  const width = seat && door ? 58 : 86
  const details = [
    ...(seat && seat.row !== noRow ? [[forDoor('row'), seat.row] as const] : []),
    ...(seat ? [[forDoor('seat'), seat.seat] as const] : []),
    ...(door ? [[forDoor('door'), door] as const] : []),
  ].map(([name, value]) => ({ name, value, width, size: large.size }))
  const area = {
    name: forDoor('entry'),
    value: seat || placeLabel === areaName ? areaName : `${areaName} ${placeLabel}`,
    width: stub - left - 48 - details.length * (width + gap),
    size: seat ? 22 : large.size,
  }
  let x = left + gap
  for (const { name, value, width, size } of [area, ...details]) {
    pen.line(name.toUpperCase(), x, y + 19, width + gap - 2, label)
    // Long text gets smaller type. Only an area name can be so long that it must also be truncated.
    const whole = pen.measure(value, { ...large, size, spacing: 0 })
    const fits = Math.max(7, Math.min(size, (size * width * 0.98) / whole))
    pen.line(value, x, y + 55, width, { ...large, size: fits, spacing: fits > 30 ? -0.8 : 0 })
    x += width + gap
  }
}

function drawFoot(pen: Pen, paper: TicketDocument): void {
  const { venue, ticketName, priceName, price } = paper
  const width = stub - left - 20
  const paid = pen.measure(price, { size: 11, weight: 700 })
  pen.line(`${ticketName}, ${priceName}`, left, 244, width - paid - 16, { size: 11, weight: 500 })
  pen.line(price, left, 244, width, { size: 11, weight: 700, align: 'right' })
  const where = [venue.name, ...(venue.address ? [venue.address] : [])].join(', ')
  pen.line(where, left, 258, width, { size: 8, smallest: 6, weight: 500, color: ink.soft })
  pen.line(footOf(paper), left, 269, width, { size: 7.5, color: ink.faint })
}

function drawStub(pen: Pen, paper: TicketDocument): void {
  const { text } = wordingOf(paper.venue)
  const { height } = ticketPage
  // The tear line, with a notch at each end.
  for (const y of [0, height]) pen.box(stub - 7, y - 7, 14, 14, ink.line, 7)
  dashed(pen.sheet, [stub, 14], [stub, height - 14])
  const width = right - stub - 20
  const x = stub + 20
  if (paper.code) pen.code(paper.code, x, 24, width)
  let y = 24 + (paper.code ? width : width / 2) + 22
  const { seat, areaName, issue, orderNumber } = paper
  const place = seat ? `${seat.row === noRow ? areaName : seat.row} · ${seat.seat}` : areaName
  const whole = pen.measure(place, { size: 15, weight: 800 })
  pen.line(place, x, y, width, {
    size: Math.max(8, Math.min(15, (15 * width * 0.98) / whole)),
    weight: 800,
    align: 'center',
  })
  y += 18
  const small = { size: 8, color: ink.faint, align: 'center' as const }
  pen.line(paper.eventName, x, y - 3, width, { ...small, weight: 600, color: ink.soft })
  pen.line(paper.shortDate, x, y + 8, width, small)
  y += 26
  pen.line(orderNumber, x, y, width, { size: 10, weight: 600, color: ink.soft, align: 'center' })
  y += 14
  if (issue === 1) {
    pen.line(text.issueOf(issue), x, y, width, { size: 8, color: ink.faint, align: 'center' })
    return
  }
  pen.box(x, y - 6, width, 18, ink.strong, 4)
  const reprint = `${text.reprint}  ·  ${text.issueOf(issue)}`
  pen.line(reprint, x, y + 6.5, width, { size: 9, weight: 700, color: '#ffffff', align: 'center' })
}
