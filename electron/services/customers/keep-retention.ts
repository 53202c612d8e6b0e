import type { Uses } from '../../terminal/uses'
import type { Retaining } from './retention'

/** A till first looks this long after its start, when its cashier has begun to sell, and then at this interval. */
const lookEveryMs = 30 * 60_000

/** Makes a running till look for names whose time is over. */
export function keepRetention(
  { clock, log, terminalId }: Uses<'clock' | 'log' | 'terminalId'>,
  { eraseDue }: Pick<Retaining, 'eraseDue'>,
): { close(): void } {
  const closing = new AbortController()
  const { signal } = closing
  const look = async () => {
    await eraseDue({ username: terminalId }, signal).catch((error: unknown) => {
      if (!signal.aborted)
        log.warn(
          { 'event.action': 'retention-not-done', err: error },
          'could not erase the names whose time is over; will try again',
        )
    })
    if (!signal.aborted) stop = clock.after(lookEveryMs, look)
  }
  let stop = clock.after(lookEveryMs, look)
  return {
    close() {
      closing.abort()
      stop()
    },
  }
}
