import { isListed } from '#shared/events/event'
import type { ManagedEvent } from '#shared/events/make-events'
import { eventRow, type ReplicaState } from '../../replica'

/** One page of drafts (the next first) or of past events (the latest first). */
export function listEvents(
  state: ReplicaState,
  { which, offset, limit }: { which: 'drafts' | 'over'; offset: number; limit: number },
  nowMs: number,
): { events: ManagedEvent[]; more: boolean } {
  const isOver = (row: ManagedEvent) => row.status === 'archived' || !isListed(row, nowMs)
  const found = [...state.houses.values()]
    .flatMap(house => eventRow(house) ?? [])
    .filter(row => (row.status === 'draft' ? which === 'drafts' : which === 'over' && isOver(row)))
    .sort((a, b) => (a.start < b.start ? -1 : a.start > b.start ? 1 : a.name.localeCompare(b.name)))
  if (which === 'over') found.reverse()
  return { events: found.slice(offset, offset + limit), more: found.length > offset + limit }
}
