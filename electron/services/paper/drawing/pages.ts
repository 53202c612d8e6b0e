import type { Pen } from './pen'

export const pointsInMm = 72 / 25.4

/** Draws on as many pages as needed. `nextPage` ends the current page and returns a pen for a new one. */
export type PageRenderer = (nextPage: () => Pen) => void | Promise<void>

/** A document whose pages are all the same size, in points. */
export interface PdfPages {
  title: string
  author?: string
  width: number
  height: number
  draw: PageRenderer
}
