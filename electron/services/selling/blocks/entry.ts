import type { ActionName } from '#shared/contract/actions'
import type { Place } from '#shared/orders/order'
import { rangesOf } from '#shared/selling/block'
import { keyspace } from '../../../data/keyspace'

/** The audit record of a step on blocks. */
export function entry<Name extends ActionName, More>(
  by: string,
  action: Name,
  eventId: string,
  places: readonly Place[],
  more: More,
) {
  return {
    actor: by,
    action,
    subject: keyspace.event.key(eventId),
    detail: { ...more, count: places.length, places: shortly(places) },
  }
}

/** A compact form for the audit record: `{ hall: '0–19 25' }`. */
function shortly(places: readonly Place[]): Record<string, string> {
  const byArea: Record<string, string> = {}
  for (const { areaId, first, last } of rangesOf(places)) {
    const named = first === last ? String(first) : `${first}–${last}`
    byArea[areaId] = byArea[areaId] ? `${byArea[areaId]} ${named}` : named
  }
  return byArea
}
