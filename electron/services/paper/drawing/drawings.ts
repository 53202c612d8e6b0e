import { setImmediate as breathe } from 'node:timers/promises'
import type { GiftCardDocument } from '../documents/gift'
import type { TicketDocument } from '../documents/ticket'
import type { Printable } from '../printable'
import { drawBill } from './bill-page'
import { drawDrawerPaper } from './drawer-page'
import { logoImage } from './logo'
import { drawMark } from './mark'
import type { PageRenderer } from './pages'
import type { Pen } from './pen'
import { sheetOf } from './sheets'
import { drawCut, drawGift, drawTicket, ticketPage } from './ticket-page'

export const isGift = (paper: TicketDocument | GiftCardDocument): paper is GiftCardDocument =>
  'amount' in paper

/** Tickets and gift cards, stacked `perPage` to a page. */
export const ticketsDrawing =
  (papers: readonly (TicketDocument | GiftCardDocument)[], perPage: number): PageRenderer =>
  async nextPage => {
    const { width, height } = ticketPage
    const sheet = sheetOf(papers[0]?.venue)
    // Letter is shorter than three tickets, so they are reduced to fit.
    const scale = perPage > 1 ? Math.min(1, sheet.height / (perPage * height)) : 1
    for (let at = 0; at < papers.length; at += perPage) {
      const pen = nextPage()
      if (perPage > 1) pen.sheet.transform(scale, 0, 0, scale, (sheet.width - width * scale) / 2, 0)
      for (const [n, paper] of papers.slice(at, at + perPage).entries()) {
        pen.sheet.save()
        pen.sheet.translate(0, n * height)
        if (isGift(paper)) drawGift(pen, paper)
        else drawTicket(pen, paper, await logoImage(paper.readLogo))
        // Keep clear of the last quarter, which has the code that a trainee must be able to scan.
        drawMark(pen, { width: width * 0.75, height }, paper.venue.mark)
        if (n > 0) drawCut(pen.sheet)
        pen.sheet.restore()
        // Each ticket takes a few milliseconds. Yield between tickets so that sales can continue.
        await breathe()
      }
    }
  }

export type SheetDocument = Extract<Printable, { is: 'bill' | 'drawer' }>

/** A receipt, an invoice or a cash drawer document, on the venue's paper. */
export const sheetDrawing =
  ({ is, paper }: SheetDocument): PageRenderer =>
  nextPage => {
    let pen: Pen | undefined
    const mark = () => pen && drawMark(pen, sheetOf(paper.venue), paper.venue.mark)
    const markedNext = () => {
      mark()
      pen = nextPage()
      return pen
    }
    if (is === 'bill') drawBill(markedNext, paper)
    else drawDrawerPaper(markedNext, paper)
    mark()
  }
