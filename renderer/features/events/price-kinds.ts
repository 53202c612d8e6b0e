import { type PriceKind, price } from '#shared/events/event'
import { freeId, slugOf } from '#shared/events/event-details'
import { isSameName, keyOfEntry, type ListEntry } from '#shared/events/venue-lists'
import { newIdFor } from '#shared/halls/ids'
import { typedCount } from '../../ui/number-field'
import { eventsText } from '../../ui/text/later'
import { textProblem } from '../../ui/text-problem'
import type { EventProblems } from './problems'

const text = eventsText.priceTypes
/** The number of price types that have a shortcut key at the counter. */
const keys = 8

/** The form values for a price type. */
export interface KindDraft {
  name: string
  rule: 'each' | 'party' | 'fromCount'
  count: string
}

export const kindDraftOf = ({ name, party, fromCount }: ListEntry = { name: '' }): KindDraft => ({
  name,
  rule: party ? 'party' : fromCount ? 'fromCount' : 'each',
  count: String(party ?? fromCount ?? ''),
})

export function kindProblems({ name, rule, count }: KindDraft, others: readonly ListEntry[]): EventProblems {
  const isTaken = others.some(other => isSameName(other.name, name))
  const ofName = textProblem(price.shape.name, name.trim(), eventsText.problems)
  const number = rule === 'each' ? undefined : price.shape[rule].unwrap()
  const isWrong = number && !number.safeParse(typedCount(count)).success
  return {
    ...((ofName || isTaken) && { kindName: ofName ?? eventsText.problems.sameName }),
    ...(isWrong && { kindCount: text.range(number.minValue ?? 0, number.maxValue ?? 0) }),
  }
}

/** Creates a price type from a valid draft. Two managers who enter the same name get the same id. */
export function kindFrom({ name, rule, count }: KindDraft, others: readonly ListEntry[]): PriceKind {
  const taken = others.map(keyOfEntry)
  const priceType = freeId(slugOf(name) || newIdFor(name), taken)
  return { priceType, name: name.trim(), ...(rule !== 'each' && { [rule]: typedCount(count) }) }
}

/** The shortcut key for the price type at this position in the venue's list. */
export const keyAt = (position: number): string | undefined =>
  position < keys ? `F${position + 1}` : undefined

/** Describes a price type's party or minimum quantity rule. Undefined for an ordinary per-ticket price. */
export const ruleOf = ({ party, fromCount }: ListEntry): string | undefined =>
  party ? text.party(party) : fromCount ? text.fromCount(fromCount) : undefined

/** The distinct price types of the given tickets, in the order of the venue's list. */
export function kindsOf(
  tickets: readonly { prices: readonly PriceKind[] }[],
  listed: readonly PriceKind[],
): PriceKind[] {
  const used = tickets.flatMap(({ prices }) => prices)
  const order = new Set([...listed, ...used].map(({ priceType }) => priceType))
  return [...order].flatMap(id => used.find(({ priceType }) => priceType === id) ?? [])
}
