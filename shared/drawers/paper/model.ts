import type { Catalogue } from '../../languages'
import type { Interim, ProvisionalCount } from '../contract'
import type { Movement } from '../movement'
import type { Closing } from '../report'

/** The subject of a printed drawer document. */
export type DocumentSubject =
  | { is: 'z'; closing: Closing }
  | { is: 'x'; interim: Interim }
  /** `currency` applies to the card machine totals. */
  | { is: 'provisional'; count: ProvisionalCount; currency: string }
  | { is: 'slip'; movement: Movement }

/** The text for one language, plus the venue's own names for staff, events and prices. */
export interface DocumentTexts
  extends Pick<Catalogue, 'drawerPaperText' | 'paperNumbersText' | 'methodWords' | 'format'> {
  timeZone: string
  /** Staff names, keyed by username. */
  people: Readonly<Record<string, string>>
  /** The venue's display name for an event or a price. */
  named(stored: string): string
}

export interface DocumentLine {
  label: string
  /** The number of items that the amount covers. */
  count?: string
  /** A right-aligned amount, number or name. */
  value?: string
  /** `head` is a heading, `sum` totals the lines above, `text` is a sentence and `code` is a signature. */
  look?: 'head' | 'sum' | 'text' | 'code'
}

export interface DocumentSection {
  title: string
  lines: DocumentLine[]
}

/** The text of an X or Z report, provisional count or slip. Shared by the receipt printer, the PDF and the page. */
export interface DrawerDocument {
  title: string
  number: string
  /** Disclaimers under the title. */
  remarks: string[]
  /** The figures that the signers sign for. If there are any, the document begins with them and the signature lines. */
  summary?: DocumentLine[]
  facts: DocumentLine[]
  sections: DocumentSection[]
  /** The label under each signature line. */
  signers: string[]
}
