import { keyspace } from '../../../data/keyspace'
import type { Actor, AuditLog } from '../../../terminal/audit-log'

/** Records in the audit trail who exported all customer data. Written before the data is read. */
export const recordExport = (auditLog: AuditLog, { username: actor }: Actor) =>
  auditLog.administer({
    compare: [],
    success: [],
    entry: { actor, subject: keyspace.user.prefix(), action: 'customer-exported', detail: {} },
  })
