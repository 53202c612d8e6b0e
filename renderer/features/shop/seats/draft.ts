/* The tickets that a customer is choosing for one performance. Nothing is held until they have finished. */
import type { Price, TicketType } from '#shared/events/event'
import type { PlaceSelection } from '#shared/selling/contract'
import { priceFor } from '../../../sale/rules/offers'
import { areaOf, type SeatPlan, seatAt, seatKinds } from '../../../seat-plan/plan'

export interface DraftTicket {
  type: TicketType
  price: Price
  /** An index into the plan. Absent for a standing ticket, and for a seat that is still to be found. */
  seat?: number | undefined
}
export type Draft = readonly DraftTicket[]

export const needsSeat = ({ type, seat }: DraftTicket) => seat === undefined && type.sells.by === 'zones'
export const placeAt = (plan: SeatPlan, seat: number) => ({
  areaId: areaOf(plan, seat).areaId,
  slot: plan.slot[seat] ?? 0,
})
export const kindAt = (plan: SeatPlan, seat: number) => seatKinds[plan.kind[seat] ?? 0] ?? 'seat'

/** The wheelchair space that a companion seat belongs to. */
export function spaceOf(plan: SeatPlan, seat: number | undefined): number | undefined {
  const slot = plan.companions.get(seat ?? -1)
  return seat === undefined || slot === undefined ? undefined : seatAt(plan, { ...placeAt(plan, seat), slot })
}

export const companionsOf = (plan: SeatPlan, space: number): number[] =>
  [...plan.companions.keys()].filter(seat => spaceOf(plan, seat) === space)

export const ticketsAt = (draft: Draft, type: TicketType, { priceType }: Price): Draft =>
  draft.filter(one => one.type.type === type.type && one.price.priceType === priceType)

/** A party's price is for all its tickets together. */
export const totalOf = (draft: Draft): number =>
  Math.round(draft.reduce((sum, { price }) => sum + price.priceMinor / (price.party ?? 1), 0))

/** Adds one ticket, or as many as the price requires. */
export function withMore(draft: Draft, type: TicketType, price: Price): Draft {
  const length = price.party ?? Math.max(1, (price.fromCount ?? 0) - ticketsAt(draft, type, price).length)
  return [...draft, ...Array.from({ length }, () => ({ type, price }))]
}

/** Removes a ticket, with the tickets whose price depends on it and with its companion. */
export function without(plan: SeatPlan, draft: Draft, ticket: DraftTicket): Draft {
  const { party = 1, fromCount = 0 } = ticket.price
  const others = ticketsAt(draft, ticket.type, ticket.price).filter(one => one !== ticket)
  const gone = [ticket, ...others.toReversed().slice(0, others.length < fromCount ? undefined : party - 1)]
  const isOrphaned = ({ seat }: DraftTicket) =>
    gone.some(one => one.seat !== undefined && one.seat === spaceOf(plan, seat))
  return draft.filter(one => !gone.includes(one) && !isOrphaned(one))
}

/** Gives the seat to a ticket that is waiting for one, so that its price is kept, or else adds a ticket. */
export function withSeat(draft: Draft, type: TicketType, seat: number, price?: Price): Draft {
  const waiting = draft.filter(needsSeat)
  const ticket =
    waiting.find(one => one.type.type === type.type) ??
    waiting.find(({ price }) => !price.party && !price.fromCount)
  const seated = { type, seat, price: price ?? priceFor(type, ticket?.price.priceType) }
  return ticket ? draft.with(draft.indexOf(ticket), seated) : [...draft, seated]
}

export function wantedFor(plan: SeatPlan, draft: Draft): PlaceSelection[] {
  return draft.flatMap((ticket): PlaceSelection | [] => {
    const { type, price, seat } = ticket
    const of = { eventId: type.eventId, ticketType: type.type }
    const { priceType } = price
    if (seat !== undefined) return { pick: 'slot', ...of, ...placeAt(plan, seat), priceType }
    const alike = needsSeat(ticket)
      ? draft.filter(one => needsSeat(one) && one.type.type === type.type)
      : ticketsAt(draft, type, price)
    if (alike[0] !== ticket) return []
    return needsSeat(ticket)
      ? { pick: 'best', ...of, count: alike.length, priceTypes: alike.map(one => one.price.priceType) }
      : { pick: 'any', ...of, count: alike.length, priceType }
  })
}
