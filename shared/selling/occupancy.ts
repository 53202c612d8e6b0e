/**
 * The state of an area's slots, packed for the screens as a string with one character per slot. Plain text survives every
 * transport, can be compared with `===`, and takes 50 KB for 50,000 seats.
 */
export const slotState = {
  free: '.',
  held: 'h',
  reserved: 'r',
  sold: 's',
  blocked: 'b',
  /** An available wheelchair space that replaces other seats. It can be taken, but is not counted as remaining. */
  spare: 'w',
  /** The place itself is unclaimed, but [a rival](./rivals.ts) is claimed. */
  ended: 'x',
  /** No seat of the section has this slot. */
  none: '-',
} as const
export type SlotState = (typeof slotState)[keyof typeof slotState]

/** The states that depend only on a slot's own claim. */
export type ClaimState = (typeof slotState)['free' | 'held' | 'reserved' | 'sold' | 'blocked']

/** Whether a place in this state can be taken. */
export const canBeTaken = (state: string | undefined): boolean =>
  state === slotState.free || state === slotState.spare

/** Applies each `[slot, state]` in `changes` to `states`. Slots past the end are ignored. */
export function withSlots(
  states: string,
  changes: readonly (readonly [slot: number, state: SlotState])[],
): string {
  if (changes.length === 0) return states
  // Copy the text between changes as one slice, so that changing one seat of 50,000 does not loop over the rest.
  const last = new Map(changes)
  const slots = [...last.keys()].filter(slot => slot >= 0 && slot < states.length).sort((a, b) => a - b)
  const pieces: string[] = []
  let from = 0
  for (const slot of slots) {
    pieces.push(states.slice(from, slot), last.get(slot) ?? '')
    from = slot + 1
  }
  pieces.push(states.slice(from))
  return pieces.join('')
}

/** How many slots of `states` are in `state`. */
export function countSlots(states: string, state: SlotState): number {
  let count = 0
  for (const char of states) if (char === state) count++
  return count
}
