import {
  type ReadinessCheck,
  type ReadinessFinding,
  readinessChecks,
} from '#shared/cluster/readiness-contract'
import { type Clock, instantOf } from '../../../platform/clock'
import type { Log } from '../../../platform/logging/log'

/** The result of one check. */
export type ReadinessResult = Pick<ReadinessFinding, 'is' | 'figure' | 'names' | 'state'>

/** All checks. Each domain supplies its own. */
export type ReadinessChecks = Record<ReadinessCheck, () => ReadinessResult | Promise<ReadinessResult>>

/** Ensures that the user has an answer within three seconds. */
const withinMs = 2_500

/** Runs all checks in parallel. A slow or failing check does not hold back the other results. */
export async function lookAtAll(
  checks: ReadinessChecks,
  { clock, log }: { clock: Clock; log: Log },
): Promise<{ at: string; findings: ReadinessFinding[] }> {
  const findings = readinessChecks.map(async (about): Promise<ReadinessFinding> => {
    let forget = () => {}
    const late = new Promise<ReadinessResult>(resolve => {
      forget = clock.after(withinMs, () => resolve({ is: 'unanswered' }))
    })
    const found = Promise.resolve()
      .then(checks[about])
      .catch((error: unknown): ReadinessResult => {
        log.info({ 'event.action': 'readiness-unanswered', err: error }, about)
        return { is: 'unanswered' }
      })
    const first = await Promise.race([found, late])
    forget()
    return { about, ...first }
  })
  return { at: instantOf(clock), findings: await Promise.all(findings) }
}
