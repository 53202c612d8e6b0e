import { join } from 'node:path'
import type { IntegrityCheckResult, IntegrityCheckState } from '#shared/cluster/integrity-check-contract'
import type { IntegrityCheckPlan, IntegrityWorkerMessage } from '../../../checks/audit/prover'
import { type ObservableState, toldState } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'
import { type OwnProcess, startProcess } from '../../../platform/processes'
import type { PersistedValue } from '../../../terminal/kept'

/** Verifies on request that nothing in the cluster was sold twice, lost, or miscounted. */
export interface IntegrityCheck extends ObservableState<IntegrityCheckState> {
  /** Starts an integrity check, unless one is already running. */
  begin(): void
  /** Cancels the running check. The last result is kept. */
  cancel(): Promise<void>
  close(): Promise<void>
}

export function createIntegrityCheck(options: {
  /** The current connection details for the cluster. */
  access(): IntegrityCheckPlan
  /** The last result. */
  kept: PersistedValue<IntegrityCheckResult>
  log: Log
}): IntegrityCheck {
  const { access, kept, log } = options
  const { state, changed, set } = toldState<IntegrityCheckState>({})
  let prover: OwnProcess<IntegrityCheckPlan> | undefined

  const notKept = (error: unknown) => {
    log.warn(
      { 'event.action': 'proof-not-kept', err: error },
      'could not save the results of the integrity check',
    )
  }
  kept.read().then(result => {
    if (result && !state().result) set({ ...state(), result })
  }, notKept)

  async function end(next: Pick<IntegrityCheckState, 'result' | 'failed'>): Promise<void> {
    const over = prover
    prover = undefined
    const { result } = state()
    set({ ...(result && { result }), ...next })
    await over?.end()
  }

  async function take(message: IntegrityWorkerMessage): Promise<void> {
    if (message.type === 'progress') {
      const { done, total } = message
      set({ ...state(), running: { done, total } })
    } else if (message.type === 'proved') {
      await kept.write(message.result).catch(notKept)
      await end({ result: message.result })
    } else await end({ failed: 'no-answer' })
  }

  return {
    state,
    changed,
    begin() {
      if (prover) return
      const { result } = state()
      set({ ...(result && { result }), running: { done: 0, total: 0 } })
      const begun = startProcess<IntegrityCheckPlan, IntegrityWorkerMessage>({
        script: 'prover',
        source: join(import.meta.dirname, '../../../checks/audit'),
        log,
        // Ignore messages from a cancelled check.
        onMessage: message => void (begun === prover && take(message)),
        onEnd(how) {
          log.warn({ 'event.action': 'proof-ended' }, `The integrity check process ${how}`)
          if (begun === prover) void end({ failed: 'ended' })
        },
      })
      prover = begun
      begun.send(access())
    },
    cancel: () => end({}),
    close: () => end({}),
  }
}
