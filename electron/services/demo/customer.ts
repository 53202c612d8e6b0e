import { type TicketType, whyNotOnSale } from '#shared/events/event'
import { isPaidByOne } from '#shared/events/price-terms'
import type { PlaceSelection } from '#shared/selling/contract'
import { type EventInventory, freeSlots, type ReplicaState, summarise, venueOf } from '../../data/replica'

const partySizes = [1, 2, 2, 2, 3, 4]
/** The simulated cashier leaves a tenth of each event's capacity, and at least this many places, for the real cashier. */
const leftAtLeast = 20
/** The simulated cashier also leaves this many places of each ticket type. */
const leftOfType = 10
/** The share of simulated customers who want the event that is currently on screen. */
const shareInView = 0.8
/** The other customers choose from this many upcoming events. */
const nextEvents = 6

export interface DemoCustomer {
  eventName: string
  eventStart: string
  count: number
  wanted: PlaceSelection
}

/**
 * The next simulated customer's request; undefined if no event has places to spare.
 * @param random returns a number in [0, 1)
 */
export function nextCustomer(
  state: Readonly<ReplicaState>,
  { inView, nowMs, random }: { inView: readonly string[]; nowMs: number; random(): number },
): DemoCustomer | undefined {
  const oneOf = <T>(some: readonly T[]) => some[Math.floor(random() * some.length)]
  const size = oneOf(partySizes) ?? 1
  const open = [...state.inventories.values()]
    .flatMap(inventory => {
      const row = summarise(inventory, nowMs)
      const count = row ? Math.min(size, row.left - Math.max(leftAtLeast, Math.ceil(row.capacity / 10))) : 0
      const entries = count > 0 ? entriesFor(inventory, count, nowMs, venueOf(state)?.timeZone) : []
      return row && entries.length > 0 ? { ...row, wishes: entries } : []
    })
    .sort((one, other) => one.start.localeCompare(other.start))
  const watched = open.filter(({ eventId }) => inView.includes(eventId))
  const event = oneOf(watched.length > 0 && random() < shareInView ? watched : open.slice(0, nextEvents))
  return event && oneOf(event.wishes)
}

/** Up to `most` places of each ticket type that is on sale. Each uses its first price that is neither free nor for groups. */
function entriesFor(
  inventory: EventInventory,
  most: number,
  nowMs: number,
  timeZone?: string,
): DemoCustomer[] {
  const event = inventory.event?.value
  return [...inventory.ticketTypes.values()].flatMap(({ value: type }): DemoCustomer[] => {
    const price = type.prices.find(isPaidByOne)
    if (!event || !price || whyNotOnSale(event, type, nowMs, timeZone)) return []
    const count = Math.min(most, freeIn(inventory, type.sells) - leftOfType)
    if (count < 1) return []
    const isStanding =
      type.sells.by === 'area' && inventory.areas.get(type.sells.areaId)?.area?.value.kind !== 'seated'
    const entry = { eventId: event.eventId, ticketType: type.type, priceType: price.priceType, count }
    return [
      {
        eventName: event.name,
        eventStart: event.start,
        count,
        wanted: { ...entry, pick: isStanding ? 'any' : 'best' },
      },
    ]
  })
}

function freeIn(inventory: EventInventory, sells: TicketType['sells']): number {
  return [...inventory.areas].flatMap(([areaId, { area, claims, section }]) => {
    const free = new Set(freeSlots(claims, area?.value.capacity ?? 0))
    if (sells.by === 'area') return areaId === sells.areaId ? [...free] : []
    const seats = section?.rows.flatMap(row => row.seats) ?? []
    return seats
      .filter(({ slot, zone }) => free.has(slot) && sells.zones.includes(zone))
      .map(({ slot }) => slot)
  }).length
}
