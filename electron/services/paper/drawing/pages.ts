import type { Pen } from './pen'

export const pointsInMm = 72 / 25.4

/** Draws on as many pages as it takes. `nextPage` ends the last page, and gives a pen for a new one. */
export type PageRenderer = (nextPage: () => Pen) => void | Promise<void>

/** A document whose pages have one size, in points. */
export interface PdfPages {
  title: string
  author?: string
  width: number
  height: number
  draw: PageRenderer
}
