import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import type { Role } from '../users/roles'
import { type DrawerRules, usualCashOutMinor } from './shift'
import { businessDay, drawerNumber, shiftMark } from './shift-mark'

/** `drawer` is the one that the movement is made for; `outside` is no drawer of the venue. */
type CashLocation = 'drawer' | 'safe' | 'outside'

/** The movements that people make: where the cash comes from and goes to, and who may move it. */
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
 * The till adds two kinds by itself: `float`, where a shift opens with more or less than the rest in its tray, and
 * `takings`, which a closed shift hands over. Both lie outside the tray's shift, so they name only the safe's.
 * `no-shift` books cash to a drawer that its till took or paid out while no drawer was in it.
 */
export const movementKind = z.enum([...madeKind.options, 'float', 'takings', 'no-shift', 'other'])
export type MovementKind = z.infer<typeof movementKind>

/** Cash that goes into or out of a drawer without a sale. Movements are numbered through the whole venue. */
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
  /** The number of the movement that this one takes back. It has that one's kind, and its ends the other way round. */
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

/** Whether a movement takes more cash out of the venue than a cashier may by herself. */
export const isAboveCashOutLimit = (
  { kind, amountMinor }: Pick<Movement, 'kind' | 'amountMinor'>,
  { cashOutUpToMinor = usualCashOutMinor }: DrawerRules,
): boolean => kind === 'petty-cash' && amountMinor > cashOutUpToMinor

/** Whether a movement can be taken back: somebody made it, and it is neither a reversal nor reversed. */
export const isReversible = (
  of: Movement,
  sameDay: readonly Movement[],
): of is Movement & { kind: MadeKind } =>
  of.kind in movementWays &&
  of.kind !== 'promoter' &&
  !of.reverses &&
  !sameDay.some(({ reverses }) => reverses === of.number)

/** Who may take a movement back at its tray's till. What a supervisor has confirmed, a cashier cannot. */
export const roleToReverse = ({ kind, witness }: Pick<Movement, 'witness'> & { kind: MadeKind }) =>
  witness ? 'manager' : movementWays[kind].needs

/** What a movement adds to the cash of a shift; negative if it takes cash out, 0 if it concerns others. */
export const movedInto = (shift: number, { from, to, amountMinor }: Movement): number =>
  (to?.number === shift ? amountMinor : 0) - (from?.number === shift ? amountMinor : 0)

/** Cash that only goes between a drawer and the safe explains itself. */
export const needsReason = (kind: MadeKind): boolean =>
  [movementWays[kind].from, movementWays[kind].to].includes('outside')
