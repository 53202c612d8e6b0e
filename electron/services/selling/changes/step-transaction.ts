import { windowSeller } from '#shared/audience/seller'
import type { AuditAction } from '#shared/contract/actions'
import type { DoneAlone } from '#shared/drawers/alone'
import { type OrderChange, settlesWaitingCash } from '#shared/drawers/posted-step'
import { originOf } from '#shared/orders/elsewhere'
import { withStepBooked } from '#shared/orders/entries/index'
import { numberText } from '#shared/orders/numbers'
import type { Order, Payment, StepId } from '#shared/orders/order'
import { withMethodsCopied } from '#shared/orders/own-methods'
import { takesApproval } from '#shared/orders/steps'
import { withCashRounded } from '#shared/selling/cash'
import { shopSeller } from '#shared/shop/seller'
import { givenBetween } from '#shared/users/approvals'
import type { Compare, KeyValue, Txn } from '../../../cluster/etcd/model'
import { get, packed, put, unchanged } from '../../../cluster/etcd/txn'
import { aloneKey, keyspace, type Sequences } from '../../../data/keyspace'
import { ownMethodsOf, venueCharges, withEventsNow } from '../../../data/replica'
import { instantOf } from '../../../platform/clock'
import type { AuditLogEntry, SequencesSnapshot } from '../../../terminal/audit-log'
import type { Uses } from '../../../terminal/uses'
import { dayAt, venueToday } from '../../../terminal/venue-day'
import { admittedBetween, readyForStep, writeOrder } from '../../orders'
import { summaryOfStep } from '../journal/sale-summaries'
import { begunIn, joinShift, type PostingOptions, pausedShiftFor, posted, shiftFor } from '../posting'
import { type Approved, approvalOf } from '../seller'
import { withAsked } from './asked-cards'
import { requireThirdPartyHas } from './refunds'
import { giftsChanged } from './sold-gifts'
import {
  merged,
  type NamedPlan,
  type Other,
  orderKey,
  requireAllowed,
  type StepNumbers,
  type StepPlan,
} from './step-plan'
import { queuedRefunds } from './stripe-payments'
import { vouchersFreed } from './vouchers'

type Planning = Uses<'replica' | 'connection' | 'terminalId' | 'clock' | 'auditLog'> & PostingOptions

/** An order as it was read, so that the transaction can check that it is unchanged. */
export interface LoadedOrder {
  kv: KeyValue
  order: Order
}

/** Plans a step from the order and the terminal's sequences as read. Returns the resulting order and the transaction. */
export async function planned(
  options: Planning,
  by: Approved,
  { operationId }: StepId,
  stored: LoadedOrder,
  latest: SequencesSnapshot,
  { name, plan }: NamedPlan,
) {
  requireAllowed(stored.order, name)
  const before = { ...stored, order: readyForStep(options.replica.state, stored.order) }
  const { clock, terminalId, connection } = options
  const at = instantOf(clock)
  let sequences = latest.sequences
  const mark: StepNumbers['mark'] = action => ({
    operationId,
    action,
    at,
    by: by.username,
    terminalId,
    record: latest.sequences.lastAudit + 1,
  })
  const step = await plan(before.order, {
    operationId,
    at,
    mark,
    receipt() {
      if (sequences === latest.sequences) sequences = { ...sequences, lastReceipt: sequences.lastReceipt + 1 }
      return numberText(terminalId, 'receipt', sequences.lastReceipt)
    },
  })
  requireThirdPartyHas(before.order, step.order)
  const { isLate = false, isOtherWay = false } = step
  const { arrivals = [], compare = [] } = takesApproval(name, { admitted: 1 })
    ? await admittedBetween(options, before.order, step.order)
    : {}
  const given = { ...givenBetween(before.order, step.order), admitted: arrivals.length, isLate, isOtherWay }
  const approval = approvalOf(by, step.action, given)
  const alone = approval.approvedBy && by.aloneBecause
  const entry = entryOf(by, step, { operationId, ...(alone ? { alone } : approval) })
  const operations = [...before.order.operations, operationId]
  const named = withMethodsCopied(withSeller(step, by), ownMethodsOf(options.replica.state), before.order)
  const rounded = withCashRounded(named, venueCharges(options.replica.state), before.order)
  const change = { before: before.order, after: { ...rounded, operations }, operationId }
  // What customers pay by themselves is in no cashier's shift.
  const { shift, other } =
    by.username === windowSeller || by.username === shopSeller
      ? {}
      : await shiftOfStep(options, sequences, step, change)
  const lastAt = arrivals.sort((one, other) => Date.parse(one) - Date.parse(other)).at(-1)
  const tookAdmitted = lastAt &&
    approval.approvedBy && { approvedBy: approval.approvedBy, ...(alone && { isAlone: true }), lastAt }
  const marked = { ...mark(step.action), ...(shift && { shift }), ...(tookAdmitted && { tookAdmitted }) }
  const steps = [...(before.order.steps ?? []), marked]
  const { order, posting, ...booked } = posted(options, sequences, {
    ...change,
    after: withStepBooked({ ...change.after, steps }),
    shift,
    corrects: step.corrects,
    isUnattended: step.isUnattended,
    hasReceipt: sequences !== latest.sequences,
    reprints: step.action === 'reprint' ? step.detail.tickets : 0,
  })
  const freed = await vouchersFreed(connection, before.order, order)
  const others: Other[] = [...(step.others ?? []), ...freed, ...(other ? [other] : [])]
  if (order.goods) others.push(...(await giftsChanged(connection, before.order, order, others)))
  if (alone) {
    const { orderId, number, currency } = order
    const day = shift?.day ?? venueToday(options.replica.state, clock)
    const money = { amountMinor: given.backMinor ?? 0, currency }
    others.push(
      awaitingApproval({
        operationId,
        day,
        at,
        by: by.username,
        order: { orderId, number },
        reason: alone,
        ...money,
      }),
    )
  }
  sequences = withAsked(booked.sequences, terminalId, order)
  const saleSummary = step.isUnattended
    ? undefined
    : summaryOfStep(withEventsNow(options.replica.state, before.order), order, step.action)
  const queued = step.isRefundMade ? [] : queuedRefunds(before.order, order, { terminalId, at })
  const writes = { order, others, compare, also: [...queued, ...(step.also ?? [])] }
  const made = txnOf(options, before, latest, sequences, { ...entry, posting }, writes)
  return { order, deal: saleSummary, others, ...made }
}

