import type { Catalogue } from '../../languages'
import type { Interim, ProvisionalCount } from '../contract'
import type { Movement } from '../movement'
import type { Closing } from '../report'

/** What a paper of the drawer is about. */
export type DocumentSubject =
  | { is: 'z'; closing: Closing }
  | { is: 'x'; interim: Interim }
  /** `currency` is that of the card machines' totals. */
  | { is: 'provisional'; count: ProvisionalCount; currency: string }
  | { is: 'slip'; movement: Movement }

/** The words of one language, and what the venue calls its people and things. */
export interface DocumentTexts
  extends Pick<Catalogue, 'drawerPaperText' | 'paperNumbersText' | 'methodWords' | 'format'> {
  timeZone: string
  /** The names of the staff, by username. */
  people: Readonly<Record<string, string>>
  /** The venue's word for the name of an event or a price. */
  named(stored: string): string
}

export interface DocumentLine {
  label: string
  /** How many things the amount is for. */
  count?: string
  /** It stands at the right edge: an amount, a number or a name. */
  value?: string
  /** `head` names the lines below it, `sum` adds up those above, `text` is a sentence, `code` a signature. */
  look?: 'head' | 'sum' | 'text' | 'code'
}

export interface DocumentSection {
  title: string
  lines: DocumentLine[]
}

/** The texts of an X or Z report, a provisional count or a slip. The roll, the PDF and the page all show these. */
export interface DrawerDocument {
  title: string
  number: string
  /** Sentences under the title that say what this paper is not. */
  remarks: string[]
  facts: DocumentLine[]
  sections: DocumentSection[]
  /** What stands under each line for a signature. */
  signers: string[]
}
