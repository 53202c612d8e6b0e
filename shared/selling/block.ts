import { z } from 'zod'
import { instant } from '../events/event'
import { holdKinds } from '../halls/venue'
import { place } from '../orders/order'

export const holdKind = z.enum(holdKinds)
export type HoldKind = z.infer<typeof holdKind>

/** Why the venue withholds a place from sale. */
export const blockKind = z.enum([...holdKinds, 'group', 'kill', 'companion'])
export type BlockKind = z.infer<typeof blockKind>

/** `withdrawn` marks a slot that was removed when a standing area was reduced. It is restored if the area grows again. */
export const storedBlockKind = z.enum([...blockKind.options, 'withdrawn', 'other'])

export const blockReason = z.string().max(300)

/** Who the places are kept for: a company, a department or a group. */
export const blockHolder = z.string().trim().max(80)

/** The details of a block that are shown on screen. */
export const blockWhy = z.looseObject({
  kind: storedBlockKind,
  reason: blockReason,
  holder: blockHolder.optional(),
  /** The block is released automatically at this time, regardless of the rule for its kind. */
  releaseAt: instant.optional(),
  /** The block is exempt from the release rule for its kind. */
  stays: z.boolean().optional(),
})
export type BlockWhy = z.infer<typeof blockWhy>

/** The details that a manager enters for a new block. */
export const blockTerms = z.strictObject({ ...blockWhy.shape, kind: blockKind })
export type BlockTerms = z.infer<typeof blockTerms>

/** A block without its storage-only fields. */
export const whyOf = ({ kind, reason, holder, releaseAt, stays }: BlockWhy): BlockWhy => ({
  kind,
  reason,
  ...(holder && { holder }),
  ...(releaseAt && { releaseAt }),
  ...(stays && { stays }),
})

export const isSameWhy = (a: BlockWhy, b: BlockWhy): boolean =>
  a.kind === b.kind &&
  a.reason === b.reason &&
  a.holder === b.holder &&
  a.releaseAt === b.releaseAt &&
  a.stays === b.stays

/** Slots of one area from `first` to `last`, inclusive. */
export const slotRange = z.strictObject({
  areaId: place.shape.areaId,
  first: place.shape.slot,
  last: place.shape.slot,
})
export type SlotRange = z.infer<typeof slotRange>

/** The maximum number of slots that one step can block or unblock. */
export const blockedAtOnce = 2_000

/** The number of slots in `ranges`, including duplicates. */
export function slotCount(ranges: readonly SlotRange[]): number {
  return ranges.reduce((sum, { first, last }) => sum + Math.max(0, last - first + 1), 0)
}

/** The distinct slots in `ranges`, in ascending order within each area. Areas keep the order in which they are listed. */
export function slotsOf(ranges: readonly SlotRange[]): { areaId: string; slot: number }[] {
  const byArea = new Map<string, Set<number>>()
  for (const { areaId, first, last } of ranges) {
    const slots = byArea.get(areaId) ?? new Set<number>()
    byArea.set(areaId, slots)
    for (let slot = first; slot <= last; slot++) slots.add(slot)
  }
  return [...byArea].flatMap(([areaId, slots]) =>
    [...slots].sort((a, b) => a - b).map(slot => ({ areaId, slot })),
  )
}

/** The fewest ranges that cover `places`. This is the inverse of `slotsOf`, provided the places are in `slotsOf` order. */
export function rangesOf(places: readonly { areaId: string; slot: number }[]): SlotRange[] {
  const ranges: SlotRange[] = []
  for (const { areaId, slot } of places) {
    const current = ranges.at(-1)
    if (current?.areaId === areaId && current.last + 1 === slot) current.last = slot
    else ranges.push({ areaId, first: slot, last: slot })
  }
  return ranges
}

/** The agency that sells a held place. A quota belongs to the promoter if it has no holder or is in the promoter's name. */
export const agencyOf = ({ kind, holder }: BlockWhy, { presenter }: { presenter?: string | undefined }) =>
  kind === 'quota' && holder && holder !== presenter ? holder : undefined
