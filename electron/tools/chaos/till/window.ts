import { newId } from '#shared/base/ids'
import type { WantedPiece } from '#shared/codes/goods-contract'
import type { Order, TicketLine } from '#shared/orders/order'
import type { PricedOrder } from '#shared/orders/order-rules'
import { charged } from '#shared/selling/charges'
import type { PlaceSelection } from '#shared/selling/contract'
import { slotState } from '#shared/selling/occupancy'
import { stateOf, venueCharges } from '../../../data/replica'
import type { Clock } from '../../../platform/clock'
import type { Random } from '../../../services/demo/venue/random'
import type { StandIn } from '../../../services/stripe/stand-in'
import type { TestTerminal } from '../../testing/terminal'
import { venue } from '../venue'
import type { ChaosDoor } from './door'
import type { Recorder } from './recorder'

/** A cashier's view of a basket. */
export interface ChaosBasket {
  basketId: string
  orderId: string
  lines: readonly TicketLine[]
}

/** The context for operations: one cashier serving a series of customers. */
export interface ChaosWindow {
  terminal: Omit<TestTerminal, 'dataDir' | 'crash' | 'caughtUp' | typeof Symbol.asyncDispose>
  /** Undefined in a run with restores. */
  door?: ChaosDoor | undefined
  /** The terminal's clock, which may be wrong. */
  clock: Pick<Clock, 'now'>
  random: Random
  recorder: Recorder
  /** The open baskets, as far as this window knows. */
  held: ChaosBasket[]
  /** Operations whose outcome is unknown. The window retries them or queries the outcome. */
  unsettled: { again(): Promise<void>; settle(): Promise<void> }[]
  /** Orders sold at this window, with their last known remaining tickets. */
  sold: ChaosSale[]
  /** The payment pages that this window's customers have opened. */
  visits: { orderId: string; url: string }[]
  /** Defined if the stand-in for Stripe runs in this process. */
  standIn?: ChaosStandIn | undefined
}

/** The stand-in for Stripe, with the state of each dispute by its PaymentIntent, and the functions that end its faults. */
export interface ChaosStandIn extends StandIn {
  disputed: Map<string, 'open' | 'won' | 'lost'>
  faults: (() => void)[]
}

/** A cashier's view of an order. */
export interface ChaosSale {
  order: Order
  /** The tickets that the order still has. */
  lines: readonly TicketLine[]
}

export { manager } from '../../testing/shifts'

export const hasBasket = ({ held }: ChaosWindow) => held.length > 0
export const aBasket = ({ held, random }: ChaosWindow): ChaosBasket => random.pick(held)
export function forget(window: ChaosWindow, basket: ChaosBasket): void {
  window.held = window.held.filter(other => other !== basket)
}

/** How many sales a window remembers. */
const remembered = 30

/** Remembers an acknowledged sale, so that its tickets can be returned later. */
export function remember(
  window: ChaosWindow,
  order: Order,
  lines: readonly TicketLine[] = order.lines,
): void {
  const others = window.sold.filter(other => other.order.orderId !== order.orderId)
  window.sold = [...others, { order, lines }].slice(-remembered)
}

/** The till's current state, as this terminal's pages see it. */
export async function tillNow({ selling }: ChaosWindow['terminal']) {
  for await (const { value } of selling.till.follow(undefined, undefined)) return value
  throw new Error('A feed begins with a snapshot')
}

/** New ids, generated as a page would generate them. */
export const newIds = () => ({ basketId: newId(), orderId: newId() })

/** Whether this terminal shows the gala on the layout with the pit. */
export const hasPit = ({ replica }: ChaosWindow['terminal']) =>
  replica.state.inventories.get(venue.eventId)?.event?.value.plan?.layoutId === 'pit'

/** The number of best available seats that all tills compete for. */
const wantedByAll = 12

