import type { KeyValue } from '../../../cluster/etcd/model'
import { type Claim, type Decoded, isOfLaterKind, keyspace, kindAndParts } from '../../../data/keyspace'
import { type AuditViolation, violationsOf } from '../rule'
import { rawRules, valueRules } from '../rules'
import { auditLogNotes } from './audit-log-notes'
import { drawerNotes } from './drawer-notes'
import { entryNotes } from './entry-notes'
import { areaKeyOf, type Facts } from './facts'
import { mailNotes } from './mail-notes'
import { createNotebook } from './notes'
import { pictureNotes } from './picture-notes'
import { restoreNotes } from './restore-notes'
import { sellingNotes } from './selling-notes'
import { signatureNotes } from './signature-notes'
import { stripeNotes } from './stripe-notes'
import { venueNotes } from './venue-notes'

const notes = new Map([
  ...venueNotes,
  ...sellingNotes,
  ...auditLogNotes,
  ...drawerNotes,
  ...entryNotes,
  ...signatureNotes,
  ...mailNotes,
  ...pictureNotes,
  ...stripeNotes,
  ...restoreNotes,
])

/**
 * Reads values into `facts` one at a time, in key order.
 * @returns a function that takes the next value and returns any violations that this value reveals on its own
 */
export function readingInto(facts: Facts): (kv: KeyValue) => AuditViolation[] {
  const book = createNotebook(facts)
  return ({ key, value: text, leaseId, createRevision }) => {
    const { kind, parts = [] } = kindAndParts(key) ?? {}
    if (!kind && isOfLaterKind(text)) return []
    const decoded = kind?.decode(text)
    const violations = violationsOf(rawRules, { key, decoded })
    if (kind?.name === keyspace.claim.name) noteTaken(facts, parts, decoded as Decoded<Claim>)
    if (!kind || !decoded?.ok) return violations
    const read = { key, kind, parts, text, value: decoded.value, leaseId, createRevision }
    violations.push(...violationsOf(valueRules, read))
    // Skip malformed keys. A claim under such a key is never looked up, so it has no effect.
    if (violations.some(({ rule }) => rule === 'key-form')) return violations
    for (const violation of notes.get(kind.name)?.(read, book) ?? []) violations.push(violation)
    return violations
  }
}

const takenAs = { hold: 0, reservation: 1, sale: 2, block: 3 } as const

/** Counts every claim, even one that the rules cannot use, because an unreadable claim occupies its slot like a block. */
function noteTaken(
  { taken }: Facts,
  [eventId = '', areaId = '']: readonly string[],
  claim: Decoded<Claim>,
): void {
  const areaKey = areaKeyOf(eventId, areaId)
  const counts = taken.get(areaKey) ?? [0, 0, 0, 0]
  taken.set(areaKey, counts)
  counts[takenAs[claim.ok ? claim.value.state : 'block']] += 1
}
