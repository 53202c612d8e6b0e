import { localAt } from '../../base/local-time'
import { UnreadableFile } from '../../halls/files/unreadable'
import type { Catalogue } from '../../languages/index'
import type { HouseTerms } from '../contract'
import type { Entries } from '../entries'
import { layoutKey } from './read-events'
import type { Question } from './reading'

/* How the page and the command word a trial. */

type Words = Catalogue['importsText']
type Money = (minor: number, currency: string) => string

/** Each entry in one line, as it was understood. */
export function linesOf(
  found: Entries,
  { timeZone, currency }: HouseTerms,
  words: Words,
  money: Money,
): string[] {
  const at = (instant: string) => localAt(Date.parse(instant), timeZone).replace('T', ' ')
  const until = (instant: string | undefined) => instant && `${words.fields.until} ${at(instant)}`
  const line = (...parts: (string | false | undefined)[]) =>
    parts.filter(Boolean).join(' · ').replaceAll('\n', ', ')
  switch (found.kind) {
    case 'customers':
      return found.entries.map(own =>
        line(own.name, own.email !== own.name && own.email, own.phone, own.address),
      )
    case 'events':
      return found.entries.map(own =>
        line(
          own.name,
          at(own.start),
          own.location,
          own.priceMinor !== undefined && money(own.priceMinor, own.currency),
        ),
      )
    case 'gift-cards':
      return found.entries.map(own => line(own.code, money(own.balanceMinor, own.currency), until(own.until)))
    case 'vouchers':
      return found.entries.map(({ code, discount: off, ...own }) =>
        line(
          code,
          off.kind === 'percentage' && `−${off.basisPoints / 100} %`,
          off.kind === 'amount' && `−${money(off.amountMinor, currency)}`,
          off.kind === 'set-price' && `${words.fields.setPrice} ${money(off.priceMinor, currency)}`,
          until(own.until),
        ),
      )
  }
}

export function answerText({ id }: Question, answer: string, { layouts }: HouseTerms, words: Words): string {
  const answers: Record<string, string> = words.questions[id].answers
  const layout = layouts.find(own => layoutKey(own) === answer)
  return layout ? `${layout.hall}, ${layout.layout}` : (answers[answer] ?? answer)
}

/** Why a whole file was refused. */
export const refusalIn = (error: unknown, words: Words): string =>
  (error instanceof UnreadableFile && words.unreadable[error.reason]?.(error.figure)) || words.noList
