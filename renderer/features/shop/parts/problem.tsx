import { ORPCError } from '@orpc/client'
import { seatOf } from '#shared/halls/place-label'
import type { Sentence } from '#shared/languages/sentence'
import { isRefused } from '../state/client'
import { money, named, text, words } from '../words'
import { Notice } from './controls'

/** What went wrong with a call, and what the customer can do about it. */
export function explain(failure: unknown): Sentence {
  const { refused } = words.guestText
  const say = text.problems
  if (isRefused(failure, 'SOLD_OUT')) return refused.soldOut(failure.data.left)
  if (isRefused(failure, 'SEAT_STRANDED')) {
    const { row = '', seat = '' } = seatOf(failure.data.placeLabel) ?? {}
    return words.shopSeatsText.stranded(words.placeText.inRow(row, seat, 1))
  }
  if (isRefused(failure, 'WHEELCHAIR_SPACE_NEEDED')) return words.shopSeatsText.spaceNeeded
  if (isRefused(failure, 'TOO_MANY_PLACES')) return say.tooMany(failure.data.limit)
  if (isRefused(failure, 'LIMIT_EXCEEDED')) {
    const { name, limit } = failure.data
    return refused.limit(named(typeof name === 'string' ? name : name.english), limit)
  }
  if (isRefused(failure, 'TOO_MANY_TRIES')) return say.tooOften(Math.ceil(failure.data.retryAfterMs / 60_000))
  if (isRefused(failure, 'PRICE_CHANGED')) return say.priceChanged
  if (isRefused(failure, 'BELOW_STRIPE_MINIMUM'))
    return say.belowMinimum(money(failure.data.minimumMinor, failure.data.currency))
  if (!(failure instanceof ORPCError)) return say.offline
  const plain: Record<string, Sentence> = say.plain
  return plain[failure.code] ?? say.unavailable
}

export const Problem = ({ failure }: { failure: unknown }) =>
  failure === undefined ? null : <Notice tone="danger" role="alert" {...explain(failure)} />
