import { isListed } from '#shared/events/event'
import type { ManagedEvent } from '#shared/events/make-events'
import { productionOf } from '#shared/events/production-of'
import { eventRow, type ReplicaState } from '../../replica'

/** One page of drafts (the next first) or of past events (the latest first). A page ends with a whole production. */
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
  const productions = new Map<string, ManagedEvent[]>(found.map(row => [productionOf(row), []]))
  for (const row of found) productions.get(productionOf(row))?.push(row)
  const events: ManagedEvent[] = []
  for (const dates of productions.values()) if (events.length < offset + limit) events.push(...dates)
  return { events: events.slice(offset), more: found.length > events.length }
}
