import type { CustomerBasket, CustomerTicket, KioskEvent } from '#shared/audience/contract'
import type { EventSummary, Inventory, InventoryChange } from '#shared/events/contract'
import type { Event, TicketType } from '#shared/events/event'
import { pricesForGuests } from '#shared/events/outsider-prices'
import { addedTaxesIn } from '#shared/orders/extras'
import { feeOn } from '#shared/orders/fees'
import type { Order, TicketLine } from '#shared/orders/order'
import { paidPricesMinor } from '#shared/orders/order-rules'
import { sum } from '#shared/orders/worth'
import { type Charges, charged, withFeeMinor } from '#shared/selling/charges'
import type { Basket } from '#shared/selling/contract'
import { canBeTaken, type SlotState, slotState } from '#shared/selling/occupancy'

/* Customer-facing views of the counter's data. The contract strips the other fields from rows and tickets. */

const shownType = (type: TicketType, feeMinor: number): TicketType => ({
  ...type,
  prices: pricesForGuests(type).map(price => ({ ...price, priceMinor: withFeeMinor(price, feeMinor) })),
})

export const shownRow = (row: EventSummary, feeMinor: number): KioskEvent => ({
  ...row,
  fromMinor: row.fromMinor && row.fromMinor + feeMinor,
})

/** Omits the two fields that identify staff. */
const shownEvent = ({ cancellation: _by, move: _moved, ...event }: Event, feeMinor: number): Event => ({
  ...event,
  feeMinor,
})

const shownState = (state: SlotState): SlotState =>
  canBeTaken(state) || state === slotState.none ? state : slotState.sold

const notFree = new RegExp(`[^${slotState.free}${slotState.spare}${slotState.none}]`, 'g')
const heldBack = /,"heldFor":"[^"]*"/g

export const shownInventory = (
  { holdRules: _forStaff, ...inventory }: Inventory,
  feeMinor: number,
): Inventory => ({
  ...inventory,
  event: shownEvent(inventory.event, feeMinor),
  ticketTypes: inventory.ticketTypes.map(type => shownType(type, feeMinor)),
  areas: inventory.areas.map(({ area, sectionJson, states }) => ({
    area,
    sectionJson: sectionJson?.replace(heldBack, ''),
    states: states.replace(notFree, slotState.sold),
    holders: {},
  })),
})

export const shownChange = (
  { event, ticketTypes, slots }: InventoryChange,
  feeMinor: number,
): InventoryChange => ({
  event: event && shownEvent(event, feeMinor),
  ticketTypes: ticketTypes?.map(type => shownType(type, feeMinor)),
  slots:
    slots &&
    Object.fromEntries(
      Object.entries(slots).map(([areaId, changed]) => [
        areaId,
        changed.map(([slot, state]) => [slot, shownState(state)]),
      ]),
    ),
})

/** The `lines` of an order or a basket, each priced after discounts and including its fee. */
export function shownTickets(
  of: Pick<Order, 'lines' | 'discounts' | 'fees'>,
  lines: readonly TicketLine[] = of.lines,
): CustomerTicket[] {
  const paid = paidPricesMinor(of)
  return lines.map(line => ({
    ...line,
    priceMinor: (paid[of.lines.indexOf(line)] ?? 0) + feeOn(line, of.fees),
  }))
}

export function shownBasket(
  basket: Basket,
  charges: Charges,
  terms: Pick<Order, 'channel' | 'discounts'> = { discounts: [], channel: 'kiosk' },
): CustomerBasket {
  const bill = charged({ ...basket, ...terms }, charges)
  return {
    ...basket,
    lines: shownTickets(bill),
    totalMinor: bill.totalMinor,
    feeMinor: sum(bill.fees.map(({ amountMinor }) => amountMinor)),
    addedTaxes: addedTaxesIn(bill),
  }
}
