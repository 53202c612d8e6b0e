import { noRow } from '#shared/halls/place-label'
import type { BillDocument } from '../documents/bill'
import type { GiftCardDocument } from '../documents/gift'
import type { TicketDocument } from '../documents/ticket'
import { footOf } from '../documents/ticket'
import type { DocumentVenue } from '../documents/venue'
import { wordingOf } from '../documents/wording'
import type { Printable } from '../printable'
import { rollDrawerPaper, rollLine } from './drawer'
import { createRoll, type Roll } from './roll'
import { type RollWidth, rollWidth } from './width'

/** Encodes a piece of paper in ESC/POS, up to its cut. Returns no bytes if `printable` is undefined. */
export async function rollBytes(printable: Printable | undefined, width: RollWidth): Promise<Uint8Array> {
  if (!printable) return new Uint8Array()
  const roll = createRoll(width)
  await layOut(roll, printable)
  return roll.cut()
}

/** Lays out a piece of paper on a roll. In training mode, it starts with the training mark. */
export async function layOut(roll: Roll, { is, paper }: Printable): Promise<void> {
  if (is === 'test') return rollTest(roll, paper)
  if (is === 'lines') {
    for (const line of paper) roll.laidOut(line)
    return
  }
  if (paper.venue.mark) {
    await roll.text(paper.venue.mark, { size: 2, bold: true, align: 'center', invert: true }, 2)
    roll.space()
  }
  if (is === 'ticket') return rollTicket(roll, paper)
  if (is === 'gift') return rollGift(roll, paper)
  return is === 'bill' ? rollBill(roll, paper) : rollDrawerPaper(roll, paper)
}

/** A ticket for the roll, with its seat in the largest type. */
async function rollTicket(roll: Roll, paper: TicketDocument): Promise<void> {
  const { text, forDoor } = wordingOf(paper.venue)
  const { venue, seat, areaName, placeLabel, issue } = paper
  await roll.banner(venue.name.toUpperCase())
  roll.space()
  if (paper.byline) await roll.text(paper.byline, { align: 'center' })
  roll.space()
  const isLong = paper.eventName.length > rollWidth[roll.width].columns
  await roll.text(paper.eventName, { size: isLong ? 1 : 2, bold: true, align: 'center' }, 6)
  roll.space()
  await roll.text(paper.date, { bold: true, align: 'center' })
  const doors = paper.doors ? ` · ${text.doors(paper.doors)}` : ''
  await roll.text(`${paper.time}${doors}`, { bold: true, align: 'center' })
  if (paper.location) await roll.text(paper.location, { bold: true, align: 'center' }, 4)
  if (paper.awayAddress) await roll.text(paper.awayAddress, { align: 'center' }, 4)
  roll.rule()
  const area = placeLabel === areaName || seat ? areaName : `${areaName} ${placeLabel}`
  await roll.text(area, { size: 2, bold: true, align: 'center' }, 2)
  if (seat?.row === noRow)
    await roll.text(`${forDoor('seat')} ${seat.seat}`, { size: 2, bold: true, align: 'center' }, 2)
  else if (seat) {
    roll.space()
    await roll.fields(
      { name: forDoor('row').toUpperCase(), value: seat.row },
      { name: forDoor('seat').toUpperCase(), value: seat.seat },
      largest(seat, roll.width),
    )
  }
  if (paper.door)
    await roll.text(`${forDoor('door')} ${paper.door}`, { size: 2, bold: true, align: 'center' }, 2)
  if (paper.warning) await roll.text(paper.warning, { align: 'center' }, 4)
  for (const date of paper.dates ?? []) await roll.text(date, {}, 4)
  roll.rule()
  if (paper.code) roll.code(paper.code)
  if (issue > 1)
    await roll.text(` ${text.reprint} ${issue} `, { size: 2, bold: true, align: 'center', invert: true })
  await roll.pair(`${paper.ticketName}, ${paper.priceName}`, paper.price, { bold: true })
  await roll.pair(paper.orderNumber, text.issueOf(issue))
  roll.rule()
  if (venue.address) await roll.text(venue.address, { align: 'center' }, 2)
  await roll.text(footOf(paper), { align: 'center' }, 3)
}

