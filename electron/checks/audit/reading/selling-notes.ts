import type { Order as StoredOrder, TicketLine } from '#shared/orders/order'
import { keyspace, seatLeftFor } from '../../../data/keyspace'
import { violationsOf } from '../rule'
import { orderRules } from '../rules'
import { type AuditClaimOwner, type AuditOrder, type AuditTicketLine, addClaim, claimKeyOf } from './facts'
import { type NamedNote, type Notebook, noteOf } from './notes'
import type { DecodedRecord } from './read'
import { noteShiftCash } from './restore-notes'
import { noteIntents } from './stripe-notes'
import { addTo, moneyOf } from './sums'

/** Collects facts from claims and their owners. */
export const sellingNotes: NamedNote[] = [
  noteOf(keyspace.claim, ({ key, parts, value, leaseId, createRevision }, { facts, shared }) => {
    const [eventId, areaId, slot] = [shared(parts[0] ?? ''), shared(parts[1] ?? ''), Number(parts[2])]
    if (value.state === 'block') {
      const { state, lostSale } = value
      const keptFor = lostSale && shared(keyspace.lost.key(lostSale.terminalId, lostSale.lostId))
      const block = { key, eventId, areaId, slot, leaseId, createRevision, state, keptFor }
      addClaim(facts, block)
      const left = seatLeftFor(value)
      if (left) facts.keptSeats.set(claimKeyOf({ ...left, eventId }), block)
    } else
      addClaim(facts, {
        key,
        eventId,
        areaId,
        slot,
        leaseId,
        createRevision,
        state: value.state,
        owner:
          value.state === 'hold'
            ? keyspace.basket.key(value.terminalId, value.basketId)
            : keyspace.order.key(value.orderId),
        ticketType: shared(value.ticketType),
        priceType: shared(value.priceType),
      })
  }),

  noteOf(keyspace.wish, ({ key, value: { orderId } }, { facts }) => {
    if (orderId) facts.offers.set(key, orderId)
  }),

  noteOf(keyspace.pickup, ({ value: { orderId, why } }, { facts }) => {
    if (why) facts.leftOrders.push(orderId)
  }),

  noteOf(keyspace.lent, ({ key, parts: [eventId = ''] }, { facts, shared }) => {
    facts.lent.set(key, shared(eventId))
  }),
  noteOf(keyspace.envelope, ({ key, value }, { facts }) => void facts.papers.set(key, value.orderId)),
  noteOf(keyspace.blank, ({ key, value }, { facts }) => void facts.papers.set(key, value.orderId)),

  noteOf(keyspace.basket, ({ key, value: { lines, currency }, leaseId }, book) => {
    const keeps = lines.map(line => lineOf(line, book))
    const byHand = byHandOf(lines)
    book.facts.baskets.set(key, { key, claimState: 'hold', keeps, byHand, currency, leaseId })
  }),

  noteOf(keyspace.order, function* (read, book) {
    const { key, value } = read
    if (value.status === 'abandoned') book.facts.tombstones.add(key)
    else {
      const order: DecodedRecord<StoredOrder> = { ...read, value }
      yield* violationsOf(orderRules, order)
      book.facts.orders.set(key, orderOf(order, book))
      noteShiftCash(value, book.facts)
      noteIntents(key, value, book.facts)
      for (const { code, priceMinor, returnedIn } of value.status === 'sold' ? (value.goods ?? []) : [])
        if (code !== undefined && !returnedIn) book.facts.giftsSold.push({ key, code, priceMinor })
      // Audit records are read before orders.
      const { orderSums } = book.facts.drawers
      // If an order's status is unknown, only the release that wrote the order can calculate its takings.
      if (value.status === 'other') orderSums.delete(key)
      if (orderSums.has(key)) addTo(orderSums, key, -1, moneyOf(value))
    }
  }),
]

function lineOf(
  { eventId, areaId, slot, ticketType, priceType }: TicketLine,
  { shared }: Notebook,
): AuditTicketLine {
  return {
    eventId: shared(eventId),
    areaId: shared(areaId),
    slot,
    ticketType: shared(ticketType),
    priceType: shared(priceType),
  }
}

/** The state of an order's claims, or undefined if the order owns no places. */
const claimStates: Record<StoredOrder['status'], AuditClaimOwner['claimState'] | undefined> = {
  paying: 'reservation',
  reserved: 'reservation',
  sold: 'sale',
  released: undefined,
  void: undefined,
  other: 'sale',
}

