import type { Logger } from 'pino'

/**
 * The logger interface. It is injected rather than imported, so that tests can inspect it. Field names follow the Elastic
 * Common Schema (`event.action`, `error.message`, `host.ip`…).
 */
export type Log = Pick<Logger, 'debug' | 'info' | 'warn' | 'error'> & {
  child(fields: Record<string, unknown>): Log
}
