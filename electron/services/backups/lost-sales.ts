import { Refusal, type RefusalData } from '#shared/contract/refusals'
import type { Input, Service } from '#shared/contract/service'
import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines, openCard } from '#shared/orders/order-rules'
import type { KeyValue } from '../../cluster/model'
import { absent, get, put, unchanged } from '../../cluster/txn'
import { claimKey, claimsOf, keyspace, purchasesOf, type StoredLostSale } from '../../keyspace'
import { placeAt, rivalsOf } from '../../replica'
import { instantOf } from '../../terminal/clock'
import type { Uses } from '../../terminal/uses'
import { orderKey, putOrder } from '../orders'
import { freeingTxn, keptFor } from '../selling'
import { bookedAgain } from './booked-again'

/** What people decide about sales that the cluster has forgotten. */
export type LostSales = Service<'backups', 'settleLost' | 'settleConflict' | 'bringBack'>

/** Each place that is not kept for the sale is compared, and a transaction carries 128 compares. */
const placesAtMost = 100

type LostSalesOptions = Uses<'connection' | 'replica' | 'book' | 'terminalId' | 'clock'>

export function createLostSales(options: LostSalesOptions): LostSales {
  const { connection, replica, book, terminalId, clock } = options

  const refuse = (why: RefusalData<'NOT_BROUGHT_BACK'>['why'], places: string[] = []) => {
    throw new Refusal('NOT_BROUGHT_BACK', { why, places })
  }

  /** The order's ticket types. A concurrent edit of the event or one of its areas rewrites them. */
  function ticketTypesOf({ lines }: Order) {
    const found = lines.map(({ eventId, areaId, slot, ticketType, priceType }) => {
      const house = replica.state.houses.get(eventId)
      const area = house?.areas.get(areaId)?.area?.value
      const type = house?.ticketTypes.get(ticketType)
      const isThere = area && (area.kind === 'seated' || slot < area.capacity)
      const isSold = type?.value.prices.some(price => price.priceType === priceType)
      if (!house?.event || house.event.value.status === 'cancelled' || !isThere || !type || !isSold)
        return refuse('event')
      return unchanged(keyspace.ticketType.key(eventId, ticketType), type.modRevision)
    })
    return [...new Map(found.map(compare => [compare.key, compare])).values()]
  }

  /** A performance that has moved to another plan may have lost the seat. */
  function isInHouse(line: TicketLine): boolean {
    const house = replica.state.houses.get(line.eventId)
    return house !== undefined && placeAt(replica.state, house, line) !== undefined
  }

  /** The keys of the claims that would keep a ticket from its place. */
  const claimsAgainst = (line: TicketLine) => [line, ...rivalsOf(replica.state, line)].map(claimKey)

  async function requireWhole(order: Order): Promise<void> {
    const isCoded =
      [...order.discounts, ...(order.goods ?? [])].some(({ code }) => code !== undefined) ||
      [...order.payments, ...order.refunds].some(({ method }) => method === 'gift' || method === 'voucher')
    if (isCoded) refuse('code')
    if (openCard(order)) refuse('card')
    // The till's ledger must have reached the order's number, or the till would give that number again.
    const kv = await connection.get(keyspace.ledger.key(order.terminalId))
    const lastOrder = kv ? keyspace.ledger.read(kv).lastOrder : 0
    if (lastOrder < Number(/\d+$/.exec(order.number)?.[0])) refuse('till')
  }

  return {
    async settleLost({ username: by }, step) {
      const { kv, lost } = await found(options, step)
      const settled = { at: instantOf(clock), by }
      const { succeeded } = await book.administer({
        operationId: step.operationId,
        ...(await freeingTxn(connection, kv, { ...lost, settled })),
        entry: { actor: by, action: 'lost-sale-settled', subject: kv.key, detail: { number: lost.number } },
      })
      if (!succeeded) throw new Refusal('EDITED_MEANWHILE', { what: lost.number })
    },

    async settleConflict({ username: by }, { operationId, changeId }) {
      const { conflict } = keyspace
      const kv = await connection.get(conflict.key(changeId))
      // Another till's journal may just have brought the change back.
      if (!kv || conflict.read(kv).settled) return
      const listed = conflict.edit(kv)
      await book.administer({
        operationId,
        compare: [unchanged(kv.key, kv.modRevision)],
        success: [put(kv.key, conflict.encode({ ...listed, settled: { at: instantOf(clock), by } }))],
        entry: { actor: by, action: 'conflict-settled', subject: kv.key, detail: { topic: listed.topic } },
      })
    },

    /** Recreates the order as its terminal remembers it, with the same number, so that its tickets stay valid. */
    async bringBack({ username: by }, { operationId, ...step }) {
      if (await book.wasAdministered(operationId)) return
      const { kv, lost } = await found(options, { operationId, ...step })
      const { order, number, action: lostStep, keepsPlaces: _until, ...rest } = lost
      if (!order || lostStep || lost.settled) throw new Refusal('EDITED_MEANWHILE', { what: number })
      await requireWhole(order)
      const claims = claimsOf(order)
      const kept = new Set((await keptFor(connection, lost)).map(({ key }) => key))
      const unkept = keptLines(order).filter(line => claims.has(claimKey(line)) && !kept.has(claimKey(line)))
      if (!unkept.every(isInHouse)) refuse('event')
      const others = unkept.flatMap(claimsAgainst)
      if (others.length > placesAtMost) refuse('group')
      const at = instantOf(clock)
      const settled = { at, by, broughtBack: true }
      const key = orderKey(order.orderId)
      const action = 'brought-back'
      const { succeeded, results } = await book.inTurn(async () => {
        const booked = await bookedAgain(options, order)
        return book.administerInTurn({
          operationId,
          ...(booked && { ledger: booked.ledger }),
          compare: [
            ...(booked?.compare ?? []),
            ...[unchanged(kv.key, kv.modRevision), absent(key)],
            ...others.map(absent),
            ...ticketTypesOf(order),
          ],
          success: [
            ...(booked?.success ?? []),
            put(kv.key, keyspace.lost.encode({ ...rest, number, order, settled })),
            ...[...claims, ...purchasesOf(order)].map(([key, text]) => put(key, text)),
          ],
          recorded(record) {
            // The audit records of the earlier steps were lost with the old cluster.
            const steps = [{ operationId, action, at, by, terminalId, record, shift: booked?.shift }]
            const operations = [...order.operations, operationId]
            return [putOrder({ ...order, operations, steps })]
          },
          failure: others.map(key => get(key)),
          entry: {
            actor: by,
            action,
            subject: key,
            detail: { number, operationId },
            posting: booked?.posting,
          },
        })
      })
      if (succeeded) return
      const taken = new Set(
        results.flatMap(result => (result.op === 'get' ? result.kvs : [])).map(({ key }) => key),
      )
      if (taken.size === 0) throw new Refusal('EDITED_MEANWHILE', { what: number })
      const places = unkept.filter(line => claimsAgainst(line).some(key => taken.has(key)))
      refuse(
        'taken',
        places.map(({ placeLabel }) => placeLabel),
      )
    },
  }
}

async function found(
  { connection }: LostSalesOptions,
  step: Input<'backups', 'settleLost'>,
): Promise<{ kv: KeyValue; lost: StoredLostSale }> {
  const kv = await connection.get(keyspace.lost.key(step.terminalId, step.lostId))
  if (!kv) throw new Refusal('NOT_FOUND', { what: 'lost sale', id: step.lostId })
  return { kv, lost: keyspace.lost.edit(kv) }
}
