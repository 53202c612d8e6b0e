import type { TakenPlace } from '../contract/refusals'
import type { Seat, Section } from '../halls/venue'

/*
 * A wheelchair space can replace ordinary seats, which are then removed. The space is a rival of each of those seats.
 * Claiming a place makes its rivals unavailable until the claim is removed.
 */

interface Rivals {
  /** The wheelchair spaces that replace other seats. */
  spares: readonly Seat[]
  /** The rivals of each slot that has any. */
  bySlot: ReadonlyMap<number, readonly number[]>
}

const found = new WeakMap<Section, Rivals>()

/** The result is cached for each section. */
export function rivalsIn(section: Section): Rivals {
  const known = found.get(section)
  if (known) return known
  const spares = section.rows.flatMap(row => row.seats.filter(seat => seat.insteadOf))
  const bySlot = new Map<number, number[]>()
  const add = (slot: number, rival: number) => bySlot.set(slot, [...(bySlot.get(slot) ?? []), rival])
  for (const { slot, insteadOf = [] } of spares)
    for (const replaced of insteadOf) {
      add(slot, replaced)
      add(replaced, slot)
    }
  found.set(section, { spares, bySlot })
  return { spares, bySlot }
}

/** Returns a predicate for seats that can be taken, meaning that neither they nor their rivals are claimed. */
export function freeOfRivals(
  section: Section,
  isUnclaimed: (slot: number) => boolean,
): (slot: number) => boolean {
  const { bySlot } = rivalsIn(section)
  if (bySlot.size === 0) return isUnclaimed
  return slot => isUnclaimed(slot) && (bySlot.get(slot)?.every(isUnclaimed) ?? true)
}

export type EndedPlace = NonNullable<TakenPlace['ends']>

/** The requested place that `taken` makes unavailable. This is either `taken` itself or its rival. */
export const placeLost = (taken: TakenPlace): TakenPlace => ({ ...taken, ...taken.ends })
