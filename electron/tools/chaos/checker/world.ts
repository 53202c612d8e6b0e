import type { HistoryStep } from '../history'

/** A broken rule, and its consequence at the counter. */
export interface ChaosViolation {
  rule: string
  /** `other` means that a design rule was broken, whether or not users would notice. */
  counts: 'oversold' | 'lost' | 'duplicated' | 'other'
  /** The revision at which the violation happened, if any. */
  revision?: number
  /** The keys or attempts involved, and what was found. */
  about: string
  /** The writes and attempts that involve the keys in `about`, in order. */
  trail?: string[]
}

/** A stored value, parsed without the code that wrote it. */
export interface ChaosRecord {
  value: Record<string, unknown>
  leaseId: string | undefined
  revision: number
}

/** The store between two revisions. */
export type ChaosKeyspace = Map<string, ChaosRecord>

export interface PlaceRef {
  eventId: string
  areaId: string
  slot: number
}

export interface ChaosTicketLine extends PlaceRef {
  ticketType: string
  priceType: string
  priceMinor: number
  season?: { packageId: string; holderId: string; zone: string; priceType: string; singleMinor: number }
}

/** @returns the value, or undefined if it is not a JSON object. */
export function parsed(text: string): Record<string, unknown> | undefined {
  try {
    const json: unknown = JSON.parse(text)
    return typeof json === 'object' && json !== null ? (json as Record<string, unknown>) : undefined
  } catch {
    return undefined
  }
}

export const isKind = (kind: string, key: string) => key.startsWith(`${kind}:`)

/** The tickets of a basket or an order. Also reads the compact form that groups use. */
export function linesOf(value: Record<string, unknown>): ChaosTicketLine[] {
  if (Array.isArray(value.lines)) return value.lines as ChaosTicketLine[]
  if (typeof value.lines !== 'object' || value.lines === null) return []
  const { kinds, rows } = value.lines as { kinds: Omit<ChaosTicketLine, 'slot'>[]; rows: [number, number][] }
  return rows.flatMap(([kind, slot]) => {
    const said = kinds[kind]
    return said ? { ...said, slot } : []
  })
}

/** Whether a write moved an order to another plan. */
export function isMovedIn(was: Record<string, unknown> | undefined, is: Record<string, unknown> | undefined) {
  const movesOf = (order: typeof was) => (Array.isArray(order?.moves) ? order.moves.length : 0)
  return movesOf(is) > movesOf(was)
}

/** The key of a place's claim. The chaos test's ids need no encoding. */
export const claimOf = ({ eventId, areaId, slot }: PlaceRef) =>
  `claim:${eventId}:${areaId}:${String(slot).padStart(6, '0')}`

/** Applies a revision to `world`. */
export function applied(world: ChaosKeyspace, { revision, changes }: HistoryStep): void {
  for (const { key, value, leaseId } of changes) {
    const json = value === undefined ? undefined : parsed(value)
    if (json) world.set(key, { value: json, leaseId, revision })
    else world.delete(key)
  }
}
