import { type Event, salesEndMs } from '#shared/events/event'
import { keyspace } from '../../keyspace'
import { listedEvent } from '../../replica'
import { type Duty, duty } from '../../terminal/duty'
import { houseClockMs } from '../../terminal/house-clock'
import type { SavedPacks } from './files'
import { type Parts, rulesOf } from './parts'

const everyMs = 60_000
/** A very large house is saved less often, so that packs take at most a fiftieth of the till's time. */
export const restFactor = 50
/** What a pack says follows from these. Every erasure writes a setting. */
const kinds = ['order', 'claim', 'event', 'ticket', 'envelope', 'pack', 'user', 'config']

/**
 * Saves each performance's pack before its start, keeps it up to date, and removes it when the performance has left the
 * lists, or is cancelled.
 * @param save with `isDue` once the pack's time has come, and until sales end
 */
export function keepPacks(
  parts: Parts,
  files: SavedPacks,
  save: (eventId: string, isDue: boolean) => Promise<void>,
): Duty {
  const { replica, clock } = parts
  /** The packs after whose saving nothing has changed, and whether they were due then. */
  let fresh = new Map<string, boolean>()
  const stop = replica.onChange(touched => {
    if (touched.anew || kinds.some(kind => touched.kinds.has(kind))) fresh = new Map()
    if (touched.kinds.has(keyspace.pack.name) || touched.kinds.has('config')) keeping.soon()
  })
  const isDue = (event: Event, nowMs: number) =>
    Date.parse(event.start) - rulesOf(parts).minutesBefore * 60_000 <= nowMs &&
    nowMs < Math.max(salesEndMs(event), Date.parse(event.start))

  const keeping = duty(parts, {
    name: 'packs',
    does: 'save the emergency packs',
    everyMs,
    async work(signal) {
      const [began, done] = [clock.monotonic(), fresh]
      const nowMs = houseClockMs(replica.state.presences, clock.now())
      const saved = new Set((await files.list()).packs.map(({ eventId }) => eventId))
      for (const eventId of new Set([...saved, ...replica.state.houses.keys()])) {
        if (signal.aborted) return
        const event = listedEvent(replica.state.houses.get(eventId), nowMs)
        if (!event || event.status === 'cancelled') {
          if (saved.has(eventId)) await files.remove(eventId)
          continue
        }
        const due = isDue(event, nowMs)
        if (saved.has(eventId) ? done.get(eventId) === due : !due) continue
        await save(eventId, due)
        done.set(eventId, due)
      }
      return Math.min(10 * everyMs, Math.max(everyMs, (clock.monotonic() - began) * restFactor))
    },
    onClose: stop,
  })
  return keeping
}
