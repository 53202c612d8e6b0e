import { X509Certificate } from 'node:crypto'
import type { InvitedRecord, InvitedTill } from '../../../cluster/etcd/gateway/invited-record'

/** A joining till, with its new certificate. */
export type NewTill = Pick<InvitedTill, 'id' | 'folder' | 'address' | 'since'> & { certificate: string }

/** Returns the record with a newly admitted till added. If the till was admitted before, its entry is updated. */
export function withTill(record: InvitedRecord, { certificate, ...till }: NewTill): InvitedRecord {
  const known = record.tills.find(({ id }) => id === till.id)
  const others = record.tills.filter(other => other !== known)
  const next = { ...till, ...withCertificate(known?.fingerprints ?? [], certificate) }
  return { ...record, tills: [...others, next] }
}

/** The fields of a till that change when it gets a new certificate. */
export function withCertificate(before: readonly string[], certificate: string) {
  const { fingerprint256, validTo } = new X509Certificate(certificate)
  return { fingerprints: [...before, fingerprint256], until: new Date(validTo).toISOString() }
}

export const tillWith = (record: InvitedRecord | undefined, fingerprint: string): InvitedTill | undefined =>
  record?.tills.find(({ fingerprints }) => fingerprints.includes(fingerprint))

export const withChanged = (
  record: InvitedRecord,
  id: string,
  changes: Partial<InvitedTill>,
): InvitedRecord => ({
  ...record,
  tills: record.tills.map(till => (till.id === id ? { ...till, ...changes } : till)),
})
