import type { BillDocument } from '../documents/bill'
import type { HeadedDocument } from '../documents/drawer'
import type { GiftCardDocument } from '../documents/gift'
import type { TicketDocument } from '../documents/ticket'
import { billPage } from './bill-page'
import { loadCanvas } from './canvas'
import { type A4Document, a4Drawing, isGift, ticketsDrawing } from './drawings'
import type { PdfPages } from './pages'
import { createPen } from './pen'
import { createShapedLines } from './shaped-lines'
import { ticketPage, ticketsOnSheet } from './ticket-page'

/** Renders pages as a PDF whose text can be selected, searched and read aloud. Load the fonts for the text first. */
export async function pdfOf({ title, author = '', width, height, draw }: PdfPages): Promise<Buffer> {
  const { PDFDocument } = await loadCanvas('')
  const document = new PDFDocument({ title, author, creator: 'TickETCD Box Office' })
  const shaped = createShapedLines()
  let pages = 0
  await draw(() => {
    if (pages++ > 0) document.endPage()
    return createPen(document.beginPage(width, height), shaped)
  })
  if (pages > 0) document.endPage()
  return shaped.writeInto(document.close())
}

/** A PDF with one ticket or gift card per page or, with `sheets`, three per A4 page for cutting. */
export async function ticketsPdf(
  papers: readonly (TicketDocument | GiftCardDocument)[],
  sheets = false,
): Promise<Buffer> {
  await loadCanvas(JSON.stringify(papers))
  const [first] = papers
  const title = first
    ? `${isGift(first) ? first.title : first.eventName.slice(0, 200)} · ${first.orderNumber}`
    : ''
  const perPage = sheets ? ticketsOnSheet : 1
  return pdfOf({
    title,
    author: first?.venue.name ?? '',
    width: ticketPage.width,
    height: ticketPage.height * perPage,
    draw: ticketsDrawing(papers, perPage),
  })
}

/** A receipt or an invoice on A4. */
export const billPdf = (paper: BillDocument): Promise<Buffer> => a4Pdf({ is: 'bill', paper })

/** An X or Z report, a provisional count or a slip on A4. */
export const drawerPdf = (paper: HeadedDocument): Promise<Buffer> => a4Pdf({ is: 'drawer', paper })

async function a4Pdf(printable: A4Document): Promise<Buffer> {
  const { title, number, venue } = printable.paper
  await loadCanvas(JSON.stringify(printable.paper))
  return pdfOf({ title: `${title} ${number}`, author: venue.name, ...billPage, draw: a4Drawing(printable) })
}
