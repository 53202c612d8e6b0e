/** The words of screens that load when they are opened. Nothing in the page's first script may import this. */
import * as english from '#shared/languages/en/later'
import { inPageLanguage } from './language'

export const {
  accessText,
  accountsText,
  adminText,
  backupsText,
  cardTerminalText,
  clusterText,
  codesText,
  dayPageText,
  editorText,
  eventsText,
  hallsText,
  healthText,
  keptOutText,
  listsText,
  maintenanceText,
  manageText,
  moveText,
  planFilesText,
  productionText,
  proofText,
  readinessText,
  reportsText,
  rescueText,
  settingsText,
  setupText,
  signingText,
  tillsText,
  typingText,
} = inPageLanguage(english)
