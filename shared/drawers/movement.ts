import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import type { Role } from '../users/roles'
import { type DrawerRules, usualCashOutMinor } from './shift'
import { businessDay, drawerNumber, shiftMark } from './shift-mark'

/** `drawer` is the drawer that the movement is for; `outside` is anywhere other than the venue's drawers. */
type CashLocation = 'drawer' | 'safe' | 'outside'

/** The manual movements, each with its source, destination and required role. */
export const movementWays = {
  'change-in': { from: 'safe', to: 'drawer', needs: 'cashier' },
  drop: { from: 'drawer', to: 'safe', needs: 'cashier' },
  'petty-cash': { from: 'drawer', to: 'outside', needs: 'cashier' },
  'correction-in': { from: 'outside', to: 'drawer', needs: 'manager' },
  'correction-out': { from: 'drawer', to: 'outside', needs: 'manager' },
  'from-bank': { from: 'outside', to: 'safe', needs: 'manager' },
  'bank-bag': { from: 'safe', to: 'outside', needs: 'manager' },
  promoter: { from: 'safe', to: 'outside', needs: 'manager' },
} as const satisfies Record<string, { from: CashLocation; to: CashLocation; needs: Role }>

export type MadeKind = keyof typeof movementWays
export const madeKind = z.enum(Object.keys(movementWays) as MadeKind[])

/**
 * The till creates two kinds automatically. `float` is recorded when a shift opens with more or less cash than was left
 * in its tray. `takings` is the cash handed over when a shift closes. Both fall outside the tray's shift, so they refer
 * only to the safe's shift.
 *
 * `no-shift` assigns cash to a drawer if the till took it or paid it out while it had no drawer.
 */
export const movementKind = z.enum([...madeKind.options, 'float', 'takings', 'no-shift', 'other'])
export type MovementKind = z.infer<typeof movementKind>

/** Cash moved into or out of a drawer without a sale. Movements share one venue-wide number sequence. */
export const movement = z.looseObject({
  number: z.number().int().min(1),
  day: businessDay,
  kind: movementKind,
  drawer: drawerNumber,
  currency,
  amountMinor,
  from: shiftMark.optional(),
  to: shiftMark.optional(),
  /** For a correction: the closed shift that was wrong. */
  corrects: shiftMark.optional(),
  /** The number of the movement that this one reverses. A reversal has the same kind, with source and destination swapped. */
  reverses: z.number().int().optional(),
  /** For `no-shift`: the till that took the cash. */
  takenAt: id.optional(),
  reason: z.string().max(300),
  at: instant,
  by: nameId,
  witness: nameId.optional(),
  terminalId: id,
  version: z.string().optional(),
})
export type Movement = z.infer<typeof movement>

/** A second supervisor, who confirms a large movement with their PIN. */
export const witness = z.strictObject({ username: nameId, pin: z.string().max(40) })
export type MovementWitness = z.infer<typeof witness>

/** Whether a movement takes more cash out of the venue than a cashier is allowed to take without approval. */
export const isAboveCashOutLimit = (
  { kind, amountMinor }: Pick<Movement, 'kind' | 'amountMinor'>,
  { cashOutUpToMinor = usualCashOutMinor }: DrawerRules,
): boolean => kind === 'petty-cash' && amountMinor > cashOutUpToMinor

/** Whether a movement can be reversed: it is manual, is not a reversal and has not been reversed. */
export const isReversible = (
  of: Movement,
  sameDay: readonly Movement[],
): of is Movement & { kind: MadeKind } =>
  of.kind in movementWays &&
  of.kind !== 'promoter' &&
  !of.reverses &&
  !sameDay.some(({ reverses }) => reverses === of.number)

/**
 * The role required to reverse a movement at the till that holds its tray. A cashier cannot reverse a movement that a
 * supervisor confirmed.
 */
export const roleToReverse = ({ kind, witness }: Pick<Movement, 'witness'> & { kind: MadeKind }) =>
  witness ? 'manager' : movementWays[kind].needs

/** The cash that a movement adds to a shift: negative for cash taken out, 0 if the shift is not involved. */
export const movedInto = (shift: number, { from, to, amountMinor }: Movement): number =>
  (to?.number === shift ? amountMinor : 0) - (from?.number === shift ? amountMinor : 0)

/** Transfers between a drawer and the safe need no reason. */
export const needsReason = (kind: MadeKind): boolean =>
  [movementWays[kind].from, movementWays[kind].to].includes('outside')
