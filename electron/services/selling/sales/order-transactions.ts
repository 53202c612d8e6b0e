import { withPartyShares } from '#shared/events/price-terms'
import { withStepBooked } from '#shared/orders/entries/index'
import type { Invoice } from '#shared/orders/invoice'
import { numberText } from '#shared/orders/numbers'
import type { Order, TicketLine } from '#shared/orders/order'
import { withShares } from '#shared/orders/order-rules'
import { withMethodsCopied } from '#shared/orders/own-methods'
import { withCashRounded } from '#shared/selling/cash'
import { type Charges, charged, type SaleTerms } from '#shared/selling/charges'
import type { Collector } from '#shared/selling/collector'
import type { Op, Txn, TxnResult } from '../../../cluster/etcd/model'
import { absent, get, packed, remove, unchanged } from '../../../cluster/etcd/txn'
import { keyspace, type Sequences } from '../../../data/keyspace'
import { ownMethodsOf } from '../../../data/replica'
import type { AuditLog, SequencesSnapshot } from '../../../terminal/audit-log'
import { storesEntries, writeOrder, writeTombstone } from '../../orders'
import { onSale, ticketTypeKey } from '../baskets/transactions'
import { withAsked } from '../changes/asked-cards'
import type { Other } from '../changes/step-plan'
import { type CollectionTender, paymentsOf } from '../changes/tenders'
import { type OneOf, oneOf } from '../places/best-transaction'
import type { PlaceChoice } from '../places/choose'
import { type PostingOptions, posted, shiftFor } from '../posting'

type OrderPostingOptions = PostingOptions & { auditLog: AuditLog }

/*
 * Builds the transactions that create an order. Each checks that the order is absent. It also compares the places'
 * previous owner, and the sequences that supply the order's numbers.
 */

/**
 * The kind of order to create. `sold` is paid immediately. `reserved` is held for its customer until a set time, or until
 * an invoice is paid. `paying` awaits a card device's final result, and never releases its places automatically.
 */
export type Making =
  | {
      status: 'sold'
      payments: readonly CollectionTender[]
      guest?: Pick<Order, 'customerName' | 'guestOf' | 'isForCollection' | 'note'>
    }
  | { status: 'paying'; payments: readonly CollectionTender[] }
  | {
      status: 'reserved'
      until: string
      customerName?: string | undefined
      customerPhone?: string | undefined
      /** The fields that tickets inherit from the reservation they were split off from. */
      keeps?: Partial<Order>
    }
  | { status: 'reserved'; invoice: Pick<Invoice, 'dueAt' | 'buyer'> }

export interface SaleDetails extends SaleTerms {
  orderId: string
  terminalId: string
  seller: string
  sellerName: string
  callId?: string | undefined
  isForGuest?: boolean | undefined
  /** Who approved the sale's comps. */
  approvedBy?: string | undefined
  buyer?: string | undefined
  isListedWithoutEvent?: boolean
  collector?: Collector | undefined
  blank?: Pick<Order, 'blank' | 'blankOf' | 'blankTicket'>
  language?: string | undefined
  startedAt: string
  at: string
  currency: string
  lines: readonly TicketLine[]
  goods?: Order['goods']
  making: Making
  discounts: Order['discounts']
  /** The venue's fees, taxes and cash rounding. */
  charges: Charges
  /** The gift cards and vouchers that the transaction compares and writes, besides the order, sequences and basket. */
  others: readonly Other[]
  also?: Op[] | undefined
}

const actions = { sold: 'sale', paying: 'payment-begun', reserved: 'reservation' } as const

/** The audit action for creating an order. */
export const actionOf = (making: Making) => ('invoice' in making ? 'invoice-issued' : actions[making.status])

/** The audit detail for a new order. The name search uses it to find out which sales have a name. */
export const saleDetail = ({
  number,
  totalMinor,
  currency,
  lines,
  invoice,
  isForCollection,
  blank: manualTicket,
}: Order) => ({
  number,
  totalMinor,
  currency,
  tickets: lines.length,
  ...(invoice && { invoice: invoice.number }),
  ...(isForCollection && { isForCollection }),
  ...(manualTicket && { blank: manualTicket }),
})

