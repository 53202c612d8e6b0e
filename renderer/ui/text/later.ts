/** The words of screens that load when they are opened. Nothing in the page's first script may import this. */
import * as english from '#shared/languages/en/later'
import { inPageLanguage } from './language'

export const {
  accessText,
  adminText,
  backupsText,
  clusterText,
  codesText,
  editorText,
  healthText,
  keptOutText,
  listsText,
  maintenanceText,
  moveText,
  planFilesText,
  productionText,
  proofText,
  readinessText,
  rescueText,
  settingsText,
  setupText,
  tillsText,
} = inPageLanguage(english)
