import { newId } from '#shared/base/ids'
import { saySame, withSeatsMoved } from '#shared/moves/moved-tickets'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { placeAt, type ReplicaState } from '../../../data/replica'

/** Updates a lost order's labels and doors if its performance has since moved to another plan. */
export function relabelled(state: ReplicaState, lost: Order): Order {
  return [...new Set(lost.lines.map(({ eventId }) => eventId))].reduce((order, eventId) => {
    const inventory = state.inventories.get(eventId)
    if (!inventory?.event?.value.move) return order
    const changes = keptLines(order).flatMap(line => {
      const found = line.eventId === eventId && placeAt(state, inventory, line)
      if (!found) return []
      const { area, slot, placeLabel, kind, door, viewNote } = found
      const seatKind = kind === 'seat' ? undefined : kind
      const to = { areaId: area.areaId, slot, areaName: area.name, placeLabel, seatKind, door, viewNote }
      return saySame(line, to) ? [] : { from: line, to }
    })
    return changes.length > 0 ? withSeatsMoved(order, newId(), changes) : order
  }, lost)
}
