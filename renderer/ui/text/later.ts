/** The text of lazily loaded screens. Nothing in the page's initial script may import this. */

import * as english from '#shared/languages/en/later'
import { type ConnectionProblem, stepOfProblem } from '#shared/tills/connection-test'
import { inPageLanguage } from './language'
import { withLocalNetwork } from './till-system'

/** All the text groups. The exports below are shortcuts to the same text. */
export const laterText = inPageLanguage(english)

export const {
  accessText,
  accountsText,
  adminText,
  brandingText,
  backupsText,
  booksText,
  cardTerminalText,
  clusterText,
  codesText,
  computersText,
  connectionText,
  dayPageText,
  demoText,
  documentsText,
  donorsText,
  drawerPaperText,
  drawerText,
  editorText,
  eventsText,
  exportText,
  paymentMethodsText,
  findingSentence,
  findingText,
  firstStartText,
  hallsText,
  helpText,
  healthText,
  joinText,
  keptOutText,
  leftOpenText,
  listsText,
  mailText,
  logsText,
  maintenanceText,
  manageText,
  missingText,
  moveText,
  notificationsText,
  onlineShopText,
  ordersText,
  overviewText,
  promotersText,
  promoterText,
  customersText,
  paperNumbersText,
  planFilesText,
  planProblemsText,
  productionText,
  programsText,
  integrityCheckText,
  readinessText,
  reportPeriodText,
  receivablesText,
  reportsText,
  rescueText,
  restoreText,
  runsText,
  secondClusterText,
  settingsText,
  setupText,
  standstillText,
  statementText,
  stripeText,
  systemPrinterText,
  subscriptionsText,
  tillsText,
  toDecideText,
  trainingText,
  updatesText,
  viewsText,
  visitorsText,
  typingText,
  seasonsText,
  importsText,
} = laterText

/** Describes a failed connection test: which step failed, what is wrong and what to do. */
export function explain({ code, detail }: ConnectionProblem) {
  const { what, next } = connectionText.problems[code]
  return {
    step: stepOfProblem[code],
    what: what(detail),
    next: code === 'silent' ? withLocalNetwork(next) : next,
  }
}

/** Explains the figure under a heading. Returns undefined if the heading needs no explanation. */
export function meaningOf(title: string): string | undefined {
  const { headings, meanings } = booksText
  return Object.entries(meanings).find(
    ([heading]) => headings[heading as keyof typeof headings] === title,
  )?.[1]
}
