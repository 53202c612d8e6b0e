/** The words of this page's language. The page loads them before any screen, and reloads to change them. */
import { type ConnectionProblem, stepOfProblem } from '#shared/domain/connection-test'
import { translatorOf } from '#shared/languages/core-text'
import { catalogue } from './language'

export type { Sentence } from '#shared/languages/en/refusals'
export { named } from './own-names'

export const {
  accountText,
  appText,
  approvalText,
  basketText,
  booksText,
  buyerText,
  cashText,
  closingText,
  commonText,
  connectionText,
  counterText,
  cutShortText,
  documentsText,
  exchangeText,
  failureText,
  findingSentence,
  findingText,
  firstStartText,
  joinText,
  languagesText,
  mapText,
  methodWords,
  missingText,
  ordersText,
  ownPasswordText,
  paletteText,
  passwordText,
  pinText,
  placeText,
  planText,
  printingText,
  refusalText,
  signInText,
  startingText,
  stateWords,
  tenderText,
  tillText,
  updatesText,
  zoomText,
  format,
} = catalogue

export const { amountText, bytes, count, decimal, duration, formatMoney, listOf } = format

/** A sentence that the core wrote in English. Messages of etcd and of the system stay as they are. */
export const translated = translatorOf(catalogue.coreText.sentences)

/** The step of a connection test that failed, what is wrong, and what to do. */
export function explain({ code, detail }: ConnectionProblem) {
  const { what, next } = connectionText.problems[code]
  return { step: stepOfProblem[code], what: what(detail), next }
}

/** What the figure under a heading means; undefined if the heading needs no explanation. */
export function meaningOf(title: string): string | undefined {
  const { headings, meanings } = booksText
  return Object.entries(meanings).find(
    ([heading]) => headings[heading as keyof typeof meanings] === title,
  )?.[1]
}
