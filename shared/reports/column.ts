import type { Catalogue } from '../languages'

/** `money` is in minor units of the page's currency; `share` is a fraction of 1; `day` is `2026-11-20`. */
export type ReportColumnKind = 'text' | 'count' | 'money' | 'share' | 'day' | 'instant' | 'weekday' | 'hour'

type Heading = keyof Catalogue['exportText']['tables']['headings']

export interface ReportColumn {
  heading: Heading
  kind: ReportColumnKind
  /** The figure that the column holds, if its heading in exports is also that of another figure. It gives the name on screen. */
  means?: keyof Catalogue['booksText']['meanings']
  /** The column identifies rows for links and other programs, and is not shown. */
  isId?: boolean
  /** Screens show other columns instead. Commands and exports keep this one, because programs read it. */
  isSuperseded?: boolean
  /** The column's total is meaningful, and is shown below the rows. */
  isSummed?: boolean
  /** The column is only shown if at least one row has a value in it. */
  isRare?: boolean
  /** The column is shown after the named column. It comes last in the row data, so that no column moves for other programs. */
  follows?: string
}

export const text = (heading: Heading): ReportColumn => ({ heading, kind: 'text' })
export const id = (heading: Heading): ReportColumn => ({ heading, kind: 'text', isId: true })
export const sum = (heading: Heading, kind: 'count' | 'money'): ReportColumn => ({
  heading,
  kind,
  isSummed: true,
})

export const ofDate = {
  eventId: id('eventId'),
  starts: { heading: 'performance', kind: 'instant', follows: 'event' },
} as const

/** The columns that identify a row of totals for one production. The first date distinguishes productions with the same name. */
export const ofProduction = {
  productionId: id('productionId'),
  production: text('production'),
  first: { heading: 'firstDate', kind: 'day' },
  dates: { heading: 'datesInRow', kind: 'count' },
} as const
