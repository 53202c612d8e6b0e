import type { KeyValue } from '../../../cluster/etcd/model'
import { type Claim, type Decoded, isOfLaterKind, keyspace, kindOf } from '../../../data/keyspace'
import { type AuditViolation, violationsOf } from '../rule'
import { rawRules, valueRules } from '../rules'
import { auditLogNotes } from './audit-log-notes'
import { drawerNotes } from './drawer-notes'
import { entryNotes } from './entry-notes'
import type { Facts } from './facts'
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
 * @returns a function that takes the next value and yields any violations that this value reveals on its own
 */
export function readingInto(facts: Facts): (kv: KeyValue) => Iterable<AuditViolation> {
  const book = createNotebook(facts)
  return function* ({ key, value: text, leaseId, createRevision }) {
    const kind = kindOf(key)
    if (!kind && isOfLaterKind(text)) return
    const decoded = kind?.decode(text)
    yield* violationsOf(rawRules, { key, decoded })
    if (kind?.name === keyspace.claim.name) noteTaken(facts, key, decoded as Decoded<Claim>)
    if (!kind || !decoded?.ok) return
    const read = { key, parts: kind.parts(key) ?? [], text, value: decoded.value, leaseId, createRevision }
    const wrong = [...violationsOf(valueRules, { ...read, kind })]
    yield* wrong
    // Skip malformed keys. A claim under such a key is never looked up, so it has no effect.
    if (!wrong.some(({ rule }) => rule === 'key-form')) yield* notes.get(kind.name)?.(read, book) ?? []
  }
}

const takenAs = { hold: 0, reservation: 1, sale: 2, block: 3 } as const

/** Counts every claim, even one that the rules cannot use, because an unreadable claim occupies its slot like a block. */
function noteTaken({ taken }: Facts, key: string, claim: Decoded<Claim>): void {
  const [eventId = '', areaId = ''] = keyspace.claim.parts(key) ?? []
  const areaKey = keyspace.area.key(eventId, areaId)
  const counts = taken.get(areaKey) ?? [0, 0, 0, 0]
  taken.set(areaKey, counts)
  counts[takenAs[claim.ok ? claim.value.state : 'block']] += 1
}
