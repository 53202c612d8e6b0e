import type { Connection } from '../cluster/model'
import type { Log } from '../logging/log'
import type { Replica } from '../replica'
import type { AuditLog } from './audit-log'
import type { Clock } from './clock'

/** What an enrolled terminal hands to its services. */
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
