import { priceFor } from '../../../sale/rules/offers'
import { look } from '../../../seat-map/occupancy/looks'
import { areaOf, marksOf, seatKinds } from '../../../seat-plan/plan'
import { catalogue } from '../../../ui/text/language'
import { toggled } from '../basket/requests'
import { choose } from '../state/basket'
import { named } from '../words'
import type { KioskSale } from './use-inventory'

export interface SeatsProps {
  sale: KioskSale
  onSeat(index: number): void
}

/** Whether a seat is available or in this customer's basket. */
export const isOpen = ({ board }: KioskSale, index: number): boolean =>
  board.looks[index] === look.free || board.looks[index] === look.ours

/** The ticket type that sells a seat, and its standard price. */
export function ticketFor({ plan, soldAs }: KioskSale, index: number) {
  const type = soldAs[plan.zone[index] ?? -1]?.type
  return type && { type, price: priceFor(type) }
}

/** A note about a seat, such as a restricted view. Empty for most seats. */
export function noteOn({ plan }: KioskSale, index: number): string {
  const kind = catalogue.counterText.seatKind[seatKinds[plan.kind[index] ?? 0] ?? 'seat']
  return [kind, named(marksOf(plan, index).viewNote ?? '')].filter(Boolean).join(': ')
}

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
