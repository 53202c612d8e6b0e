import { z } from 'zod'
import { reads } from '../contract/procedure'
import { logFilter, logLine } from './log-lines'

/** `older`: the till's release does not share its log. `silent`: it runs, and did not answer in time. */
const tillLog = z.looseObject({
  terminalId: z.string(),
  name: z.string(),
  state: z.enum(['answered', 'off', 'older', 'silent', 'not-asked']),
})
export type TillLog = z.infer<typeof tillLog>

const mergedLog = z.looseObject({
  tills: z.array(tillLog),
  /** The newest first. */
  lines: z.array(logLine.extend({ terminalId: z.string() })),
})
export type MergedLog = z.infer<typeof mergedLog>

/** The technical logs of all tills. */
export const logsContract = {
  /** Asks the running tills for their newest lines. Without a cluster, the answer has this till's own. */
  read: reads('admin').input(logFilter.strict()).output(mergedLog),
}