/** Builds the order for `sale` with the terminal's next numbers, and returns it with the updated sequences. */
export function numbered(sale: SaleDetails, sequences: Sequences): { order: Order; sequences: Sequences } {
  const { orderId, terminalId, seller, sellerName, buyer, startedAt, at, currency, making } = sale
  const lastReceipt = sequences.lastReceipt + (making.status === 'sold' ? 1 : 0)
  const invoice = 'invoice' in making ? invoiceOf(making) : undefined
  const next = {
    ...sequences,
    lastOrder: sequences.lastOrder + 1,
    lastReceipt,
    ...(invoice && { lastInvoice: (sequences.lastInvoice ?? 0) + 1 }),
  }
  const { discounts, channel = 'counter', taxExemption } = sale
  const tickets = withShares(sale.lines, discounts)
  const { lines, goods, fees, taxes, totalMinor } = charged({ ...sale, lines: tickets }, sale.charges)
  const hasExtras = [...lines, ...(goods ?? [])].some(({ extras }) => extras)
  const receipt = numberText(terminalId, 'receipt', lastReceipt)
  const order: Order = {
    orderId,
    number: numberText(terminalId, 'order', next.lastOrder),
    status: making.status,
    terminalId,
    seller,
    sellerName,
    startedAt,
    currency,
    ...(buyer !== undefined && { buyer }),
    ...(sale.isListedWithoutEvent && { isListedWithoutEvent: true }),
    ...(sale.callId && { callId: sale.callId }),
    ...(sale.isForGuest && { isForGuest: true }),
    ...(sale.language && { language: sale.language }),
    ...(making.status === 'sold' && { settledAt: at }),
    ...('until' in making && { reservedUntil: making.until }),
    ...('customerName' in making && making.customerName && { customerName: making.customerName }),
    ...('customerPhone' in making && making.customerPhone && { customerPhone: making.customerPhone }),
    ...(sale.collector && { ...sale.collector, isForCollection: true }),
    ...sale.blank,
    ...(invoice && { invoice }),
    ...('guest' in making && making.guest),
    ...(hasExtras && channel !== 'counter' && { channel }),
    ...(hasExtras && taxExemption && { taxExemption }),
    lines,
    ...(goods && { goods }),
    discounts,
    fees,
    taxes,
    totalMinor,
    payments:
      making.status === 'reserved' ? [] : paymentsOf(making.payments, orderId, moneyOf(making.status)),
    refunds: [],
    operations: [],
    ...('keeps' in making && making.keeps),
  }
  return { order: withCashRounded(order, sale.charges), sequences: withAsked(next, terminalId, order) }

  function invoiceOf({ invoice: { dueAt, buyer: to } }: Extract<Making, { invoice: unknown }>): Invoice {
    const number = numberText(terminalId, 'invoice', (sequences.lastInvoice ?? 0) + 1)
    return { number, issuedAt: at, dueAt, buyer: to }
  }

  function moneyOf(status: 'sold' | 'paying') {
    return status === 'sold'
      ? { status: 'captured' as const, receipt, at }
      : { status: 'pending' as const, askedAt: terminalId, at }
  }
}

function saleOps(
  options: OrderPostingOptions,
  latest: SequencesSnapshot,
  sale: SaleDetails,
): { order: Order; sequences: Sequences; ops: Op[] } {
  const made = numbered(sale, latest.sequences)
  const shift = shiftFor(options, made.sequences, { after: made.order })
  const entries = storesEntries(options.replica.state) && { entries: [] }
  const named = withMethodsCopied(made.order, ownMethodsOf(options.replica.state))
  const after = withStepBooked({ ...named, ...entries, ...(shift && { shift }) })
  const hasReceipt = after.status === 'sold'
  const { order, sequences: moved, posting } = posted(options, made.sequences, { after, shift, hasReceipt })
  const key = keyspace.order.key(sale.orderId)
  const { ops, sequences } = options.auditLog.record(moved, {
    posting,
    actor: sale.seller,
    action: actionOf(sale.making),
    subject: key,
    detail: { ...saleDetail(order), ...(sale.approvedBy && { approvedBy: sale.approvedBy }) },
  })
  const others = sale.others.flatMap(other => other.ops)
  return { order, sequences, ops: [...writeOrder(undefined, order), ...others, ...(sale.also ?? []), ...ops] }
}

