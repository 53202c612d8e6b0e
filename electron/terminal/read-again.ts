import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { type Touched, toldState } from '../data/replica'
import type { Uses } from './uses'

/** After each read, a feed pauses for this multiple of the read's duration, so that it never slows the counter. */
const restFactor = 4
const longestRestMs = 2_000

/** Creates feeds for data that the replica does not keep. They reread the cluster after each relevant change. */
export function readingAgain({ replica }: Uses<'replica'>) {
  const wakers = new Set<() => void>()
  return {
    /** Call this after a local change that is not visible in the cluster. */
    refresh(): void {
      for (const wake of wakers) wake()
    },
    async *follow<T>(
      read: () => Promise<T>,
      concerns: (touched: Touched) => boolean,
      signal: AbortSignal | undefined,
    ): AsyncGenerator<T, void, void> {
      const changes = toldState(0)
      const wake = () => changes.set(changes.state() + 1)
      const stop = replica.onChange(touched => (concerns(touched) || touched.anew) && wake())
      wakers.add(wake)
      try {
        for (let told: T | undefined; !signal?.aborted; ) {
          const [seen, began] = [changes.state(), performance.now()]
          const value = await read()
          const restMs = Math.min(longestRestMs, (performance.now() - began) * restFactor)
          if (!isDeepStrictEqual(value, told)) yield value
          told = value
          await Promise.all([changes.changed(seen, signal), pause(restMs)])
        }
      } finally {
        stop()
        wakers.delete(wake)
      }
    },
  }
}
