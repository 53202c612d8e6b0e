import pino from 'pino'
import type { Log } from '../../platform/logging/log'

/** Silent unless TEST_LOG names a level. Logs to stderr, because a process answers its test on stdout. */
export const quietLog: Log = pino({ level: process.env.TEST_LOG ?? 'silent' }, pino.destination(2))
