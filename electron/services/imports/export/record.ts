import { keyspace } from '../../../data/keyspace'
import type { Actor, AuditLog } from '../../../terminal/audit-log'

/** Adds an audit record of who exported all customer data. The record is written before the data is read. */
export const recordExport = (auditLog: AuditLog, { username: actor }: Actor) =>
  auditLog.administer({
    compare: [],
    success: [],
    entry: { actor, subject: keyspace.user.prefix(), action: 'customer-exported', detail: {} },
  })
