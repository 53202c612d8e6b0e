import type { Aggregate, Decoded } from '../../keyspace'
import type { Read } from '../reading/read'
import type { Rule } from '../rule'

/** A key that has not been checked yet. */
export interface Raw {
  key: string
  /** Undefined when the key is of no known kind. */
  decoded: Decoded<unknown> | undefined
}

const unknownKey: Rule<Raw> = {
  name: 'unknown-key',
  sentence: 'Every key is of a kind that this application or a later release writes.',
  *findings({ key, decoded }) {
    if (!decoded) yield { keys: [key], detail: 'is of no kind that there is' }
  },
}

const unreadableValue: Rule<Raw> = {
  name: 'unreadable-value',
  sentence: 'Every value is JSON in the shape of its kind.',
  *findings({ key, decoded }) {
    if (decoded && !decoded.ok) yield { keys: [key], detail: `${decoded.problem}: ${decoded.detail}` }
  },
}

/** Checked before a value is used. */
export const rawRules = [unknownKey, unreadableValue]

/** A value that can be read, and its kind. */
export type Typed = Read<unknown> & { kind: Aggregate }

const keyForm: Rule<Typed> = {
  name: 'key-form',
  sentence: 'A key is written in the one form its kind has: two forms would be two owners of one place.',
  *findings({ key, kind, parts }) {
    const { digits } = kind.traits
    const last = parts.at(-1) ?? ''
    if (digits !== undefined && !(last.length === digits && /^\d+$/.test(last)))
      yield { keys: [key], detail: `"${last}" is not a number of ${digits} digits` }
    else if (kind.key(...parts) !== key)
      yield { keys: [key], detail: `would be written as ${kind.key(...parts)}` }
  },
}

const keyAndValue: Rule<Typed> = {
  name: 'key-and-value',
  sentence: 'A value names the ids that its key is made of.',
  *findings({ key, kind, parts, value }) {
    for (const field of kind.traits.repeats) {
      const index = kind.partNames.indexOf(field)
      const named = (value as Record<string, unknown>)[field]
      const part = typeof named === 'number' ? Number(parts[index]) : parts[index]
      if (named !== part) yield { keys: [key], detail: `${field} is ${JSON.stringify(named)}` }
    }
  },
}

/** Among claims, only holds do. */
function endsByItself({ kind, value }: Typed): boolean {
  return kind.traits.onLease || (kind.name === 'claim' && (value as { state: string }).state === 'hold')
}

const permanentOnLease: Rule<Typed> = {
  name: 'permanent-on-lease',
  sentence:
    'Nothing but baskets, holds, presence, proofs, tasks and the API’s calls and sessions hangs on a lease: what was sold never goes by itself.',
  *findings(read) {
    if (read.leaseId !== undefined && !endsByItself(read))
      yield { keys: [read.key], detail: `hangs on lease ${read.leaseId}` }
  },
}

const withoutLease: Rule<Typed> = {
  name: 'without-lease',
  sentence:
    'Every basket, hold, presence, proof, task, and call or session of the API hangs on a lease: a till that dies keeps no place for ever.',
  *findings(read) {
    if (read.leaseId === undefined && endsByItself(read))
      yield { keys: [read.key], detail: 'hangs on no lease' }
  },
}

/** Checked for each value, whatever its kind. */
export const valueRules = [keyForm, keyAndValue, permanentOnLease, withoutLease]
