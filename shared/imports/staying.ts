import { z } from 'zod'

/** Why a record is kept when its import is undone. `importsText.earlier.stay` explains each reason. */
const reasons = [
  'later-import',
  'awaits-order',
  'changed-here',
  'has-orders',
  'address-taken',
  'has-paid',
  'has-tickets',
  'priced-here',
  'came-in',
  'places-gone',
  'buyer-gone',
  'renewed',
] as const
export type WhyStays = (typeof reasons)[number]

export const staying = z.object({ name: z.string(), why: z.enum(reasons) })
export type Staying = z.infer<typeof staying>

/** Groups the names by reason, omitting unused reasons. */
export const byReason = (all: readonly Staying[]): { why: WhyStays; names: string[] }[] =>
  reasons
    .map(why => ({ why, names: all.flatMap(item => (item.why === why ? item.name : [])) }))
    .filter(({ names }) => names.length > 0)
