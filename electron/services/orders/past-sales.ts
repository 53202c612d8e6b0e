import type { AuditAction } from '#shared/contract/actions'
import type { Posting } from '#shared/drawers/posting'
import { numberText } from '#shared/orders/numbers'
import { type Order, type TicketLine, ticketsMinor } from '#shared/orders/order'
import type { BulkEntry } from '../../cluster/etcd/bulk'
import { keyspace, type Sequences } from '../../data/keyspace'
import { auditPart, chainHash, chainStart, numbersOf } from '../../data/keyspace/audit-chain'
import { writeOrder } from './write-order'

/** A till's sequences and audit chain, built up as if sale by sale. */
export interface TillAuditChain {
  readonly terminalId: string
  /** The current sequences. A caller that takes a number directly must update them. */
  readonly state: Sequences
  /** The next order number, such as `F01-000123`. Numbers start at 1 and have no gaps. */
  nextOrder(): string
  /** The next receipt number, such as `F01-R000123`. Numbers start at 1 and have no gaps. */
  nextReceipt(): string
  /** The next record in the chain. */
  record(what: { at: string; actor: string; subject: string; posting?: Posting } & AuditAction): BulkEntry
  /** The `ledger:` entry with the current numbers. */
  sequences(): BulkEntry
}

/** Opens a till's books, continuing from `sequences`. If that is omitted, the till has never sold anything. */
export function openBooks(terminalId: string, sequences?: Sequences): TillAuditChain {
  const state = { lastOrder: 0, lastReceipt: 0, lastAudit: 0, auditHash: chainStart, ...sequences }
  return {
    terminalId,
    state,
    nextOrder: () => numberText(terminalId, 'order', ++state.lastOrder),
    nextReceipt: () => numberText(terminalId, 'receipt', ++state.lastReceipt),
    record(what) {
      const numbers = numbersOf(state)
      const record = { n: ++state.lastAudit, terminalId, ...what, numbers, previousHash: state.auditHash }
      const hash = chainHash(record)
      state.auditHash = hash
      return {
        key: keyspace.audit.key(terminalId, auditPart(record.n)),
        value: keyspace.audit.encode({ ...record, hash }),
      }
    },
    sequences: () => ({ key: keyspace.ledger.key(terminalId), value: keyspace.ledger.encode(state) }),
  }
}

/** A paid sale in the past. Times are instants, as in the domain; the total is the sum of the lines. */
export interface PastSale {
  orderId: string
  startedAt: string
  settledAt: string
  seller: string
  sellerName: string
  buyer?: string | undefined
  currency: string
  /** All for the same event. */
  lines: TicketLine[]
  /** A cash payment stores the amount tendered. A card payment stores the card's last digits. */
  paid:
    | { method: 'cash'; tenderedMinor: number }
    | { method: 'card'; cardLastFour: string }
    | { method: 'other' }
  imported?: Order['imported']
}

/** Every entry that a paid sale writes to the keyspace, except the sequences, which the caller writes once at the end. */
export function saleEntries(books: TillAuditChain, sale: PastSale): BulkEntry[] {
  const totalMinor = ticketsMinor(sale.lines)
  const order: Order = {
    orderId: sale.orderId,
    number: books.nextOrder(),
    status: 'sold',
    terminalId: books.terminalId,
    seller: sale.seller,
    sellerName: sale.sellerName,
    ...(sale.buyer && { buyer: sale.buyer }),
    startedAt: sale.startedAt,
    settledAt: sale.settledAt,
    currency: sale.currency,
    lines: sale.lines,
    discounts: [],
    fees: [],
    taxes: [],
    totalMinor,
    payments: [
      {
        paymentId: `${sale.orderId}.1`,
        status: 'captured',
        amountMinor: totalMinor,
        ...sale.paid,
        receipt: books.nextReceipt(),
        at: sale.settledAt,
      },
    ],
    refunds: [],
    operations: [],
    ...(sale.imported && { imported: sale.imported }),
  }
  return [
    ...orderEntries(order),
    books.record({
      at: sale.settledAt,
      actor: sale.seller,
      action: 'sale',
      subject: keyspace.order.key(order.orderId),
      detail: { number: order.number, totalMinor, currency: order.currency, tickets: order.lines.length },
    }),
  ]
}

/** The keys and values of a new order, its claims and its indexes. */
export const orderEntries = (order: Order): BulkEntry[] =>
  writeOrder(undefined, order).flatMap(op => (op.op === 'put' ? { key: op.key, value: op.value } : []))
