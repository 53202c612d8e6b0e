import { setTimeout as pause } from 'node:timers/promises'
import { ClusterFailure, type Connection } from '../model'

/** The state is `electing` after one missed answer, as during a leader election, and `lost` after two in a row. */
export type Quorum = 'there' | 'electing' | 'lost'

/** Just over half the interval of a till's heartbeat, so that an idle till writes once between heartbeats, not twice. */
const askEveryMs = 1_050
/** With this deadline, if the quorum is lost just after a response, the loss is reported 2.85 s later. */
const deadlineMs = 900

/**
 * Sends a no-op write whenever no other write has been confirmed for a second. The write needs a quorum with working
 * disks.
 * @param onChange called when the state changes; the initial state is `there`
 * @param onWrite called with the duration of each confirmed write, including its failed attempts
 */
export function watchQuorum(
  connection: Pick<Connection, 'confirm' | 'confirmedAt'>,
  onChange: (quorum: Quorum) => void,
  onWrite: (ms: number) => void,
): { close(): void } {
  const closing = new AbortController()
  const { signal } = closing

  const watch = async () => {
    let quorum: Quorum = 'there'
    let firstAsked = 0
    while (!signal.aborted) {
      const asked = performance.now()
      const nextAfter = connection.confirmedAt + askEveryMs
      if (quorum === 'there' && asked < nextAfter) {
        await pause(nextAfter - asked, undefined, { signal, ref: false })
        continue
      }
      const before: Quorum = quorum
      if (before === 'there') firstAsked = asked
      // After a missed response, query all members concurrently. Several may be down, and one response is enough.
      const answered = await isAnswered(connection, before !== 'there')
      quorum = answered ? 'there' : before === 'there' ? 'electing' : 'lost'
      if (signal.aborted) return
      if (answered) onWrite(performance.now() - firstAsked)
      if (quorum !== before) onChange(quorum)
      const nextAt = asked + (answered ? askEveryMs : deadlineMs)
      await pause(Math.max(0, nextAt - performance.now()), undefined, { signal, ref: false })
    }
  }
  // The loop only rejects when `close` aborts its pause.
  watch().catch(() => {})
  return { close: () => closing.abort() }
}

/** A rejection counts as a response here. The sales code reports rejected writes. */
async function isAnswered(connection: Pick<Connection, 'confirm'>, atOnce: boolean): Promise<boolean> {
  const late = new AbortController()
  const answer = connection.confirm({ deadlineMs, atOnce }).then(
    () => true,
    (error: unknown) => error instanceof ClusterFailure && error.kind === 'refused',
  )
  const missing = pause(deadlineMs, false, { signal: late.signal }).catch(() => false)
  return Promise.race([answer, missing]).finally(() => late.abort())
}
