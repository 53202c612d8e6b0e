import { type TicketType, whyNotOnSale } from '#shared/events/event'
import { lowestFullMinor } from '#shared/events/outsider-prices'
import { canBeTaken } from '#shared/selling/occupancy'
import { availabilityIn, slotsByZone } from './availability'
import { shownState } from './shown-slots'
import type { EventInventory, ReplicaState } from './state'
import { venueOf } from './views'

const seatsIn = ({ areas }: EventInventory, { sells }: TicketType) =>
  [...areas.values()].flatMap(kept =>
    (sells.by === 'zones' ? sells.zones : []).flatMap(zone =>
      Object.values<number[]>((kept.section && slotsByZone(kept.section).get(zone)) ?? {}).map(slots => ({
        kept,
        slots,
      })),
    ),
  )

/**
 * The API's `left`, which includes access seats. For a ticket type that has nothing else, it also includes the wheelchair
 * spaces that replace seats.
 */
export function publishedLeft(inventory: EventInventory | undefined, type?: TicketType): number {
  const { left, access } = availabilityIn(inventory, { type })
  if (left + access > 0 || !inventory || !type) return left + access
  return seatsIn(inventory, type).flatMap(({ kept, slots }) =>
    slots.filter(slot => canBeTaken(shownState(kept, slot))),
  ).length
}

/** Whether any place can be taken, even an access seat. Stops at the first, so that listing the programme stays cheap. */
export const hasFreePlace = (inventory: EventInventory, type: TicketType): boolean =>
  type.sells.by === 'area'
    ? publishedLeft(inventory, type) > 0
    : seatsIn(inventory, type).some(({ kept, slots }) =>
        slots.some(slot => canBeTaken(shownState(kept, slot))),
      )

/**
 * An event's "from" price, excluding the fee. Only ticket types with an available place count. If none of these is on
 * sale, those that go on sale later are used.
 */
export function priceFromMinor(state: ReplicaState, eventId: string, nowMs: number): number | undefined {
  const inventory = state.inventories.get(eventId)
  const event = inventory?.event?.value
  if (!inventory || !event) return undefined
  const timeZone = venueOf(state)?.timeZone
  const types = [...inventory.ticketTypes.values()].map(({ value }) => value)
  const lowest = (why?: 'not-yet') =>
    lowestFullMinor(
      types.filter(
        type => whyNotOnSale(event, type, nowMs, timeZone) === why && hasFreePlace(inventory, type),
      ),
    )
  return lowest() ?? lowest('not-yet')
}
