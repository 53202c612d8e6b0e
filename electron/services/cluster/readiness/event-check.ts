import { localAt } from '#shared/base/local-time'
import { whyNotOnSale } from '#shared/events/event'
import { type ReplicaState, venueOf } from '../../../data/replica'
import type { ReadinessResult } from '.'

const dayMs = 24 * 3_600_000

/** Checks that every event starting within a day can be sold. `names` lists those that cannot, with their times. */
export function eventsAhead(state: ReplicaState, nowMs: number): ReadinessResult {
  const timeZone = venueOf(state)?.timeZone ?? 'UTC'
  let figure = 0
  const names: string[] = []
  for (const { event, ticketTypes } of state.inventories.values()) {
    if (!event || event.value.status === 'cancelled' || event.value.status === 'archived') continue
    const beginsInMs = Date.parse(event.value.start) - nowMs
    if (beginsInMs < 0 || beginsInMs > dayMs) continue
    figure++
    const types = [...ticketTypes.values()]
    if (types.every(type => whyNotOnSale(event.value, type.value, nowMs, timeZone)))
      names.push(`${event.value.name} (${localAt(nowMs + beginsInMs, timeZone).slice(11, 16)})`)
  }
  return { is: names.length > 0 ? 'not-ready' : 'ready', figure, names }
}
