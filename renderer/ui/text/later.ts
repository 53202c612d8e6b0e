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
  accountText,
  adminText,
  backupsText,
  booksText,
  brandingText,
  cardTerminalText,
  clusterText,
  codesText,
  computersText,
  connectionText,
  customersText,
  dayPageText,
  demoText,
  documentsText,
  donorsText,
  drawerPaperText,
  drawerText,
  editorText,
  eventsText,
  exportText,
  findingSentence,
  findingText,
  firstStartText,
  hallsText,
  healthText,
  helpText,
  importsText,
  integrityCheckText,
  joinText,
  keptOutText,
  leftOpenText,
  listsText,
  logsText,
  mailText,
  maintenanceText,
  manageText,
  missingText,
  moveText,
  notificationsText,
  onlineShopText,
  ordersText,
  overviewText,
  ownPasswordText,
  paperNumbersText,
  passwordText,
  pathText,
  paymentMethodsText,
  pinText,
  planFilesText,
  planProblemsText,
  productionText,
  programsText,
  promotersText,
  promoterText,
  readinessText,
  receivablesText,
  reportPeriodText,
  reportsText,
  rescueText,
  restoreText,
  runsText,
  seasonsText,
  secondClusterText,
  settingsText,
  setupText,
  standstillText,
  statementText,
  stripeText,
  subscriptionsText,
  systemPrinterText,
  tillsText,
  toDecideText,
  trainingText,
  typingText,
  updatesText,
  viewsText,
  visitorsText,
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
