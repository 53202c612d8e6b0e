import { z } from 'zod'
import { id } from '#shared/base/ids'
import { logFilter, logLine } from '#shared/logs/log-lines'
import { aggregate } from './aggregate'

/** The first release whose tills answer log queries. */
export const logsSince = '0.10.0'

/** Asks the running tills for the log lines that match a filter. The key is on a lease. */
export const logQuestion = aggregate(
  'log-question',
  ['questionId'],
  z.looseObject({ questionId: id, askedBy: id, filter: logFilter }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['questionId'],
    training: 'none',
    comesBack: 'never',
    onLease: true,
    since: logsSince,
  },
)
export type LogQuestion = ReturnType<typeof logQuestion.read>

/** A till's answer, on the same lease. */
export const logAnswer = aggregate(
  'log-answer',
  ['questionId', 'terminalId'],
  z.looseObject({ questionId: id, terminalId: id, lines: z.array(logLine) }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['questionId', 'terminalId'],
    training: 'none',
    comesBack: 'never',
    onLease: true,
    since: logsSince,
  },
)
