import { hash } from 'node:crypto'
import { v7 } from 'uuid'
import type { TicketLine } from '#shared/orders/order'
import { put } from '../../../cluster/etcd/txn'
import { claimKey, keyspace, type Sequences } from '../../../data/keyspace'
import type { StoredImport } from '../../../data/keyspace/imports'
import { openBooks, type PastSale, saleEntries } from '../../orders'
import type { ShopOffer, ShopSale } from '../file/shop'
import { noneUnder, type Unit } from './batches'
import type { VenueImportTerms } from './terms'

/** The largest order that fits in one transaction. A larger purchase is split into several orders. */
const orderAtMost = { tickets: 2_000, types: 90 }
const dayMs = 86_400_000
const seller = 'TickETCD'

/**
 * Converts the sales to orders at the import's own till, in date order. The same file and import record always produce
 * the same orders, so orders that `sequences` already counts are skipped.
 */
export function* orderUnits(
  sales: readonly ShopSale[],
  record: StoredImport,
  sequences?: Sequences,
): Generator<Unit> {
  const books = openBooks(record.importId, sequences)
  let skipped = 0
  for (const sale of pastSales(sales, record)) {
    if (skipped++ < (sequences?.lastOrder ?? 0)) continue
    const firsts = sale.lines.filter((line, n) => line.areaId !== sale.lines[n - 1]?.areaId)
    yield {
      guards: firsts.map(line => noneUnder(keyspace.claim.prefix(line.eventId, line.areaId), claimKey(line))),
      ops: [...saleEntries(books, sale), books.sequences()].map(({ key, value }) => put(key, value)),
    }
  }
}

function* pastSales(
  sales: readonly ShopSale[],
  { importId, startedAt, terms }: StoredImport,
): Generator<PastSale> {
  // TickETCD's generator produces future purchase dates. Backdate those sales so that they do not count towards today or
  // later.
  const nowMs = Date.parse(startedAt)
  const dated = sales.map(sale => {
    const saidMs = sale.purchase?.date.atMs ?? Math.min(sale.event.date.atMs, nowMs - dayMs)
    return { sale, atMs: saidMs > nowMs ? nowMs - dayMs : saidMs }
  })
  const taken = new Map<ShopOffer, number>()
  let count = 0
  for (const { sale, atMs } of dated.sort((a, b) => a.atMs - b.atMs)) {
    const { purchase } = sale
    const at = new Date(atMs).toISOString()
    for (const lines of inOrders(linesOf(sale, taken, terms)))
      yield {
        orderId: v7({ msecs: atMs, random: hash('sha256', `${importId} ${nowMs} ${count++}`, 'buffer') }),
        startedAt: at,
        settledAt: at,
        seller,
        sellerName: seller,
        buyer: purchase?.buyer.username,
        currency: terms.currency,
        lines,
        // The money did not pass through this venue's drawers, card terminals or accounts.
        paid: { method: 'other' },
        imported: purchase && { date: purchase.date.text, n: purchase.n },
      }
  }
}

/** Assigns the next available slots. */
function* linesOf(
  { event, tickets }: ShopSale,
  taken: Map<ShopOffer, number>,
  terms: VenueImportTerms,
): Generator<TicketLine> {
  const eventStart = new Date(event.date.atMs).toISOString()
  for (const { offer, quantity } of tickets) {
    const first = taken.get(offer) ?? 0
    taken.set(offer, first + quantity)
    for (let slot = first; slot < first + quantity; slot++)
      yield {
        eventId: event.eventId,
        areaId: offer.type,
        slot,
        areaName: offer.name,
        placeLabel: offer.name,
        eventName: event.name,
        eventStart,
        ticketType: offer.type,
        ticketName: offer.name,
        priceType: terms.priceType,
        priceName: terms.priceName,
        priceMinor: offer.price,
      }
  }
}

function* inOrders(all: Iterable<TicketLine>): Generator<TicketLine[]> {
  let lines: TicketLine[] = []
  let types = 0
  for (const line of all) {
    if (lines.length === orderAtMost.tickets || types === orderAtMost.types) {
      yield lines
      lines = []
      types = 0
    }
    if (line.areaId !== lines.at(-1)?.areaId) types++
    lines.push(line)
  }
  yield lines
}
