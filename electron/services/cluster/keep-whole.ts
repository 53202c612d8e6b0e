import type { Log } from '../../logging/log'
import type { Clock } from '../../terminal/clock'

const lookEveryMs = 2_000

/**
 * Replaces nodes that lost their data, and cleans up after an interrupted resize of the cluster. Runs when the terminal
 * starts and whenever a node loses its data. Retries after a failure.
 * @param options.isNeeded whether a node has lost its data
 */
export function keepWhole(options: {
  clearLeftovers(): Promise<void>
  isNeeded(): boolean
  clock: Clock
  log: Log
}): { close(): void } {
  const { clearLeftovers, isNeeded, clock, log } = options
  let isOpen = true
  let isDue = true
  let told = ''
  let stop = () => {}
  const look = async () => {
    if (isDue || isNeeded())
      try {
        await clearLeftovers()
        isDue = false
      } catch (error) {
        const why = String(error)
        // The cluster may not answer yet, or another till may have the turn.
        if (isOpen && why !== told)
          log.warn(
            { 'event.action': 'cluster-leftovers-kept', err: error },
            'could not make the cluster whole yet; trying again',
          )
        told = why
      }
    if (isOpen) stop = clock.after(lookEveryMs, look)
  }
  void look()
  return {
    close() {
      isOpen = false
      stop()
    },
  }
}
