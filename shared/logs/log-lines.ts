import { z } from 'zod'
import { id } from '../base/ids'
import { instant } from '../events/event'

/** From the lowest to the highest. */
export const logLevel = z.enum(['info', 'warn', 'error'])
export type LogLevel = z.infer<typeof logLevel>

/** How many lines a till sends, and how many the page shows. */
export const logLinesAtMost = 300

export const logFilter = z.object({
  /** Absent: all tills. */
  terminalId: id.optional(),
  /** The lowest level. */
  level: logLevel,
  /** Each of its words is somewhere in the line. */
  text: z.string().max(200),
})
export type LogFilter = z.infer<typeof logFilter>

/** What leaves a till of one line of its log. */
export const logLine = z.looseObject({
  at: instant,
  level: logLevel,
  action: z.string(),
  message: z.string(),
  /** The error's message, and the ids of what the line is about. */
  detail: z.string(),
})
export type LogLine = z.infer<typeof logLine>
