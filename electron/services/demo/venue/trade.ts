import { v7 } from 'uuid'
import { likelyTenders } from '#shared/base/money'
import type { AuditAction } from '#shared/contract/actions'
import { keptExtrasMinor } from '#shared/orders/extras'
import type { Invoice } from '#shared/orders/invoice'
import type { Order, TicketLine } from '#shared/orders/order'
import { withLinesInstead, withShares } from '#shared/orders/order-rules'
import { sum } from '#shared/orders/worth'
import { channelOf, charged } from '#shared/selling/charges'
import { shopSeller } from '#shared/shop/seller'
import { keyspace } from '../../../data/keyspace'
import { actionOf, type CollectionTender, type Making, numbered, placeOf, saleDetail } from '../../selling'
import type { DemoTill } from './content'
import { type DemoStepContext, type Office, occasionAt, type ScheduledDemoAction } from './office'
import type { Random } from './random'

/** A customer's visit to the box office, and what they buy. */
export interface DemoVisit {
  orderId: string
  till: DemoTill
  startedMs: number
  atMs: number
  buyer: string | undefined
  lines: TicketLine[]
  goods?: Order['goods']
  discounts: Order['discounts']
  /** `notes`, in [0, 1), selects which of the likely amounts the customer hands over. */
  pays: { method: 'cash'; notes: number } | { method: 'card'; cardLastFour: string }
  /** The customer has paid by phone and will collect the tickets. */
  collects?: boolean
  /** The customer is on a guest list. */
  guest?: { customerName: string; guestOf: string; isForCollection: true }
  /** The customer reserves without paying, or is sent an invoice. */
  reserves?:
    | { until: string; customerName: string; customerPhone: string }
    | { invoice: Pick<Invoice, 'dueAt' | 'buyer'> }
}

/** Turns the visit into an order, built and numbered as a till would do it. */
export function sale(visit: DemoVisit): ScheduledDemoAction {
  const { orderId, till, startedMs, atMs, buyer, lines, goods, discounts, reserves } = visit
  const occasion = occasionAt(till, atMs)
  const { terminalId, at, by: seller } = occasion
  return {
    at,
    happen(office) {
      const { users, people, venue, charges } = office.demo
      const isOnline = seller === shopSeller
      const sellerName = isOnline
        ? 'Online shop'
        : (users.find(({ username }) => username === seller)?.name ?? seller)
      const taxExemption = people.known.find(({ username }) => username === buyer)?.taxExemption
      const channel = isOnline || visit.collects ? channelOf(seller, true) : undefined
      const bought = { buyer, currency: venue.currency, lines, goods, discounts, channel, taxExemption }
      const { totalMinor } = charged({ ...bought, lines: withShares(lines, discounts) }, charges)
      const payments = [tenderOf(visit, totalMinor, venue.currency)]
      const making: Making = reserves
        ? { status: 'reserved', ...reserves }
        : { status: 'sold', payments, ...(visit.guest && { guest: visit.guest }) }
      const made = {
        orderId,
        terminalId,
        seller,
        sellerName,
        startedAt: new Date(startedMs).toISOString(),
        at,
      }
      recordComps(office, occasion, visit)
      const { state } = office.booksOf(terminalId)
      const { order, sequences } = numbered(
        { ...made, ...bought, making, charges, others: [], ...(visit.collects && { collector: {} }) },
        state,
      )
      Object.assign(state, sequences)
      const after = { ...order, ...(state.shift && { shift: state.shift }) }
      office.recordOrder(occasion, { after }, { action: actionOf(making), detail: saleDetail(order) })
    },
  }
}

/** A till records comps before it completes the sale. */
function recordComps(office: Office, occasion: DemoStepContext, { orderId, lines }: DemoVisit): void {
  const given = lines.flatMap(({ repriced }) => repriced ?? [])
  if (!given[0]) return
  const { reason, approvedBy } = given[0]
  const fromMinor = sum(given.map(({ listedMinor }) => listedMinor))
  const detail = {
    operationId: orderId,
    reason,
    approvedBy,
    places: given.length,
    fromMinor,
    toMinor: 0,
    currency: office.demo.venue.currency,
  }
  office.record(occasion, {
    subject: keyspace.basket.key(occasion.terminalId, orderId),
    action: 'comp',
    detail,
  })
}

function tenderOf({ pays }: DemoVisit, amountMinor: number, currency: string): CollectionTender {
  if (pays.method === 'card') return { ...pays, amountMinor }
  const sums = [amountMinor, ...likelyTenders(amountMinor, currency)]
  const tenderedMinor = sums[Math.floor(pays.notes * sums.length)] ?? amountMinor
  return { method: 'cash', amountMinor, tenderedMinor }
}

/** A later step on an order, with where and when it happens. */
interface DemoOrderStep {
  orderId: string
  till: DemoTill
  atMs: number
  random: Random
}

/** Returns all of an order's tickets and refunds the original payment method. */
export const refund = (step: DemoOrderStep, reason: string): ScheduledDemoAction =>
  stepOn(step, (order, { operationId, at, by, terminalId }, office) => {
    const { totalMinor, lines, payments, currency } = order
    const amountMinor = totalMinor - sum(lines.map(keptExtrasMinor))
    const method = payments[0]?.method ?? 'cash'
    const receipt = office.booksOf(terminalId).nextReceipt()
    const back = { refundId: `${operationId}.1`, operationId, method, amountMinor, receipt, at, by, reason }
    return {
      order: { ...order, refunds: [{ ...back, lines: lines.map(placeOf) }] },
      action: 'refund',
      detail: { number: order.number, operationId, amountMinor, currency, method, tickets: lines.length },
    }
  })

/** Exchanges all of an order's tickets for others at the same price. */
export const exchange = (step: DemoOrderStep, instead: TicketLine[]): ScheduledDemoAction =>
  stepOn(step, (order, { operationId, at, by }) => {
    const { number, lines: from, currency } = order
    const exchanges = [{ operationId, from, to: instead.map(placeOf), differenceMinor: 0, at, by }]
    return {
      order: { ...order, ...withLinesInstead(order, from, instead), exchanges },
      action: 'exchange',
      detail: { number, operationId, differenceMinor: 0, currency, from: from.length, to: instead.length },
    }
  })

type DemoStepPlanner = (
  order: Order,
  occasion: DemoStepContext & { operationId: string },
  office: Office,
) => { order: Order } & AuditAction

function stepOn({ orderId, till, atMs, random }: DemoOrderStep, plan: DemoStepPlanner): ScheduledDemoAction {
  const occasion = occasionAt(till, atMs)
  const operationId = v7({ msecs: atMs, random: random.bytes(16) })
  return {
    at: occasion.at,
    happen(office) {
      const before = office.orders.get(orderId)
      if (!before) throw new Error(`resources/demo: an order is changed at ${occasion.at}, before its sale`)
      const { order, ...action } = plan(before, { ...occasion, operationId }, office)
      const { lastAudit, shift } = office.booksOf(till.terminalId).state
      const steps = [{ operationId, action: action.action, ...occasion, record: lastAudit + 1, shift }]
      const after = { ...order, operations: [operationId], steps }
      office.recordOrder(occasion, { before, after, operationId }, action)
    },
  }
}
