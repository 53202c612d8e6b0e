import { detailOf } from '#shared/contract/actions'
import { signedName } from '#shared/signing/signing'
import { type AuditRecord, keyspace } from '../../../data/keyspace'
import type { DrawerFacts } from './drawer-facts'
import { type NamedNote, noteOf } from './notes'

/** Collects the receipts and Z reports that a till has issued since it first got a signing device. */
export function notePaper(record: AuditRecord, { signing }: DrawerFacts): void {
  const { terminalId, n, posting } = record
  if (detailOf(record, 'signing-device-set') && !signing.since.has(terminalId))
    signing.since.set(terminalId, n)
  if (!signing.since.has(terminalId)) return
  const note = (name: string, hash: string) =>
    signing.papers.set(keyspace.signature.key(terminalId, name), { record: n, hash })
  if (posting?.receipt !== undefined) note(signedName('R', posting.receipt), record.hash)
  const { z, hash } = detailOf(record, 'shift-closed') ?? {}
  if (z && hash) note(signedName('Z', z), hash)
}

export const signatureNotes: NamedNote[] = [
  noteOf(keyspace.signature, ({ key, parts: [terminalId = ''], value }, { facts, shared }) => {
    facts.drawers.signing.signatures.push({ ...value, key, terminalId: shared(terminalId) })
  }),

  noteOf(keyspace.signer, ({ parts: [terminalId = ''], value }, { facts }) => {
    facts.drawers.signing.lastCounters.set(terminalId, value.lastCounter)
  }),
]
