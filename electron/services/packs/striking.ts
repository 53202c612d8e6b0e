import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { loadedEvents } from '../../data/replica'
import { restFactor } from './keeping'
import type { OfflinePackDependencies } from './parts'

const pause = { leastMs: 1_000, mostMs: 5_000 }

/** Rewrites a pack soon after its seats change, so that the pack does not offer seats that were sold just before an outage. */
export function strikeSoldSeats(
  parts: OfflinePackDependencies,
  rewrite: (eventId: string) => Promise<void>,
): BackgroundJob {
  const { replica, clock } = parts
  const changed = new Set<string>()
  let pauseMs = pause.leastMs
  const stop = replica.onChange(({ anew, slots }) => {
    for (const eventId of anew ? loadedEvents(replica.state).map(event => event.eventId) : slots.keys())
      changed.add(eventId)
    if (changed.size > 0) striking.soon(pauseMs)
  })
  const striking = backgroundJob(parts, {
    name: 'pack-seats',
    does: 'remove sold seats from the offline packs',
    everyMs: Number.POSITIVE_INFINITY,
    againMs: pause.leastMs,
    atOnce: true,
    async work() {
      const began = clock.monotonic()
      for (const eventId of [...changed]) {
        changed.delete(eventId)
        await rewrite(eventId)
      }
      pauseMs = Math.min(pause.mostMs, Math.max(pause.leastMs, (clock.monotonic() - began) * restFactor))
    },
    onClose: stop,
  })
  return striking
}
