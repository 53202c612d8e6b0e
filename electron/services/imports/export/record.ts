import { keyspace } from '../../../data/keyspace'
import type { Actor, AuditLog } from '../../../terminal/audit-log'

/** Notes in the audit trail who takes all customers' data out of the venue. It comes before the data is read. */
export const recordExport = (auditLog: AuditLog, { username: actor }: Actor) =>
  auditLog.administer({
    compare: [],
    success: [],
    entry: { actor, subject: keyspace.user.prefix(), action: 'customer-exported', detail: {} },
  })
