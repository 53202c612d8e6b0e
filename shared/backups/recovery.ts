import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { currency } from '../base/money'
import { lockedKind } from '../base/refusals'
import { movementKind } from '../drawers/movement'
import { instant } from '../events/event'

/** What a change was about, in the words of a box office. */
const changeTopic = z.enum([
  'z-report',
  'settlement',
  'movement',
  'shift',
  'import',
  'gift-card',
  'voucher',
  'person',
  'api-key',
  'event',
  'hall',
  'places',
  'setting',
  'other',
])
export type ChangeTopic = z.infer<typeof changeTopic>

/**
 * A change that a journal has, and that could not come back after a restore: its keys were not as it had found them. It
 * has no customer's data. Sales and steps on orders are listed as lost sales instead.
 */
export const conflict = z.looseObject({
  changeId: id,
  at: instant,
  topic: changeTopic,
  /** Which one: the number on its paper, a code, a username, or an event's or hall's name. */
  name: z.string().optional(),
  /** For an event or its places. */
  start: instant.optional(),
  money: z.looseObject({ amountMinor: z.number().int(), currency }).optional(),
  /** For a movement: whether the cash went into its drawer, or out of it. */
  moved: z.looseObject({ kind: movementKind, way: z.enum(['in', 'out']) }).optional(),
  /** From its audit record, if it had one. */
  terminalId: id.optional(),
  actor: z.string().optional(),
  action: z.string().optional(),
  /** Nobody can write these keys until it is settled. One that ends in a colon stands for all keys under it. */
  locks: z.array(z.string()),
  settled: z.looseObject({ at: instant, by: nameId }).optional(),
})
export type Conflict = z.infer<typeof conflict>

/** The end of the last recovery, and how many changes have come back since the restore. */
export const recoveryOutcome = z.looseObject({ at: instant, changes: z.number().int() })

/** `id` is an order's id, a code or a drawer's number. It is empty where all of the kind are locked. */
export const lock = z.looseObject({ kind: lockedKind, id: z.string() })
export type Lock = z.infer<typeof lock>
