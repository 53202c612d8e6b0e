import type { Area } from '#shared/events/event'
import { areaIdOf } from '#shared/halls/venue'
import { saySame } from '#shared/moves/moved-tickets'
import type { MoveDestination } from '#shared/moves/proposals'
import { type EventSeat, isWheelchair, type Slot, slotKey, ticketWords } from '#shared/moves/seating'
import { keyspace } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { seatedArea } from '../events'
import {
  type Arrangement,
  arrangementOf,
  type Claimed,
  type MoveTarget,
  type PerformanceToMove,
} from './reading'
import { drawnAs, isPlainBlock, type StandingChange, standingChange } from './standing'

/** What happens to a place: it is unchanged, it is relabelled, or its holder has to move. */
export type SeatMoveOutcome = 'stays' | 'relabelled' | 'displaced'

/** How moving a performance would affect its places. It does not yet assign new seats to customers. */
export interface Survey {
  before: PerformanceToMove
  after: Arrangement
  target: MoveTarget
  standing: StandingChange
  fateOf(place: Slot): SeatMoveOutcome
  /** The claims of baskets, orders and lost sales whose places are affected. */
  concerned: Claimed[]
  /** The seat blocks that the move lifts, and the seats that it blocks. */
  lifted: Claimed[]
  held: EventSeat[]
  room: MoveDestination
}

/** The text printed on a ticket for a place, or undefined if there is no such place. */
export function wordsAt({ areas, seating, plan }: Arrangement, place: Slot) {
  const area = areas.get(place.areaId)
  if (area?.kind === 'general-admission')
    return { areaName: area.name, placeLabel: area.name, door: drawnAs(area, plan)?.door }
  const seat = seating.at(place)
  return seat && ticketWords(seat)
}

export function surveyOf(
  { state, by }: { state: ReplicaState; by: Actor },
  before: PerformanceToMove,
  target: MoveTarget,
): Survey {
  const standing = standingChange(by, before, target)
  const after = arrangementOf(state, target.plan, [...standing.areas, ...seatedAreas(state, before, target)])
  const claimAt = (place: Slot) => before.claims.get(slotKey(place))

  /** Whether this place has a holder who can keep it. */
  function isInUse(place: Slot): boolean {
    const claimed = claimAt(place)
    return claimed !== undefined && !isPlainBlock(claimed) && fateOf(place) !== 'displaced'
  }

  function fateOf(place: Slot): SeatMoveOutcome {
    const [old, next] = [wordsAt(before, place), wordsAt(after, place)]
    if (!old) return 'stays'
    if (!next) return 'displaced'
    const [oldSeat, seat] = [before.seating.at(place), after.seating.at(place)]
    if (oldSeat && seat && isWheelchair(oldSeat) !== isWheelchair(seat)) return 'displaced'
    // Wheelchair spaces are scarce. If an occupied space now overlaps an occupied seat, the customer in the seat is
    // moved.
    if (seat && !isWheelchair(seat) && seat.sameSpot.some(isInUse)) return 'displaced'
    return saySame(old, next) ? 'stays' : 'relabelled'
  }

  function isLifted(claimed: Claimed): boolean {
    const [old, seat] = [before.seating.at(claimed), after.seating.at(claimed)]
    if (!old || claimed.claim?.state !== 'block' || !isPlainBlock(claimed)) return false
    const isFromPlan = claimed.claim.kind === old.seat.heldFor && claimed.claim.operationId === undefined
    return !seat || (isFromPlan && !seat.seat.heldFor) || seat.sameSpot.some(isInUse)
  }

  const claims = [...before.claims.values()]
  const lifted = claims.filter(isLifted)
  const freed = new Set(lifted)
  const isUnclaimed = (place: Slot) => {
    const claimed = claimAt(place)
    return !claimed || freed.has(claimed)
  }
  const held = [...after.seating.seats()].filter(
    seat =>
      seat.seat.heldFor &&
      !before.seating.at(seat)?.seat.heldFor &&
      !claimAt(seat) &&
      !seat.sameSpot.some(isInUse),
  )
  const heldKeys = new Set(held.map(slotKey))
  const isOpen = (place: Slot) => isUnclaimed(place) && !heldKeys.has(slotKey(place))
  const free = new Set([...after.seating.seats()].filter(seat => isOpen(seat) && seat.sameSpot.every(isOpen)))
  const concerned = claims.filter(one => !isPlainBlock(one) && fateOf(one) !== 'stays')
  const room: MoveDestination = { seating: after.seating, isFree: seat => free.has(seat) }
  return { before, after, target, standing, fateOf, concerned, lifted, held, room }
}

/**
 * An area that a manager renamed for this performance keeps its name, unless the plan also renames it. A section that
 * existed but was not on sale for this performance stays closed.
 */
function seatedAreas(
  state: ReplicaState,
  { event, plan, seating }: PerformanceToMove,
  { sections }: MoveTarget,
): Area[] {
  const old = new Map(seating.areas.map(area => [area.areaId, area]))
  const wasOffered = (areaId: string) =>
    plan?.sections.some(one => one.areaId === areaId) ??
    state.sections.has(keyspace.section.key(event.venueId, areaId))
  return sections.flatMap(section => {
    const known = old.get(areaIdOf(section))
    if (!known && wasOffered(areaIdOf(section))) return []
    const area = seatedArea(event.eventId, section)
    return known?.section.name === section.name ? { ...area, name: known.name } : area
  })
}
