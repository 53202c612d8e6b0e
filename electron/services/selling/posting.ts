import { Refusal } from '#shared/contract/refusals'
import { turnoverMinor } from '#shared/drawers/figures'
import { figuresOf, handlesCash, type OrderChange, withMoneyMarked } from '#shared/drawers/posted-step'
import type { PostingFigures, Posting } from '#shared/drawers/posting'
import { isSameShift, lastStint, markOf, tillOf } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { Order, Payment } from '#shared/orders/order'
import { dueBackMinor } from '#shared/orders/order-rules'
import type { Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { drawerKey, keyspace, type Sequences } from '../../data/keyspace'
import { drawerRulesOf, type ReplicaState } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { dayAt, venueToday } from '../../terminal/venue-day'

export interface PostingOptions extends Uses<'replica' | 'clock' | 'terminalId'> {
  /** Whether the shift was counted at this till while the cluster did not answer. */
  isCounted?(shift: number): boolean
}

/**
 * The shift that a sale or a step at this till belongs to. The ledger names the tray in the till, and every
 * transaction compares the ledger. So nothing is sold into a tray after it was taken out, at whichever computer.
 * @throws Refusal `NO_SHIFT` for cash that has no tray to go into
 */
export function shiftFor(
  options: PostingOptions,
  sequences: Sequences,
  change: OrderChange & { isCashNext?: boolean | undefined },
): ShiftMark | undefined {
  const { state } = options.replica
  const shift = sequences.shift && !options.isCounted?.(sequences.shift.number) ? sequences.shift : undefined
  // A payment that began before the day's end is finished in its shift.
  if (shift && (shift.day >= venueToday(state, options.clock) || isSameShift(shift, begunIn(change))))
    return shift
  // A refusal compares nothing, so it would never notice that another computer has taken the old tray out.
  const isOver = shift && tillOf(state.drawers.get(drawerKey(shift.drawer))?.shift) === options.terminalId
  const needsShift =
    isOver ||
    drawerRulesOf(state).isRequired ||
    hasPausedTray(options) ||
    hasCountedTray(options, change.after.currency)
  if (needsShift && (change.isCashNext || handlesCash(change)))
    throw new Refusal('NO_SHIFT', { why: isOver ? 'day-over' : 'none' })
  return undefined
}

/** Whether a tray was taken out of this till today, and waits. Cash must not pass it by, even where it needs no shift. */
function hasPausedTray({ replica: { state }, clock, terminalId }: PostingOptions): boolean {
  return [...state.drawers.values()].some(
    ({ shift }) =>
      shift?.state === 'paused' &&
      lastStint(shift)?.terminalId === terminalId &&
      shift.day >= venueToday(state, clock),
  )
}

/**
 * Whether this till's tray is being counted, or was closed with cash in it. Cash that moved without a shift would change
 * the next float, which books any difference against the safe.
 */
function hasCountedTray({ replica: { state }, terminalId }: PostingOptions, currency: string): boolean {
  return [...state.drawers.values()].some(({ shift, rest, lastTill }) =>
    shift
      ? shift.state === 'counting' && lastStint(shift)?.terminalId === terminalId
      : lastTill === terminalId && (rest[currency] ?? 0) > 0,
  )
}

/**
 * The shift that a card's answer or a refund still reaches while its tray is paused, as it is during the count. The tray
 * was last in this till, and the order is one of its own.
 */
export function pausedShiftFor(options: PostingOptions, change: OrderChange): ShiftMark | undefined {
  const {
    replica: { state },
    clock,
    terminalId,
  } = options
  const { before, after } = change
  if (!before || handlesCash(change)) return undefined
  if (before.status !== 'paying' && dueBackMinor(before) === dueBackMinor(after)) return undefined
  for (const { shift: mark } of [before, ...(before.steps ?? [])].reverse()) {
    const shift = mark && state.drawers.get(drawerKey(mark.drawer))?.shift
    if (!shift || !isSameShift(shift, mark) || lastStint(shift)?.terminalId !== terminalId) continue
    // The replica may not have heard of the pause yet.
    const isCounted = shift.state === 'counting' || options.isCounted?.(shift.number)
    if (!isCounted && shift.day >= venueToday(state, clock)) return markOf(shift)
  }
  return undefined
}

/** The shift in which the payment began that an order is waiting for. */
export const begunIn = ({ before }: OrderChange): ShiftMark | undefined =>
  before?.status === 'paying' ? (before.steps?.at(-1) ?? before).shift : undefined

/**
 * Lets this till's next audit record join the shift in which a payment was taken, wherever its tray is now. That is
 * for a payment that is finished late, booked to another method, or brought back after a restore. No record joins a closed shift.
 * @returns the shift, and what the transaction must compare and write for it
 */
export async function joinShift(
  { connection, terminalId }: Uses<'connection' | 'terminalId'>,
  sequences: Sequences,
  shift: ShiftMark | undefined,
): Promise<{ shift?: ShiftMark | undefined; other?: { key: string; modRevision: number; ops: Op[] } }> {
  if (!shift) return {}
  if (isSameShift(shift, sequences.shift)) return { shift }
  const kv = await connection.get(drawerKey(shift.drawer))
  const drawer = kv && keyspace.drawer.edit(kv)
  if (!kv || !drawer?.shift || !isSameShift(shift, drawer.shift)) return {}
  const record = sequences.lastAudit + 1
  const stints = [...drawer.shift.stints, { terminalId, from: record, to: record, isCorrection: true }]
  const text = keyspace.drawer.encode({ ...drawer, shift: { ...drawer.shift, stints } })
  return { shift, other: { key: kv.key, modRevision: kv.modRevision, ops: [put(kv.key, text)] } }
}

/** Books a sale or a step: marks its money with the shift, and works out its posting and the till's running total. */
export function posted(
  { replica: { state }, clock }: PostingOptions,
  sequences: Sequences,
  change: OrderChange & {
    shift: ShiftMark | undefined
    reprints?: number
    corrects?: Payment | undefined
    hasReceipt: boolean
  },
): { order: Order; sequences: Sequences; posting?: Posting } {
  const { shift, after, reprints = 0, hasReceipt, corrects } = change
  const day = shift?.day ?? venueToday(state, clock)
  const figures = { ...figuresOf(change, start => dayAt(state, Date.parse(start)) > day), reprints }
  if (isEmpty(figures)) return { order: after, sequences }
  const { currency } = after
  const runningMinor = (sequences.running?.[currency] ?? 0) + turnoverMinor(figures)
  return {
    order: shift ? withMoneyMarked(change, shift) : after,
    sequences: { ...sequences, running: { ...sequences.running, [currency]: runningMinor } },
    posting: {
      day,
      ...(shift && { shift }),
      currency,
      ...(hasReceipt && { receipt: sequences.lastReceipt }),
      ...(corrects && { corrects: takenAt(state, corrects) }),
      ...figures,
      runningMinor,
    },
  }
}

/** A receipt's number begins with the id of its till. */
export const takenAt = (
  state: ReplicaState,
  { receipt = '', shift, at }: Pick<Payment, 'receipt' | 'shift' | 'at'>,
) => ({
  terminalId: receipt.slice(0, receipt.lastIndexOf('-')),
  day: shift?.day ?? dayAt(state, Date.parse(at)),
  at,
})

const isEmpty = ({ money, tickets, goods, reprints }: PostingFigures) =>
  money.length + tickets.length + goods.length + reprints === 0
