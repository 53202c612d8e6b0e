import pino from 'pino'
import type { Log } from '../../platform/logging/log'

/** Silent unless TEST_LOG sets a level. Logs to stderr, because child processes use stdout to respond to their test. */
export const quietLog: Log = pino({ level: process.env.TEST_LOG ?? 'silent' }, pino.destination(2))
