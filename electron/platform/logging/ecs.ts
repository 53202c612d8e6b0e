import { hostname } from 'node:os'
import type { LoggerOptions } from 'pino'

/** The version of the Elastic Common Schema whose field names are used. */
const ECS_VERSION = '8.17.0'

/** Maps `error` and its cause to ECS fields. */
function errorFields(error: Error): Record<string, unknown> {
  const code: unknown = 'code' in error ? error.code : undefined
  return {
    'error.type': error.name,
    'error.message': error.message,
    ...(typeof code === 'string' || typeof code === 'number' ? { 'error.code': String(code) } : {}),
    'error.stack_trace': stackWithCauses(error),
  }
}

function stackWithCauses(error: Error): string {
  const stack = error.stack ?? `${error.name}: ${error.message}`
  return error.cause instanceof Error ? `${stack}\ncaused by: ${stackWithCauses(error.cause)}` : stack
}

/** Expands an Error in pino's `err` field into ECS fields. Other fields are unchanged. */
function spreadError({ err, ...fields }: Record<string, unknown>): Record<string, unknown> {
  if (err instanceof Error) return { ...fields, ...errorFields(err) }
  return err === undefined ? fields : { ...fields, err }
}

/** pino options for one JSON line per event, with ECS field names. */
export function ecsOptions(service: { name: string; version: string }, level: string): LoggerOptions {
  return {
    level,
    base: {
      'ecs.version': ECS_VERSION,
      'service.name': service.name,
      'service.version': service.version,
      'process.pid': process.pid,
      'host.hostname': hostname(),
    },
    messageKey: 'message',
    timestamp: () => `,"@timestamp":"${new Date().toISOString()}"`,
    formatters: { level: label => ({ 'log.level': label }), log: spreadError },
  }
}
