/** The text for this page's language. It is loaded before any screen, and changing the language reloads the page. */
import { catalogue } from './language'

export type { Sentence } from '#shared/languages/sentence'
export { worded } from './language'
export { named } from './own-names'

export const {
  addressText,
  appText,
  approvalText,
  basketText,
  buyerText,
  cashText,
  closingText,
  commonText,
  counterText,
  cutShortText,
  exchangeText,
  failureText,
  languagesText,
  mapText,
  methodWords,
  paletteText,
  placeText,
  planText,
  printingText,
  refusalText,
  signInText,
  startingText,
  stateWords,
  tenderText,
  tillText,
  zoomText,
  format,
} = catalogue

export const { amountText, bytes, count, decimal, duration, formatMoney, listOf } = format
