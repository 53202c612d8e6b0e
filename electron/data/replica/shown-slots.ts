import { type SlotState, slotState, withSlots } from '#shared/selling/occupancy'
import { rivalsIn } from '#shared/selling/rivals'
import { packedText, stateOf } from './packed-claims'
import type { AreaState } from './state'

/* An area's slots as shown on screen, combining the claims with the section's layout. */

/** The rivals of a slot; most have none. */
export const rivalSlots = ({ section }: AreaState, slot: number): readonly number[] =>
  (section && rivalsIn(section).bySlot.get(slot)) ?? []

/** The state of a slot that has a seat. */
export function shownState(kept: AreaState, slot: number): SlotState {
  const own = stateOf(kept.claims, slot)
  const rivals = rivalSlots(kept, slot)
  if (own !== slotState.free || rivals.length === 0) return own
  if (rivals.some(rival => stateOf(kept.claims, rival) !== slotState.free)) return slotState.ended
  return isSpare(kept, slot) ? slotState.spare : own
}

/** Encodes the area's `capacity` slots as one character each, for sending in a feed. */
export function shownText(kept: AreaState, capacity: number): string {
  const { claims, section } = kept
  const text = packedText(claims, capacity)
  if (!section) return text
  const hasSeat = new Uint8Array(capacity)
  for (const row of section.rows) for (const { slot } of row.seats) hasSeat[slot] = 1
  const others: [number, SlotState][] = []
  for (let slot = hasSeat.indexOf(0); slot >= 0; slot = hasSeat.indexOf(0, slot + 1))
    others.push([slot, slotState.none])
  for (const slot of rivalsIn(section).bySlot.keys()) others.push([slot, shownState(kept, slot)])
  return withSlots(text, others)
}

/** The number of places that are unclaimed but unavailable. A wheelchair place with one claim can use up two seats. */
export function lostToRivals(kept: AreaState): number {
  let lost = 0
  for (const slot of kept.section ? rivalsIn(kept.section).bySlot.keys() : []) {
    if (!isSpare(kept, slot)) lost += Number(shownState(kept, slot) === slotState.ended)
    else if (stateOf(kept.claims, slot) !== slotState.free) lost--
  }
  return lost
}

const isSpare = ({ section }: AreaState, slot: number) =>
  section !== undefined && rivalsIn(section).spares.some(spare => spare.slot === slot)