function orderOf({ key, value, createRevision }: DecodedRecord<StoredOrder>, book: Notebook): AuditOrder {
  const { orderId, number, status, terminalId, buyer, startedAt, currency, totalMinor } = value
  const exchangedMinor = (value.exchanges ?? []).reduce(
    (sum, { differenceMinor }) => sum + differenceMinor,
    0,
  )
  const lines = value.lines.map(line => lineOf(line, book))
  const claimState = claimStates[status]
  return {
    key,
    createRevision,
    orderId,
    number,
    status,
    terminalId,
    buyer,
    isListedWithoutEvent: value.isListedWithoutEvent,
    hasOldPrices: value.lines.some(line => line.oldPrice),
    startedAt,
    currency,
    totalMinor,
    lines,
    soldBy: value.settledBy ?? terminalId,
    soldForMinor: totalMinor - exchangedMinor,
    keptMinor: keptMinorOf(value),
    claimState: claimState ?? 'sale',
    keeps: claimState ? withoutReturned(lines, value.refunds) : [],
    byHand: byHandOf(value.lines),
    steps: recordedSteps(value).map(({ terminalId: at, record, action, operationId }) => ({
      recordKey: recordKeyOf(at, record),
      action: book.shared(action),
      operationId,
    })),
    operations: value.operations,
    receipts: [
      ...receiptsOf(value.payments.filter(payment => !payment.isCreditTakenBack)),
      // Credit that moves from one gift card to another has a single receipt.
      ...receiptsOf([...value.refunds, ...value.payments.filter(payment => payment.isCreditTakenBack)]),
    ],
    invoice: value.invoice?.number,
    vouchers: vouchersOf(value),
    giftPayments: giftPaymentsOf(value),
  }
}

/** A step is allowed to lack its audit record only if a recovery follows it. The recovery's own record is checked. */
function recordedSteps({ steps = [] }: StoredOrder) {
  const recovery = steps.findLastIndex(({ action }) => action === 'brought-back')
  return steps.filter(({ isRecordLost }, n) => !isRecordLost || n >= recovery)
}

function keptMinorOf({ status, payments, refunds }: StoredOrder): number {
  if (status !== 'sold' && status !== 'void' && status !== 'other') return 0
  const taken = payments.map(payment => (payment.status === 'captured' ? payment.amountMinor : 0))
  const returned = refunds.map(refund => (refund.status === 'due' ? 0 : -refund.amountMinor))
  return [...taken, ...returned].reduce((sum, minor) => sum + minor, 0)
}

const byHandOf = (lines: readonly TicketLine[]) =>
  lines.flatMap(({ repriced }) =>
    repriced ? [{ approvedBy: repriced.approvedBy, reason: repriced.reason }] : [],
  )

/** The lines whose places were not refunded. This includes a place that was refunded and then bought again. */
function withoutReturned(lines: AuditTicketLine[], refunds: StoredOrder['refunds']): AuditTicketLine[] {
  if (refunds.length === 0) return lines
  const nameOf = ({ eventId, areaId, slot }: Pick<AuditTicketLine, 'eventId' | 'areaId' | 'slot'>) =>
    [eventId, areaId, slot].join()
  const returned = new Map<string, number>()
  for (const place of refunds.flatMap(refund => refund.lines))
    returned.set(nameOf(place), (returned.get(nameOf(place)) ?? 0) + 1)
  return lines.filter(line => {
    const times = returned.get(nameOf(line)) ?? 0
    returned.set(nameOf(line), times - 1)
    return times <= 0
  })
}

/** All money moved in one step shares one receipt, however many parts it has. */
function receiptsOf(moved: readonly { receipt?: string | undefined }[]): string[] {
  return [...new Set(moved.flatMap(({ receipt }) => receipt ?? []))]
}

/**
 * The amounts debited from gift cards. Credits are negative. Pending amounts are included, because a gift card that is
 * combined with a card terminal payment is debited as soon as that payment begins.
 */
function giftPaymentsOf({ payments, refunds }: StoredOrder): AuditOrder['giftPayments'] {
  const taken = payments.filter(
    ({ method, status }) => method === 'gift' && ['pending', 'captured'].includes(status),
  )
  const credited = refunds.filter(({ method }) => method === 'gift')
  return [
    ...taken.map(({ reference = '', amountMinor }) => ({ code: reference, amountMinor })),
    ...credited.map(({ reference = '', amountMinor }) => ({ code: reference, amountMinor: -amountMinor })),
  ]
}

function vouchersOf({ discounts, payments }: StoredOrder): string[] {
  const paidWith = payments.filter(({ method, status }) => method === 'voucher' && status === 'captured')
  return [
    ...new Set([
      ...discounts.flatMap(({ code }) => code ?? []),
      ...paidWith.flatMap(({ reference }) => reference ?? []),
    ]),
  ]
}

/** The key of a terminal's audit record, with the number padded to ten digits. */
const recordKeyOf = (terminalId: string, n: number) =>
  keyspace.audit.key(terminalId, String(n).padStart(10, '0'))
