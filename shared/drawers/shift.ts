import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import { businessDay, drawerNumber, type ShiftMark, shiftMark } from './shift-mark'

/** The number of the drawer that is the safe. */
export const safe = 0

/** Cash by currency, in minor units. */
export const cashSums = z.record(currency, amountMinor)
export type CashTotals = z.infer<typeof cashSums>

/** What somebody found in a drawer, without knowing what it should hold. */
export const counted = z.object({
  cash: cashSums,
  /** How many of each note and coin, where they were counted one by one. */
  pieces: z
    .array(z.object({ currency, valueMinor: amountMinor, count: z.number().int().min(0).max(99_999) }))
    .max(100)
    .optional(),
  /** How many paper vouchers. */
  vouchers: z.number().int().min(0).max(99_999).optional(),
  /** The day's total of each card machine that the till does not drive. Refunds can make it negative. */
  cardMachines: z
    .array(z.object({ terminalId: id, amountMinor: z.number().int() }))
    .max(50)
    .optional(),
})
export type CountedCash = z.infer<typeof counted>

const count = counted.loose().extend({
  at: instant,
  by: nameId,
  /** It was typed while the cluster did not answer. */
  wasProvisional: z.boolean().optional(),
  /** What the cards of each counted machine's till came to on that day up to the count, by the till's id. */
  cardsExpected: z.record(id, z.number().int()).optional(),
  /** This shift's part of `cardsExpected`. */
  cardsOfShift: z.record(id, z.number().int()).optional(),
  /** For a machine that has served at a second till: that till's cards, which are part of `cardsExpected`. */
  cardsElsewhere: z.record(id, z.looseObject({ till: id, amountMinor: z.number().int() })).optional(),
})
export type Count = z.infer<typeof count>

export const spotCount = z.looseObject({
  at: instant,
  by: nameId,
  cashMinor: amountMinor,
  differenceMinor: z.number().int(),
})
export type SpotCount = z.infer<typeof spotCount>

/** `open`: its tray is in a till. `paused`: taken out, and may go in again. `counting`: it sells no more. */
const shiftState = z.enum(['open', 'paused', 'counting'])

/** The audit records of one till that may belong to a shift. `to` is absent while the tray is in that till. */
const stint = z.looseObject({
  terminalId: id,
  from: z.number().int(),
  to: z.number().int().optional(),
  /** The tray was not in that till, which only finished or corrected one of its payments. */
  isCorrection: z.boolean().optional(),
})
export type Stint = z.infer<typeof stint>

/** One session of a drawer, from its float to its count. */
export const shift = shiftMark.extend({
  state: shiftState,
  /** Who answers for it. Others may sell into it too. */
  cashier: nameId,
  openedAt: instant,
  /** Who answered for it at first, if a manager has taken it over. */
  openedBy: nameId.optional(),
  /** The currency that is always counted. */
  currency,
  float: cashSums,
  stints: z.array(stint),
  /** The first and the last business day on which it has a movement. */
  movedOn: z.tuple([businessDay, businessDay]).optional(),
  /** The last one counts; earlier ones stay on record. */
  counts: z.array(count),
  /** Counts of its own currency that did not end the shift. A difference is negative if cash was missing. */
  spotCounts: z.array(spotCount).optional(),
  /** It comes from a backup, and may lack what the tills of these names did later. Only a Z report stores this. */
  restoredWithout: z.array(z.string()).optional(),
})
export type Shift = z.infer<typeof shift>

/** A numbered tray, or the safe. */
export const drawer = z.looseObject({
  number: drawerNumber,
  /** What its last shift left in it. */
  rest: cashSums,
  /** The till that it was in when its last shift was closed. */
  lastTill: id.optional(),
  /** Its shift, until that is closed. */
  shift: shift.optional(),
})
export type Drawer = z.infer<typeof drawer>

/** How a venue handles its cash. */
export const drawerRules = z.object({
  /** There is no cash without a shift. */
  isRequired: z.boolean(),
  /** Each movement prints a slip. */
  printsSlips: z.boolean(),
  /** A movement of this amount or more needs a witness; `null`: none does. */
  witnessFromMinor: amountMinor.nullable(),
  /** Above this amount, a cashier's cash out needs a supervisor. Default: `usualCashOutMinor`. */
  cashOutUpToMinor: amountMinor.optional(),
  /** A cashier who works alone may refund and take cash out with a reason. A manager approves it afterwards. */
  goesOnAlone: z.boolean().optional(),
})
export type DrawerRules = z.infer<typeof drawerRules>

/** The rules of a venue that has never set any. */
export const usualRules: DrawerRules = { isRequired: false, printsSlips: true, witnessFromMinor: null }

export const usualCashOutMinor = 50_00

export const markOf = ({ number, drawer, day }: ShiftMark): ShiftMark => ({ number, drawer, day })

/** The till that a shift's tray is in. */
export const tillOf = (of: Shift | undefined): string | undefined =>
  of?.stints.find(({ to }) => to === undefined)?.terminalId

/** The tills that a shift's tray has been in. */
export const tillsOf = ({ stints }: Shift): string[] => [
  ...new Set(stints.flatMap(stint => (stint.isCorrection ? [] : stint.terminalId))),
]

/** The stint at the till that a shift's tray is in, or was in last. */
export const lastStint = (of: Shift | undefined): Stint | undefined =>
  of?.stints.findLast(({ isCorrection }) => !isCorrection)

/** After a restore, a lost shift's number can be given to another one. */
export const isSameShift = (one: ShiftMark, other: ShiftMark | undefined): boolean =>
  one.number === other?.number && one.drawer === other.drawer && one.day === other.day

/** Whether a tray's shift is of a business day before `today`, and still waits to be counted. */
export const isLeftOpen = (of: Drawer, today: string): of is Drawer & { shift: Shift } =>
  of.number !== safe && of.shift !== undefined && of.shift.day < today
