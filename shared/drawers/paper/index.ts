import type { DocumentSubject, DocumentTexts, DrawerDocument } from './model'
import { xReport, zReport } from './reports'
import { movementSlip, provisionalSlip } from './slips'

export type { DocumentLine, DocumentSection, DocumentSubject, DocumentTexts, DrawerDocument } from './model'

/** Builds the text of a printed drawer document. */
export function drawerPaper(subject: DocumentSubject, words: DocumentTexts): DrawerDocument {
  switch (subject.is) {
    case 'z':
      return zReport(subject.closing, words)
    case 'x':
      return xReport(subject.interim, words)
    case 'provisional':
      return provisionalSlip(subject.count, subject.currency, words)
    case 'slip':
      return movementSlip(subject.movement, words)
  }
}
