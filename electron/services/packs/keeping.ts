import { type Event, salesEndMs } from '#shared/events/event'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { keyspace } from '../../data/keyspace'
import { listedEvent, loadedEvents } from '../../data/replica'
import { trustedNowMs } from '../../terminal/trusted-date'
import { readDivision } from './division'
import type { SavedPacks } from './files'
import { type OfflinePackDependencies, rulesOf } from './parts'

const everyMs = 60_000
/** Packs for a very large venue are saved less often: the till waits fifty times as long as the last save took, up to a limit. */
export const restFactor = 50
/** A pack's contents depend on these kinds of key. Every erasure writes a setting. */
const kinds = ['order', 'claim', 'event', 'ticket', 'envelope', 'pack', 'user', 'config']
/** If one of these keys changes, the old pack could let a cashier sell places that are not allocated to them. */
const urgent = [keyspace.pack.name, keyspace.blank.name, 'config']

/**
 * Saves each performance's pack before the performance starts, and keeps it up to date. Removes the pack once the
 * performance is cancelled or no longer listed.
 * @param save called with `isDue` set from the time that the pack is due until sales end
 */
export function keepPacks(
  parts: OfflinePackDependencies,
  files: SavedPacks,
  save: (eventId: string, isDue: boolean) => Promise<void>,
): BackgroundJob {
  const { replica, clock } = parts
  /** The packs that are unchanged since they were saved, and whether each was due at the time. */
  let fresh = new Map<string, boolean>()
  const stop = replica.onChange(touched => {
    if (touched.anew || kinds.some(kind => touched.kinds.has(kind))) fresh = new Map()
    const isCalledOff = touched.kinds.has('event') && [...touched.events].some(wasCalledOff)
    if (isCalledOff || urgent.some(kind => touched.kinds.has(kind))) keeping.soon()
  })
  function wasCalledOff(eventId: string): boolean {
    const event = replica.state.inventories.get(eventId)?.event?.value
    return event?.status === 'cancelled' || event?.postponement !== undefined
  }
  const isDue = (event: Event, nowMs: number) =>
    Date.parse(event.start) - rulesOf(parts).minutesBefore * 60_000 <= nowMs &&
    nowMs < Math.max(salesEndMs(event), Date.parse(event.start))

  /** A manager may reallocate the seats after the start, which can give this till a share. */
  const hasShare = async ({ eventId, start }: Event, nowMs: number) =>
    Date.parse(start) <= nowMs && (await readDivision(parts, eventId))?.windows.includes(parts.terminalId)

  const keeping = backgroundJob(parts, {
    name: 'packs',
    does: 'save the offline packs',
    everyMs,
    async work(signal) {
      const [began, done] = [clock.monotonic(), fresh]
      const nowMs = clock.now()
      const saved = new Set((await files.list()).packs.map(({ eventId }) => eventId))
      const comingEvent = (eventId: string, atMs = nowMs) => {
        const event = listedEvent(replica.state.inventories.get(eventId), atMs)
        return event?.status === 'cancelled' ? undefined : event
      }
      const trustedMs = trustedNowMs(parts) ?? 0
      for (const eventId of saved) if (!comingEvent(eventId, trustedMs)) await files.remove(eventId)
      for (const { eventId } of loadedEvents(replica.state)) {
        if (signal.aborted) return
        const event = comingEvent(eventId)
        if (!event) continue
        const due = isDue(event, nowMs)
        if (saved.has(eventId) ? done.get(eventId) === due : !due && !(await hasShare(event, nowMs))) continue
        await save(eventId, due)
        done.set(eventId, due)
      }
      return Math.min(2 * everyMs, Math.max(everyMs, (clock.monotonic() - began) * restFactor))
    },
    onClose: stop,
  })
  return keeping
}
