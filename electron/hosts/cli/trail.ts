import { hostname } from 'node:os'
import { version } from '../../../package.json'
import type { Connection } from '../../cluster/etcd/model'
import { systemClock } from '../../platform/clock'
import { type Actor, type AuditLog, createAuditLog } from '../../terminal/audit-log'

/** Commands have their own audit trail, because the till might be running and must be the only writer of its trail. */
export const trailId = 'CLI'

export const commandAuditLog = (connection: Connection): AuditLog =>
  createAuditLog({ connection, terminalId: trailId, clock: systemClock, version })

/** Commands have no signed-in user, so the audit trail records the computer's name. */
export const commandActor = (): Actor => ({ username: hostname() })
