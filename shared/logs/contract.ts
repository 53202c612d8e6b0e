import { z } from 'zod'
import { reads } from '../contract/procedure'
import { logFilter, logLine } from './log-lines'

/** `older`: the till's release is too old to share its log. `silent`: the till is running but did not respond in time. */
const tillLog = z.looseObject({
  terminalId: z.string(),
  name: z.string(),
  state: z.enum(['answered', 'off', 'older', 'silent', 'not-asked']),
})
export type TillLog = z.infer<typeof tillLog>

const mergedLog = z.looseObject({
  tills: z.array(tillLog),
  /** Newest first. */
  lines: z.array(logLine.extend({ terminalId: z.string() })),
})
export type MergedLog = z.infer<typeof mergedLog>

/** The technical logs of all tills. */
export const logsContract = {
  /** Asks the running tills for their latest lines. Without a cluster, returns only this till's lines. */
  read: reads('admin').input(logFilter.strict()).output(mergedLog),
}
