import type { Touched } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { isShutOut, type RevocationSource } from './shut-out'
import type { ProblemNotification } from './troubles'

/**
 * A clean shutdown removes a till's presence at once. If a till drops out, its presence outlasts its last heartbeat by
 * more than this.
 */
const silentForMs = 7_000

export type SilentTillsOptions = RevocationSource & Uses<'clock' | 'terminalId'>

/**
 * Detects tills that went offline without shutting down. Every till does this, because the till on duty may be the one
 * that fails. They all saw the same last heartbeat, so they derive the same id.
 */
export function followSilentTills(options: SilentTillsOptions) {
  const { replica, clock, terminalId: own } = options
  const lastBeats = new Map<string, { since: string; heardMs: number }>()
  const gone = new Map<string, ProblemNotification>()

  const hear = (terminalId: string) => {
    const beat = replica.state.presences.get(terminalId)
    const last = lastBeats.get(terminalId)
    if (beat) {
      lastBeats.set(terminalId, { since: beat.clock, heardMs: clock.monotonic() })
      gone.delete(terminalId)
    } else if (lastBeats.delete(terminalId) && last && clock.monotonic() - last.heardMs > silentForMs) {
      const { since } = last
      const id = `till-offline.${terminalId}.${Date.parse(since)}`
      if (terminalId !== own) gone.set(terminalId, { id, news: { is: 'till-offline', terminalId, since } })
    }
  }
  for (const terminalId of replica.state.presences.keys()) hear(terminalId)

  return {
    note({ anew, presences }: Touched): void {
      // After a gap in the watch, there is no way to know how a till went offline.
      if (anew) lastBeats.clear()
      for (const terminalId of presences) hear(terminalId)
    },
    troubles: (): ProblemNotification[] =>
      [...gone].flatMap(([terminalId, trouble]) => (isShutOut(options, terminalId) ? [] : trouble)),
  }
}