/**
 * A reservation that was not made at a till has no seller at this venue until a cashier takes payment. The order still records who
 * originally made the reservation.
 */
const withSeller = ({ order, action }: StepPlan, by: Approved): Order =>
  action === 'sale' && !originOf(order).till ? { ...order, seller: by.username } : order

function awaitingApproval(done: DoneAlone): Other {
  const key = aloneKey(done)
  return { key, modRevision: 0, ops: [put(key, keyspace.alone.encode(done))] }
}

/** A step without a customer at the counter belongs to no shift, whichever till carries it out. */
async function shiftOfStep(
  options: Planning,
  sequences: Sequences,
  { corrects, isUnattended, isCashNext }: StepPlan,
  change: OrderChange,
): ReturnType<typeof joinShift> {
  if (corrects && !joinsThisTill(options, corrects)) return joinShift(options, sequences, corrects.shift)
  if (isUnattended) return {}
  // Cash taken alongside a pending card belongs to the tray that received it, wherever that tray is now.
  const joined = settlesWaitingCash(change) ? await joinShift(options, sequences, begunIn(change)) : {}
  if (joined.shift) return joined
  const shift = shiftFor(options, sequences, { ...change, isCashNext })
  return shift ? { shift } : joinShift(options, sequences, pausedShiftFor(options, change))
}

/**
 * If a card payment without a shift is corrected to cash on the day it was made, it joins this till's shift. It cannot
 * join a later shift: reports date money by its shift, so the payment and its tickets would be booked on different days.
 */
const joinsThisTill = ({ replica: { state }, clock }: Planning, { shift, method, at }: Payment) =>
  !shift && method !== 'cash' && dayAt(state, Date.parse(at)) >= venueToday(state, clock)

function txnOf(
  { auditLog }: Planning,
  before: LoadedOrder,
  latest: SequencesSnapshot,
  numbered: Sequences,
  entry: AuditLogEntry,
  step: Pick<StepPlan, 'order' | 'others' | 'also'> & { compare: Compare[] },
) {
  const { order, others = [], also = [], compare } = step
  const { key, modRevision } = before.kv
  const { ops, sequences } = auditLog.record(numbered, entry)
  const txn: Txn = packed({
    compare: [
      unchanged(key, modRevision),
      unchanged(auditLog.key, latest.modRevision),
      ...others.map(other => unchanged(other.key, other.modRevision)),
      ...compare,
    ],
    success: merged([
      ...writeOrder(before.order, order),
      ...others.flatMap(other => other.ops),
      ...also,
      ...ops,
    ]),
    failure: [get(key), get(auditLog.key), ...others.map(other => get(other.key))],
  })
  return { txn, sequences }
}

/** A step's audit record: the step's own detail plus the fields that the engine adds. */
function entryOf(
  by: Approved,
  { order, action, detail }: StepPlan,
  more: { operationId: string; approvedBy?: string; alone?: string },
): AuditLogEntry {
  // The detail still matches its action, but the compiler cannot track that through a spread.
  const done = { action, detail: { number: order.number, ...detail, ...more } } as AuditAction
  return { actor: by.username, subject: orderKey(order.orderId), ...done }
}