/** A transaction that creates an order. */
export interface SaleTxn {
  txn: Txn
  /** The order and the updated sequences, given the transaction's result; undefined if it failed. */
  made(result: TxnResult): { order: Order; sequences: Sequences } | undefined
}

/**
 * Turns a basket into an order. A sale of goods alone has no basket. On failure, reads back the order, the sequences, the
 * basket and the keys in `others`.
 */
export function commitTxn(
  options: OrderPostingOptions,
  latest: SequencesSnapshot,
  sale: SaleDetails,
  basket?: { key: string; modRevision: number },
): SaleTxn {
  const { auditLog } = options
  const { ops, ...made } = saleOps(options, latest, sale)
  const orderKey = keyspace.order.key(sale.orderId)
  const compared = basket ? [basket, ...sale.others] : sale.others
  const txn = packed({
    compare: [
      absent(orderKey),
      unchanged(auditLog.key, latest.modRevision),
      ...compared.map(other => unchanged(other.key, other.modRevision)),
    ],
    success: basket ? [...ops, remove(basket.key)] : ops,
    failure: [get(orderKey), get(auditLog.key), ...compared.map(other => get(other.key))],
  })
  return { txn, made: ({ succeeded }) => (succeeded ? made : undefined) }
}

/** A sale of available places. Also exposes the requested places, and which alternative was taken. */
export type SellOneOf = SaleTxn & Pick<OneOf, 'asked' | 'taken'>

/**
 * Sells the first available set in `alternatives` in one step. All the sets cost the same. On failure, reads back the
 * order, the sequences, the ticket types, the keys in `others` and the claims of `asked`, in that order.
 */
export function sellAtOnceTxn(
  options: OrderPostingOptions,
  latest: SequencesSnapshot,
  sale: Omit<SaleDetails, 'lines'>,
  { alternatives, needs, ticketTypes }: Pick<PlaceChoice, 'alternatives' | 'needs' | 'ticketTypes'>,
): SellOneOf {
  const { auditLog } = options
  const sales = alternatives.map(lines =>
    memoized(() => saleOps(options, latest, { ...sale, lines: withPartyShares(lines) })),
  )
  const orderKey = keyspace.order.key(sale.orderId)
  const { txn, asked, taken } = oneOf({
    alternatives,
    needs,
    compare: [
      absent(orderKey),
      unchanged(auditLog.key, latest.modRevision),
      ...onSale(ticketTypes),
      ...sale.others.map(other => unchanged(other.key, other.modRevision)),
    ],
    reads: [
      orderKey,
      auditLog.key,
      ...ticketTypes.map(type => ticketTypeKey(type.value)),
      ...sale.others.map(other => other.key),
    ],
    write: (_, index) => sales[index]?.().ops ?? [],
  })
  return { txn, asked, taken, made: result => sales[taken(result) ?? -1]?.() }
}

/** Computes an alternative on first use, so that those that do not fit in the transaction are never computed. */
function memoized<T>(make: () => T): () => T {
  let made: { value: T } | undefined
  return () => {
    made ??= { value: make() }
    return made.value
  }
}

/** Abandons an order, so that even a very late copy of its commit cannot create it. On failure, reads back the order. */
export function tombstoneTxn(orderId: string, terminalId: string, at: string): Txn {
  const key = keyspace.order.key(orderId)
  return {
    compare: [absent(key)],
    success: [writeTombstone(orderId, terminalId, at)],
    failure: [get(key)],
  }
}
