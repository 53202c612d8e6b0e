import { isRefusal, Refusal } from '#shared/contract/refusals'
import { isCoded } from '#shared/languages/wording'
import { Disconnected, NotRead } from '../../transport/failures'
import { performanceName } from '../dates'
import { failureText, named, refusalText, type Sentence, worded } from '.'
import { withLocalNetwork } from './till-system'

/** The user-facing message for any failed call to the terminal. */
export function failureSentence(failure: unknown): Sentence {
  if (failure instanceof Refusal) return refusalSentence(failure)
  if (!(failure instanceof Disconnected)) return failureText.bug
  if (failure instanceof NotRead) return { ...failureText.notConnected, next: failureText.notRead }
  return failure.sent ? failureText.brokeAfterSending : failureText.notConnected
}

/** The message for a refusal: what happened and what to do next. */
export function refusalSentence(refusal: Refusal): Sentence {
  const wording = refusalText[refusal.code] as (data: unknown) => Sentence
  const sentence = wording(inOwnWords(withDate(refusal.data)))
  const isUnreachable = isRefusal(refusal, 'INVITATION_UNUSABLE') && refusal.data.reason === 'silent'
  return isUnreachable ? { ...sentence, next: withLocalNetwork(sentence.next) } : sentence
}

let timeZone: string | undefined

/** Sets the time zone used for performance start times in refusal messages. */
export function setRefusalTimeZone(ofVenue: string | undefined): void {
  timeZone = ofVenue
}

/** A `name` that comes with a `start` is the name of a performance. */
function withDate(data: object = {}): object {
  const { name, start } = data as Record<string, unknown>
  if (!timeZone || typeof name !== 'string' || typeof start !== 'string') return data
  return { ...data, name: performanceName({ eventName: name, eventStart: start }, timeZone) }
}

/** The fields of a refusal that hold stored names. */
const names = ['name', 'areaName', 'placeLabel', 'places']

function inOwnWords(data: unknown, field = ''): unknown {
  if (typeof data === 'string') return names.includes(field) ? named(data) : data
  if (isCoded(data)) return worded(data)
  if (Array.isArray(data)) return data.map(each => inOwnWords(each, field))
  if (typeof data !== 'object' || data === null) return data
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, inOwnWords(value, name)]))
}

/**
 * Explains why the outcome of an unanswered call could not be checked, when the user needs to act. Returns undefined if
 * the user only has to wait for the connection, the cluster or a sign-in.
 */
export function whyUnanswered(failure: unknown): string | undefined {
  const waits = ['OUTCOME_UNKNOWN', 'NO_QUORUM', 'STARTING', 'NOT_SIGNED_IN', 'EDITED_MEANWHILE'] as const
  if (failure instanceof Disconnected || waits.some(code => isRefusal(failure, code))) return undefined
  return `${failureSentence(failure).what} ${failureText.callAdmin}`
}
