import { type AuditRecord, keyspace, prefixEnd } from '../data/keyspace'
import { auditPart } from '../data/keyspace/audit-chain'
import type { Uses } from './uses'

/** This till's latest audit records, oldest first. At startup, they show what the till was doing when it stopped. */
export async function lastRecords(
  { auditLog, connection, terminalId }: Uses<'auditLog' | 'connection' | 'terminalId'>,
  count: number,
): Promise<AuditRecord[]> {
  const { audit } = keyspace
  const { lastAudit } = (await auditLog.latest()).sequences
  const from = audit.key(terminalId, auditPart(Math.max(1, lastAudit - count + 1)))
  const { kvs } = await connection.range(from, prefixEnd(audit.prefix(terminalId)))
  return kvs.map(({ value }) => audit.decode(value)).flatMap(record => (record.ok ? [record.value] : []))
}
