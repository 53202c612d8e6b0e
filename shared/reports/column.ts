import type { Catalogue } from '../languages'

/** `money` is in minor units of the page's currency; `share` is a fraction of 1; `day` is `2026-11-20`. */
export type ReportColumnKind = 'text' | 'count' | 'money' | 'share' | 'day' | 'instant' | 'weekday' | 'hour'

type Heading = keyof Catalogue['booksText']['headings']

export interface ReportColumn {
  heading: Heading
  kind: ReportColumnKind
  /** Its explanation, where that is not the usual one of its heading. */
  means?: keyof Catalogue['booksText']['meanings']
  /** Identifies rows for other programs and for links, and is not shown. */
  isId?: boolean
  /** The column's total is meaningful, and is shown below the rows. */
  isSummed?: boolean
  /** A page shows it only while some row has something in it. */
  isRare?: boolean
  /** People see it after this column. In a row it comes last, so that programs find the others where they were. */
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

/** Names a row that adds up dates of one production. Its first date tells two productions of one name apart. */
export const ofProduction = {
  productionId: id('productionId'),
  production: text('production'),
  first: { heading: 'firstDate', kind: 'day' },
  dates: { heading: 'datesInRow', kind: 'count' },
} as const
