import type { SystemPaper } from '#shared/paper/system-printer'
import { loadCanvas } from '../drawing/canvas'
import { htmlOf } from '../drawing/html'
import { type PdfPages, pointsInMm } from '../drawing/pages'
import { pdfOf } from '../drawing/pdf'
import type { Printable } from '../printable'
import type { SystemDocument } from './host'
import { onRoll, onSheets, onStock } from './layouts'

/** Lays out one system print job: several tickets and gift cards on stock or sheets, or any single document. */
export async function documentOf(papers: readonly Printable[], paper: SystemPaper): Promise<SystemDocument> {
  await loadCanvas(JSON.stringify(papers))
  const { widthMm, heightMm, draw } = await (paper.kind === 'roll'
    ? onRoll(papers, paper)
    : paper.kind === 'stock'
      ? onStock(papers, paper)
      : onSheets(papers, paper))
  const title = `TickETCD ${numberOf(papers[0])}`.trim()
  const pages: PdfPages = { title, width: widthMm * pointsInMm, height: heightMm * pointsInMm, draw }
  return { title, widthMm, heightMm, pdf: () => pdfOf(pages), html: () => htmlOf(pages) }
}

/** The system shows a job's title to every user of the computer, so the title has a number rather than a name. */
function numberOf(first: Printable | undefined): string {
  if (first?.is === 'ticket' || first?.is === 'gift') return first.paper.orderNumber
  return first?.is === 'bill' || first?.is === 'drawer' ? first.paper.number : ''
}