/** Picks between one and `most` of the best seats that this terminal shows as available. All tills compete for the same seats. */
export function bestSeats({ terminal, random }: ChaosWindow, most: number): PlaceSelection[] {
  const { eventId, hall } = venue
  const area = terminal.replica.state.inventories.get(eventId)?.areas.get(hall.areaId)
  const capacity = area?.area?.value.capacity ?? 0
  const best: number[] = []
  for (
    let slot = hasPit(terminal) ? venue.pitSeats : 0;
    area && slot < capacity && best.length < wantedByAll;
    slot++
  )
    if (stateOf(area.claims, slot) === slotState.free) best.push(slot)
  const ticketType = random.pick(hall.ticketTypes)
  return random
    .shuffled(best)
    .slice(0, 1 + random.below(most))
    .map(slot => ({ pick: 'slot', eventId, areaId: hall.areaId, slot, ticketType, priceType: 'adult' }))
}

/** Requests between one and `most` adjacent seats in the hall. The engine chooses the best available. */
export function bestTogether({ random }: ChaosWindow, most: number): PlaceSelection[] {
  const { eventId, hall } = venue
  const ticketType = random.pick(hall.ticketTypes)
  return [{ pick: 'best', eventId, count: 1 + random.below(most), ticketType, priceType: 'adult' }]
}

/** Requests between one and `most` standing places for one of the performances on sale. */
export function anyPlaces({ terminal, random }: ChaosWindow, most: number): PlaceSelection[] {
  const nights = [venue, venue.second, venue.calledOff].filter(({ eventId }) => {
    const night = terminal.replica.state.inventories.get(eventId)
    return night?.event?.value.status === 'on-sale'
  })
  const { eventId } = nights.length > 0 ? random.pick(nights) : venue
  const { ticketType } = venue.floor
  return [{ pick: 'any', eventId, count: 1 + random.below(most), ticketType, priceType: 'adult' }]
}

/** Requests seats (specific or best available), standing places, or both. */
export function something(window: ChaosWindow, most = 3): PlaceSelection[] {
  const kind = window.random.below(10)
  const places = kind < 6 ? [] : anyPlaces(window, most)
  const seats = kind < 2 ? bestTogether(window, most) : kind < 7 ? bestSeats(window, most) : []
  const wanted = [...seats, ...places]
  return wanted.length > 0 ? wanted : anyPlaces(window, most)
}

/** The cost of tickets and goods without vouchers, according to this terminal's replica; the transaction checks it. */
export function totalMinor(
  { terminal }: ChaosWindow,
  lines: PricedOrder['lines'],
  goods?: readonly WantedPiece[],
): number {
  const { state } = terminal.replica
  const { currency = 'EUR' } = state.inventories.get(lines[0]?.eventId ?? '')?.event?.value ?? {}
  return charged({ currency, lines, goods, discounts: [] }, venueCharges(state)).totalMinor
}

/** The cost of `wanted`; see `totalMinor`. */
export function priceMinor(window: ChaosWindow, wanted: readonly PlaceSelection[]): number {
  const lines = wanted.flatMap(want => {
    const type = window.terminal.replica.state.inventories.get(want.eventId)?.ticketTypes.get(want.ticketType)
    const price = type?.value.prices.find(({ priceType }) => priceType === want.priceType)?.priceMinor ?? 0
    return Array(want.pick === 'slot' ? 1 : want.count).fill({ eventId: want.eventId, priceMinor: price })
  })
  return totalMinor(window, lines)
}

/** Requests `count` places of one ticket type, at any venue. */
export function placesOfType(
  { terminal }: ChaosWindow,
  { eventId, ticketType }: Pick<TicketLine, 'eventId' | 'ticketType'>,
  count: number,
): PlaceSelection[] {
  const type = terminal.replica.state.inventories.get(eventId)?.ticketTypes.get(ticketType)?.value
  const priceType = type?.prices[0]?.priceType ?? 'adult'
  return [{ pick: type?.sells.by === 'area' ? 'any' : 'best', eventId, count, ticketType, priceType }]
}

/** Runs an operation that the checker verifies only through the keys it writes. */
export const unchecked = async (window: ChaosWindow, operation: string, work: () => Promise<unknown>) =>
  void (await window.recorder.attempt(operation, { does: 'nothing-checked' }, work))