/** The largest size at which row and seat each fit half the width. A seat is never truncated. */
function largest({ row, seat }: { row: string; seat: string }, width: RollWidth): 1 | 2 | 3 | 4 {
  const half = rollWidth[width].columns / 2
  return ([4, 3, 2] as const).find(size => Math.max(row.length, seat.length) * size < half) ?? 1
}

/** A receipt or an invoice for the roll. */
async function rollBill(roll: Roll, paper: BillDocument): Promise<void> {
  const { venue, title, number, facts, items } = paper
  await roll.text(venue.name, { bold: true, size: 2, align: 'center' }, 2)
  if (venue.address) await roll.text(venue.address, { align: 'center' }, 2)
  for (const line of paper.issuer) await roll.text(line, { align: 'center' }, 5)
  roll.space()
  if (paper.copy) await roll.banner(paper.copy)
  await rollLine(roll, { label: title, value: number, look: 'sum' })
  for (const { label, value } of facts) await roll.pair(label, value)
  for (const line of paper.billTo) await roll.text(line, {}, 5)
  roll.rule()
  for (const { quantity, name, detail, amount } of items) {
    await roll.pair(`${quantity} × ${name}`, amount, { bold: true })
    await roll.text(detail, {}, 6)
  }
  roll.rule()
  for (const sum of paper.sums) await roll.pair(sum.name, sum.amount)
  await roll.pair(paper.total.name, paper.total.amount, { size: 2, bold: true })
  for (const sum of paper.taxes) await roll.pair(sum.name, sum.amount)
  if (paper.settlement.length > 0) roll.rule()
  for (const sum of paper.settlement) await roll.pair(sum.name, sum.amount)
  if (paper.toSign) {
    roll.space()
    roll.space()
    roll.rule()
    await roll.text(paper.toSign)
  }
  for (const line of paper.signatures ?? []) {
    if (line.look === 'head') roll.space()
    await rollLine(roll, line)
  }
  roll.space()
  await roll.text(paper.closing, { align: 'center' }, 4)
  roll.space()
  roll.code(paper.code, 5)
  await roll.text(paper.code, { align: 'center' })
  await roll.text(paper.madeWith ?? '', { align: 'center' })
}

async function rollGift(roll: Roll, paper: GiftCardDocument): Promise<void> {
  const { venue, amount, code } = paper
  await roll.banner(venue.name.toUpperCase())
  roll.space()
  await roll.text(paper.title, { size: 2, bold: true, align: 'center' }, 2)
  roll.space()
  await roll.text(
    amount,
    { size: amount.length * 3 > rollWidth[roll.width].columns ? 2 : 3, bold: true, align: 'center' },
    2,
  )
  roll.rule()
  roll.code(code)
  await roll.text(code, { bold: true, align: 'center' }, 4)
  roll.rule()
  await roll.text(paper.note, { align: 'center' }, 6)
  await roll.text(`${paper.issued} · ${paper.orderNumber}`, { align: 'center' }, 2)
  if (venue.address) await roll.text(venue.address, { align: 'center' }, 2)
}

/** The test page that a manager uses to check a printer's setup. */
async function rollTest(roll: Roll, venue: DocumentVenue): Promise<void> {
  const { text } = wordingOf(venue)
  await roll.text(venue.name, { bold: true, align: 'center' })
  await roll.text(text.test.title, { size: 2, bold: true, align: 'center' }, 2)
  roll.rule()
  if (!roll.isDrawn)
    await roll.text(text.test.width(rollWidth[roll.width].paperMm, rollWidth[roll.width].columns), {}, 2)
  await roll.text(text.test.letters, {}, 2)
  await roll.text(text.test.pictures)
  roll.code(text.test.title)
  if (!roll.isDrawn) await roll.text(text.test.cut, { align: 'center' }, 2)
}
