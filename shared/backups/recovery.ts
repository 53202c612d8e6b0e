import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { currency } from '../base/money'
import { lockedKind } from '../base/refusals'
import { movementKind } from '../drawers/movement'
import { shiftMark } from '../drawers/shift-mark'
import { instant } from '../events/event'

/** The subject of a change, in box office terms. */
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

/** Why a change cannot be recovered. `toDecideText.reasons` explains each case. */
export const conflictReason = z.looseObject({
  why: z.enum([
    ...['changed', 'numbered', 'missing', 'earlier', 'places', 'damaged'],
    ...['closed', 'continued', 'in-use', 'number', 'repeated', 'orders', 'figures', 'numbers-due'],
  ] as const),
  /** The till that made the contradicting change. */
  terminalId: id.optional(),
  /** The number of the shift, movement or Z report that is in the way. */
  number: z.number().int().optional(),
})
export type ConflictReason = z.infer<typeof conflictReason>

/**
 * A journalled change that could not be replayed after a restore, because its keys no longer had the expected values.
 * Contains no customer data. Sales and steps on orders are listed as lost sales instead.
 */
export const conflict = z.looseObject({
  changeId: id,
  at: instant,
  topic: changeTopic,
  /** Identifies the subject: a printed document's number, a code, a username, or the name of an event or hall. */
  name: z.string().optional(),
  /** Set for a change to an event or its places. */
  start: instant.optional(),
  money: z.looseObject({ amountMinor: z.number().int(), currency }).optional(),
  /** For a cash movement: whether the cash went into or out of its drawer. */
  moved: z.looseObject({ kind: movementKind, way: z.enum(['in', 'out']) }).optional(),
  /** Set for a drawer step. */
  shift: shiftMark.optional(),
  /** The reason when the change was listed. Earlier releases did not store it. */
  reason: conflictReason.optional(),
  /** Taken from the change's audit record, if there was one. */
  terminalId: id.optional(),
  actor: z.string().optional(),
  action: z.string().optional(),
  /** These keys cannot be written until the conflict is resolved. An entry that ends in a colon locks all keys under it. */
  locks: z.array(z.string()),
  settled: z.looseObject({ at: instant, by: nameId, broughtBack: z.boolean().optional() }).optional(),
})
export type Conflict = z.infer<typeof conflict>

/** When the last recovery ended, and how many changes have been recovered since the restore. */
export const recoveryOutcome = z.looseObject({ at: instant, changes: z.number().int() })

/** `id` is an order id, a code or a drawer number. It is empty if everything of that kind is locked. */
export const lock = z.looseObject({ kind: lockedKind, id: z.string() })
export type Lock = z.infer<typeof lock>
