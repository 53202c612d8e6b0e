import type { CardProblem } from '#shared/cards/card-terminal'
import { isRefusal } from '#shared/contract/refusals'
import type { Sentence } from '#shared/languages/sentence'
import { Disconnected } from '../../transport/failures'
import { catalogue, worded } from '../../ui/text/language'
import { named, text } from './words'

/** An error message for a customer. A `code` means that staff need to act, as described in docs/office/kiosk.md. */
export interface KioskError extends Sentence {
  code?: string
}

const codes = {
  noPaper: 'P1',
  notPrinted: 'P2',
  noCardTerminal: 'C1',
  paymentUnknown: 'C2',
  notConnected: 'N1',
  noCluster: 'N2',
  answerLost: 'N3',
  fault: 'X1',
}

export const outOfOrder = (what: keyof typeof codes): KioskError => ({
  ...text.outOfOrder[what],
  code: codes[what],
})

export const notPaid = (why: CardProblem): KioskError =>
  why === 'declined' || why === 'aborted' ? text.refused[why] : outOfOrder('noCardTerminal')

export const reservationLimit = (limit: number, reserved = 0): KioskError =>
  reserved > 0 ? text.refused.reservedAlready(limit, reserved) : text.refused.tooMany.guest(limit)

/**
 * Turns a call failure into a message for customers. The staff messages are unsuitable because they mention keys, tills
 * and other people.
 */
export function troubleOf(failure: unknown): KioskError {
  if (failure instanceof Disconnected) return outOfOrder('notConnected')
  if (isRefusal(failure, 'WINDOW_CANNOT')) {
    const { why } = failure.data
    return why === 'busy' ? text.refused.busy : outOfOrder(why === 'no-paper' ? 'noPaper' : 'noCardTerminal')
  }
  const say = text.refused
  if (isRefusal(failure, 'ASK_AT_COUNTER')) return say.atCounter[failure.data.why]
  if (isRefusal(failure, 'TOO_MANY_PLACES')) {
    const { of, limit, reserved } = failure.data
    return of === 'guest' ? reservationLimit(limit, reserved) : say.tooMany[of](limit)
  }
  if (isRefusal(failure, 'LIMIT_EXCEEDED'))
    return say.limit(named(worded(failure.data.name)), failure.data.limit)
  if (isRefusal(failure, 'SOLD_OUT')) return say.soldOut(failure.data.left)
  if (isRefusal(failure, 'SIGN_IN_PAUSED')) return say.paused(Math.ceil(failure.data.retryAfterMs / 1_000))
  if (isRefusal(failure, 'PRICE_NOT_MET'))
    return say.priceNotMet[failure.data.rule === 'party' ? 'party' : 'from'](
      named(failure.data.name),
      failure.data.needs,
    )
  if (isRefusal(failure, 'WAITING_REFUSED')) {
    const { reason } = failure.data
    return text.waitingList.refused[reason === 'listed' || reason === 'changed' ? reason : 'closed']
  }
  // Only customers get these refusals, so the standard messages are already written for them.
  const { refusalText } = catalogue
  if (isRefusal(failure, 'MAIL_CODE_WRONG')) return refusalText.MAIL_CODE_WRONG(failure.data)
  if (isRefusal(failure, 'MAIL_CODE_PAUSED')) return refusalText.MAIL_CODE_PAUSED(failure.data)
  for (const code of ['MAIL_CODE_OVER', 'NO_MAIL_CODES', 'EMAIL_UNCONFIRMED'] as const)
    if (isRefusal(failure, code)) return refusalText[code]({})
  if (!isRefusal(failure)) return outOfOrder('fault')
  if (['STARTING', 'NO_QUORUM', 'OUTCOME_UNKNOWN', 'STORAGE_FULL'].includes(failure.code))
    return outOfOrder('noCluster')
  const plain: Partial<Record<string, Sentence>> = say.plain
  return plain[failure.code] ?? outOfOrder('fault')
}
