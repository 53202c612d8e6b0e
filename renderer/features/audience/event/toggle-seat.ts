import { areaOf } from '../../../seat-plan/plan'
import { toggled } from '../basket/requests'
import { choose } from '../state/basket'
import { isOpen, ticketFor } from './seating'
import type { KioskSale } from './use-inventory'

/** A second touch on a seat within this time is treated as accidental, and does not deselect the seat. */
const doubleTouchMs = 500
let last = { index: -1, at: 0 }

export function toggleSeat(sale: KioskSale, index: number): void {
  const ticket = ticketFor(sale, index)
  if (!ticket || !isOpen(sale, index)) return
  if (last.index === index && performance.now() - last.at < doubleTouchMs) return
  last = { index, at: performance.now() }
  const seat = {
    eventId: sale.event.eventId,
    areaId: areaOf(sale.plan, index).areaId,
    slot: sale.plan.slot[index] ?? 0,
    ticketType: ticket.type.type,
    priceType: ticket.price.priceType,
  }
  choose(lines => toggled(lines, seat))
}
