import type { DrawerPaper, PaperSubject, PaperWords } from './model'
import { xReport, zReport } from './reports'
import { movementSlip, provisionalSlip } from './slips'

export type { DrawerPaper, PaperLine, PaperSection, PaperSubject, PaperWords } from './model'

/** The texts of a paper of the drawer. */
export function drawerPaper(subject: PaperSubject, words: PaperWords): DrawerPaper {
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
