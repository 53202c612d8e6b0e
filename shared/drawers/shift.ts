import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { instant } from '../events/event'
import { ownMethodId } from '../orders/order'
import { businessDay, drawerNumber, type ShiftMark, shiftMark } from './shift-mark'

/** The drawer number of the safe. */
export const safe = 0

/** Cash by currency, in minor units. */
export const cashSums = z.record(currency, amountMinor)
export type CashTotals = z.infer<typeof cashSums>

/** The result of a blind count of a drawer. */
export const counted = z.object({
  cash: cashSums,
  /** The quantity of each note and coin, if counted by denomination. */
  pieces: z
    .array(z.object({ currency, valueMinor: amountMinor, count: z.number().int().min(0).max(99_999) }))
    .max(100)
    .optional(),
  /** The number of paper vouchers. */
  vouchers: z.number().int().min(0).max(99_999).optional(),
  /** The total of the cheques or vouchers of each of the venue's own methods. */
  ownMethods: z
    .array(z.object({ method: ownMethodId, currency, amountMinor }))
    .max(100)
    .optional(),
  /** The day's total for each standalone card machine. Refunds can make it negative. */
  cardMachines: z
    .array(z.object({ terminalId: id, amountMinor: z.number().int() }))
    .max(50)
    .optional(),
})
export type CountedCash = z.infer<typeof counted>

const count = counted.loose().extend({
  at: instant,
  by: nameId,
  /** The count was entered while the cluster was unreachable. */
  wasProvisional: z.boolean().optional(),
  /** For each till whose card machine was counted, the day's card total at the time of the count. Keyed by terminal id. */
  cardsExpected: z.record(id, z.number().int()).optional(),
  /** This shift's part of `cardsExpected`. */
  cardsOfShift: z.record(id, z.number().int()).optional(),
  /** For a machine also used at a second till: that till's card total, which is included in `cardsExpected`. */
  cardsElsewhere: z.record(id, z.looseObject({ till: id, amountMinor: z.number().int() })).optional(),
})
export type Count = z.infer<typeof count>

export const spotCount = z.looseObject({
  at: instant,
  by: nameId,
  cashMinor: amountMinor,
  differenceMinor: z.number().int(),
})

/** `open`: its tray is in a till. `paused`: the tray is out, but can be put back. `counting`: it can no longer sell. */
const shiftState = z.enum(['open', 'paused', 'counting'])

/** The range of one till's audit records that may belong to a shift. `to` is absent while the tray is in that till. */
const stint = z.looseObject({
  terminalId: id,
  from: z.number().int(),
  to: z.number().int().optional(),
  /** The tray was not in this till. The till only completed or corrected one of the shift's payments. */
  isCorrection: z.boolean().optional(),
})
export type Stint = z.infer<typeof stint>

/** One session of a drawer, from its float to its count. */
export const shift = shiftMark.extend({
  state: shiftState,
  /** The cashier responsible for the shift. Other cashiers can also sell during it. */
  cashier: nameId,
  openedAt: instant,
  /** The original cashier, if a manager has taken over the shift. */
  openedBy: nameId.optional(),
  /** The currency that is always counted. */
  currency,
  float: cashSums,
  stints: z.array(stint),
  /** The first and last business days on which the shift has a movement. */
  movedOn: z.tuple([businessDay, businessDay]).optional(),
  /** Only the last count is used; earlier counts stay on record. */
  counts: z.array(count),
  /** Spot checks in the shift's own currency. A difference is negative if cash was short. */
  spotCounts: z.array(spotCount).optional(),
  /** The shift was restored from a backup and may be missing later activity at the named tills. Stored only in a Z report. */
  restoredWithout: z.array(z.string()).optional(),
})
export type Shift = z.infer<typeof shift>

/** A numbered tray, or the safe. */
export const drawer = z.looseObject({
  number: drawerNumber,
  /** The cash left in the drawer by its last shift. */
  rest: cashSums,
  /** The till that held the drawer when its last shift was closed. */
  lastTill: id.optional(),
  /** The drawer's current shift, until the shift is closed. */
  shift: shift.optional(),
})
export type Drawer = z.infer<typeof drawer>

/** How a venue handles its cash. */
export const drawerRules = z.object({
  /** Handling cash requires a shift. */
  isRequired: z.boolean(),
  /** Each movement prints a slip. */
  printsSlips: z.boolean(),
  /** Movements of this amount or more need a witness. `null` means never. */
  witnessFromMinor: amountMinor.nullable(),
  /** A cashier needs a supervisor to withdraw more than this amount. Defaults to `usualCashOutMinor`. */
  cashOutUpToMinor: amountMinor.optional(),
  /**
   * Lets a cashier who is working alone issue refunds and withdraw cash by giving a reason. A manager approves these
   * afterwards.
   */
  goesOnAlone: z.boolean().optional(),
})
export type DrawerRules = z.infer<typeof drawerRules>

/** The default rules. */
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

/** The shift's stint at its current or most recent till. */
export const lastStint = (of: Shift | undefined): Stint | undefined =>
  of?.stints.findLast(({ isCorrection }) => !isCorrection)

/** After a restore, the number of a lost shift may be reused. */
export const isSameShift = (one: ShiftMark, other: ShiftMark | undefined): boolean =>
  one.number === other?.number && one.drawer === other.drawer && one.day === other.day

/** Whether a tray's shift is from a business day other than `today` and has not been counted yet. */
export const isLeftOpen = (of: Drawer, today: string): of is Drawer & { shift: Shift } =>
  of.number !== safe && of.shift !== undefined && of.shift.day !== today
