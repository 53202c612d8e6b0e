import { coded } from '#shared/languages/coded'
import type { Aggregate, Decoded } from '../../../data/keyspace'
import type { DecodedRecord } from '../reading/read'
import type { AuditRule } from '../rule'

/** A key that has not been checked yet. */
export interface Raw {
  key: string
  /** Undefined if the key's kind is unknown. */
  decoded: Decoded<unknown> | undefined
}

const unknownKey: AuditRule<Raw> = {
  name: 'unknown-key',
  findings: ({ key, decoded }) => (decoded ? [] : [{ keys: [key], detail: coded.finding.unknownKind() }]),
}

const unreadableValue: AuditRule<Raw> = {
  name: 'unreadable-value',
  findings: ({ key, decoded }) =>
    decoded && !decoded.ok ? [{ keys: [key], detail: `${decoded.problem}: ${decoded.detail}` }] : [],
}

/** The rules checked before a value is used. */
export const rawRules = [unknownKey, unreadableValue]

/** A readable value and its kind. */
export type AggregateRecord = DecodedRecord<unknown> & { kind: Aggregate }

const keyForm: AuditRule<AggregateRecord> = {
  name: 'key-form',
  *findings({ key, kind, parts }) {
    const { digits } = kind.traits
    const last = parts.at(-1) ?? ''
    if (digits !== undefined && !(last.length === digits && /^\d+$/.test(last)))
      yield { keys: [key], detail: coded.finding.digitsWrong(last, digits) }
    // A key that needs no escaping has only one form.
    else if (/[^\w.:-]/.test(key) && kind.key(...parts) !== key)
      yield { keys: [key], detail: coded.finding.otherForm(kind.key(...parts)) }
  },
}

const keyAndValue: AuditRule<AggregateRecord> = {
  name: 'key-and-value',
  *findings({ key, kind, parts, value }) {
    for (const field of kind.traits.repeats) {
      const index = kind.partNames.indexOf(field)
      const named = (value as Record<string, unknown>)[field]
      const part = typeof named === 'number' ? Number(parts[index]) : parts[index]
      if (named !== part) yield { keys: [key], detail: coded.finding.fieldIs(field, JSON.stringify(named)) }
    }
  },
}

/** Whether a value expires with a lease. Holds are the only claims that do. */
function endsByItself({ kind, value }: AggregateRecord): boolean {
  return kind.traits.onLease || (kind.name === 'claim' && (value as { state: string }).state === 'hold')
}

const permanentOnLease: AuditRule<AggregateRecord> = {
  name: 'permanent-on-lease',
  findings: read =>
    read.leaseId !== undefined && !endsByItself(read)
      ? [{ keys: [read.key], detail: coded.finding.onLease(read.leaseId) }]
      : [],
}

const withoutLease: AuditRule<AggregateRecord> = {
  name: 'without-lease',
  findings: read =>
    read.leaseId === undefined && endsByItself(read)
      ? [{ keys: [read.key], detail: coded.finding.onNoLease() }]
      : [],
}

/** The rules checked for each value, whatever its kind. */
export const valueRules = [keyForm, keyAndValue, permanentOnLease, withoutLease]
