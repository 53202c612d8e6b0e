import type { Connection } from '../cluster/etcd/model'
import type { Replica } from '../data/replica'
import type { Clock } from '../platform/clock'
import type { Log } from '../platform/logging/log'
import type { AuditLog } from './audit-log'

/** The parts that an enrolled terminal passes to its services. */
export interface TerminalParts {
  terminalId: string
  connection: Connection
  replica: Replica
  auditLog: AuditLog
  clock: Clock
  log: Log
}

/** The parts that one service uses. */
export type Uses<Name extends keyof TerminalParts> = Pick<TerminalParts, Name>
