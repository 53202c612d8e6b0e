import { type BlockWhy, isSameWhy, whyOf } from '#shared/selling/block'
import { type ClaimState, slotState } from '#shared/selling/occupancy'

const code = { free: 46, h: 104, r: 114, s: 115, b: 98 } as const

/**
 * The claims of one area: one byte per slot, plus the terminal id for held slots and the reason for blocked ones. 50,000
 * seats take 50 KB, and one change touches one byte.
 */
export interface PackedClaims {
  bytes: Uint8Array
  /** The number of slots in use. `bytes` can be longer. */
  length: number
  holders: Map<number, string>
  blocks: Map<number, BlockWhy>
  counts: { held: number; reserved: number; sold: number; blocked: number }
}

export function emptyClaims(): PackedClaims {
  return {
    bytes: new Uint8Array(0),
    length: 0,
    holders: new Map(),
    blocks: new Map(),
    counts: { held: 0, reserved: 0, sold: 0, blocked: 0 },
  }
}

/** Grows the array to `capacity` slots. It never shrinks, because a claim beyond the end must stay visible. */
export function growTo(claims: PackedClaims, capacity: number): void {
  if (capacity > claims.bytes.length) {
    const bytes = new Uint8Array(Math.max(capacity, 2 * claims.bytes.length, 64)).fill(code.free)
    bytes.set(claims.bytes.subarray(0, claims.length))
    claims.bytes = bytes
  }
  claims.length = Math.max(claims.length, capacity)
}

/** Sets the state of `slot`. `by` is the holder for a hold, or the reason for a block. */
export function setSlot(claims: PackedClaims, slot: number, state: ClaimState, by?: string | BlockWhy): void {
  growTo(claims, slot + 1)
  count(claims, stateOf(claims, slot), -1)
  count(claims, state, 1)
  claims.bytes[slot] = state.charCodeAt(0)
  if (state === slotState.held && typeof by === 'string') claims.holders.set(slot, by)
  else claims.holders.delete(slot)
  if (state === slotState.blocked && typeof by === 'object')
    claims.blocks.set(slot, sharedWhy(claims, slot, by))
  else if (claims.blocks.size > 0) claims.blocks.delete(slot)
}

/** Whole rows are blocked at once, so neighbours with the same reason share one object. */
function sharedWhy({ blocks }: PackedClaims, slot: number, block: BlockWhy): BlockWhy {
  const beside = blocks.get(slot - 1)
  return beside && isSameWhy(beside, block) ? beside : whyOf(block)
}

/** Who holds a slot, or why it is blocked; undefined for other states and for unreadable claims. */
export function holderOf({ holders, blocks }: PackedClaims, slot: number): string | BlockWhy | undefined {
  return holders.get(slot) ?? (blocks.size > 0 ? blocks.get(slot) : undefined)
}

export function stateOf(claims: PackedClaims, slot: number): ClaimState {
  switch (claims.bytes[slot]) {
    case code.h:
      return slotState.held
    case code.r:
      return slotState.reserved
    case code.s:
      return slotState.sold
    case code.b:
      return slotState.blocked
    default:
      return slotState.free
  }
}

/** Encodes `capacity` slots as one character each, for sending in a feed. */
export function packedText(claims: PackedClaims, capacity: number): string {
  growTo(claims, capacity)
  return Buffer.from(claims.bytes.buffer, claims.bytes.byteOffset, capacity).toString('latin1')
}

/** The numbers of the available slots below `capacity`, in ascending order. */
export function freeSlots(claims: PackedClaims, capacity: number): number[] {
  const free: number[] = []
  for (let slot = 0; slot < capacity; slot++) if (stateOf(claims, slot) === slotState.free) free.push(slot)
  return free
}

function count(claims: PackedClaims, state: ClaimState, by: number): void {
  if (state === slotState.held) claims.counts.held += by
  else if (state === slotState.reserved) claims.counts.reserved += by
  else if (state === slotState.sold) claims.counts.sold += by
  else if (state === slotState.blocked) claims.counts.blocked += by
}
