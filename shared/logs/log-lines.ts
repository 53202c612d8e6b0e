import { z } from 'zod'
import { id } from '../base/ids'
import { instant } from '../events/event'

/** In ascending order of severity. */
export const logLevel = z.enum(['info', 'warn', 'error'])

/** How many lines a till sends, and how many the page shows. */
export const logLinesAtMost = 300

export const logFilter = z.object({
  /** Omit to include all tills. */
  terminalId: id.optional(),
  /** The minimum level. */
  level: logLevel,
  /** A line matches if it contains all of these words. */
  text: z.string().max(200),
})
export type LogFilter = z.infer<typeof logFilter>

/** The parts of a log line that a till shares. */
export const logLine = z.looseObject({
  at: instant,
  level: logLevel,
  action: z.string(),
  message: z.string(),
  /** The error message, and the ids of the records that the line refers to. */
  detail: z.string(),
})
export type LogLine = z.infer<typeof logLine>
