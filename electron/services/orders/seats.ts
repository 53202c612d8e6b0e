import { answersTo } from '#shared/base/folded'
import { noRow } from '#shared/halls/place-label'
import type { SeatNotSold } from '#shared/orders/find-orders'
import type { Place } from '#shared/orders/order'
import { agencyOf } from '#shared/selling/block'
import { slotState } from '#shared/selling/occupancy'
import { type ReplicaState, sectionOf, shownState } from '../../data/replica'

/** How many seated events are searched for a seat. Current events are searched, nearest first. */
const eventsAtMost = 40
/** Customers ask about recent events, but not about last season's events unless they were cancelled. */
const lookBackMs = 30 * 86_400_000

/** The seats with this name in the matching events: those that belong to an order, and the status of the rest. */
export interface SeatsFound {
  sold: Place[]
  /** Seats at cancelled events, which have no claim to identify their owner. */
  cancelled: Place[]
  notSold: SeatNotSold[]
}

interface SeatQuery {
  row: string
  seat: string
  words: readonly string[]
  /** Searches only this performance, however old it is. Its claims must be loaded. */
  eventId?: string | undefined
}

/** Looks up a seat by its printed row and number, in this terminal's replica. */
export function seatsNamed(state: ReplicaState, asked: SeatQuery, nowMs: number): SeatsFound {
  const found: SeatsFound = { sold: [], cancelled: [], notSold: [] }
  for (const { eventId, name, start, areas, cancellation } of eventsFor(state, asked, nowMs))
    for (const [areaId, kept] of areas) {
      const { area } = kept
      if (area?.value.kind !== 'seated') continue
      for (const row of sectionOf(state, area.value)?.rows ?? []) {
        if (!isSame(row.label === noRow ? area.value.name : row.label, asked.row)) continue
        const seat = row.seats.find(({ label }) => isSame(label, asked.seat))
        if (!seat) continue
        if (cancellation) {
          found.cancelled.push({ eventId, areaId, slot: seat.slot })
          continue
        }
        const status = shownState(kept, seat.slot)
        if (status === slotState.sold || status === slotState.reserved)
          found.sold.push({ eventId, areaId, slot: seat.slot })
        else
          found.notSold.push({
            eventId,
            eventName: name,
            eventStart: start,
            placeLabel: `${area.value.name}, row ${row.label}, seat ${seat.label}`,
            state: notSold[status],
            agency: agencyHolding(state, { eventId, areaId, slot: seat.slot }),
          })
      }
    }
  return found
}

function agencyHolding({ inventories }: ReplicaState, { eventId, areaId, slot }: Place): string | undefined {
  const inventory = inventories.get(eventId)
  const block = inventory?.areas.get(areaId)?.claims.blocks.get(slot)
  return block && agencyOf(block, inventory?.event?.value ?? {})
}

const notSold = {
  [slotState.free]: 'free',
  [slotState.held]: 'held',
  [slotState.blocked]: 'blocked',
  [slotState.spare]: 'free',
  [slotState.ended]: 'blocked',
  [slotState.none]: 'blocked',
} as const

function eventsFor(state: ReplicaState, { words, eventId: only }: SeatQuery, nowMs: number) {
  const events = [...state.inventories.values()].flatMap(({ event, areas }) =>
    event ? [{ ...event.value, areas }] : [],
  )
  const distance = ({ start }: { start: string }) => {
    const ahead = Date.parse(start) - nowMs
    // Past events come after upcoming ones.
    return ahead >= 0 ? ahead : lookBackMs * 100 - ahead
  }
  return events
    .filter(({ eventId, start, cancellation }) =>
      only ? eventId === only : cancellation || Date.parse(start) > nowMs - lookBackMs,
    )
    .filter(({ areas }) => [...areas.values()].some(({ area }) => area?.value.kind === 'seated'))
    .filter(({ name }) => answersTo(words.join(' '), name))
    .sort((one, other) => distance(one) - distance(other))
    .slice(0, eventsAtMost)
}

const isSame = (label: string, asked: string) => label.toLowerCase() === asked.toLowerCase()
