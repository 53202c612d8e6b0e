import { remindOf } from '../../stores/card-refunds'
import { pause, terminal } from '../../transport'

const againAfterMs = 5_000

/** Restores the reminders that were pending when the till stopped. @returns a function that cancels the request */
export function recallRefunds(): () => void {
  const stop = new AbortController()
  async function ask(): Promise<void> {
    try {
      const { refunds } = await terminal.cardTerminal.unconfirmed({})
      for (const refund of refunds) remindOf({ ...refund, isFromBefore: true })
    } catch {
      await pause(againAfterMs, stop.signal)
      if (!stop.signal.aborted) await ask()
    }
  }
  void ask()
  return () => stop.abort()
}
