import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { pricesForPromoters } from '#shared/events/outsider-prices'
import { isSoldBy } from '#shared/events/sold-by'
import type { Order } from '#shared/orders/order'
import type { QuotaOrder, QuotaPart } from '#shared/promoters/contract'
import { agencyOf, type BlockWhy } from '#shared/selling/block'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { keyspace, prefixEnd } from '../../data/keyspace'
import type { EventInventory } from '../../data/replica'
import { placeAt, type ReplicaState } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { found } from '../../terminal/edit-record'
import { isUnanswered } from '../../terminal/refusing'
import type { Uses } from '../../terminal/uses'
import { outcomeOf, readOrders } from '../orders'
import type { Unattended } from '../selling'

export interface QuotaOptions extends Uses<'connection' | 'replica' | 'clock' | 'log'> {
  unattended(): Promise<Unattended>
  /** Aborts when the till stops. */
  signal: AbortSignal
}

const dueInMs = 14 * 86_400_000

export const isPromoters = (why: BlockWhy | undefined, { event }: EventInventory): boolean =>
  why?.kind === 'quota' && !agencyOf(why, event?.value ?? {})

/** The promoter's quota for an event, with the tickets that can be sold from it. */
export function quotaOf(state: ReplicaState, eventId: string): QuotaPart[] {
  const inventory = state.inventories.get(eventId)
  if (!inventory) return []
  const types = [...inventory.ticketTypes.values()].map(({ value }) => value).sort((a, b) => a.rank - b.rank)
  return [...inventory.areas].flatMap(([areaId, { claims }]) => {
    const blocked = [...claims.blocks]
      .flatMap(
        ([slot, why]) => (isPromoters(why, inventory) && placeAt(state, inventory, { areaId, slot })) || [],
      )
      .sort((one, other) => one.slot - other.slot)
    return types.flatMap(type => {
      const [own, prices] = [blocked.filter(place => isSoldBy(type, place)), pricesForPromoters(type)]
      if (!own[0] || prices.length === 0) return []
      const places = own.map(({ slot, placeLabel }) => ({ slot, placeLabel }))
      return {
        areaId,
        areaName: own[0].area.name,
        ticketType: type.type,
        ticketName: type.name,
        places,
        prices,
      }
    })
  })
}

function shown({ number, status, invoice, lines, totalMinor }: Order): QuotaOrder[] {
  if (!invoice) return []
  const { dueAt, buyer } = invoice
  const places = lines.map(({ placeLabel }) => placeLabel)
  return [{ number, status, invoice: { number: invoice.number, dueAt, buyer }, places, totalMinor }]
}

async function ownOrder(
  { connection }: QuotaOptions,
  username: string,
  orderId: string,
): Promise<QuotaOrder[]> {
  const [found] = await readOrders(connection, [orderId])
  return found?.order.buyer === username ? shown(found.order) : []
}

/** The promoter's own invoiced orders for an event, newest first. */
export async function ordersOf(
  options: QuotaOptions,
  username: string,
  eventId: string,
): Promise<QuotaOrder[]> {
  const prefix = keyspace.purchase.prefix(username, eventId)
  const { kvs } = await options.connection.range(prefix, prefixEnd(prefix))
  const orders = kvs.map(kv => ownOrder(options, username, keyspace.purchase.read(kv).orderId))
  return (await Promise.all(orders)).flat().reverse()
}

/**
 * Moves places from the quota into a basket on the unattended terminal, and invoices the basket. If no invoice is
 * created, the places return to the quota as soon as the cluster responds.
 */
export async function sellFromQuota(
  options: QuotaOptions,
  seller: { username: string },
  event: Event,
  { orderId, eventId, areaId, slots, ticketType, priceType, priceMinor, to }: Input<'ownEvents', 'sell'>,
): Promise<QuotaOrder> {
  const { username } = seller
  const [made] = await ownOrder(options, username, orderId)
  if (made) return made
  if ((await outcomeOf(options.connection, orderId)) === 'given-up')
    throw new Refusal('ORDER_ABANDONED', { orderId })
  requirePrice(options.replica.state, event, { ticketType, priceType, priceMinor })
  const blocks = options.replica.state.inventories.get(eventId)?.areas.get(areaId)?.claims.blocks
  const isAgencys = (why: BlockWhy | undefined) => why && agencyOf(why, event)
  const places = slots.filter(slot => isAgencys(blocks?.get(slot))).map(slot => ({ eventId, areaId, slot }))
  if (places.length > 0) throw new Refusal('NOT_BLOCKED', { places })
  const terminal = await options.unattended()
  const { selling } = terminal
  // A person's name is stored only in their own record, so orders and claims use the event's `presenter`.
  const by = { username, name: event.presenter ?? '', approvedBy: undefined }
  const step = { operationId: orderId, basketId: orderId, orderId }
  const wanted = slots.map(slot => ({ eventId, areaId, slot, ticketType, priceType }))
  const back = () => putBack(terminal, by, orderId)
  await selling.blocks.unblockIntoBasket(by, { ...step, wanted, kind: 'quota' }).catch((error: unknown) => {
    if (isUnanswered(error)) later(options, orderId, back)
    throw error
  })
  try {
    const dueAt = new Date(options.clock.now() + dueInMs).toISOString()
    const { order } = await selling.invoice(by, { basketId: orderId, orderId, buyer: username, to, dueAt })
    return found(shown(order)[0], 'order', orderId)
  } catch (error) {
    if (isRefusal(error)) await back().catch(() => later(options, orderId, back))
    else later(options, orderId, back)
    throw error
  }
}

/** Keeps retrying in the background, so that the promoter does not have to wait. */
function later({ signal, log }: QuotaOptions, orderId: string, work: () => Promise<void>): void {
  untilAnswered(work, { signal }).catch((err: unknown) => {
    if (!signal.aborted)
      log.error(
        { 'event.action': 'quota-lost', 'order.id': orderId, err },
        'seats from an allocation will remain in a basket until it expires',
      )
  })
}

/** @throws Refusal `NOT_FOUND` for a price that promoters cannot sell, `PRICE_CHANGED` */
function requirePrice(
  { inventories }: ReplicaState,
  { eventId, currency }: Event,
  seen: { ticketType: string; priceType: string; priceMinor: number },
): void {
  const type = found(
    inventories.get(eventId)?.ticketTypes.get(seen.ticketType),
    'ticket type',
    seen.ticketType,
  )
  const price = pricesForPromoters(type.value).find(({ priceType }) => priceType === seen.priceType)
  const { priceMinor: actualMinor } = found(price, 'price', seen.priceType)
  if (actualMinor !== seen.priceMinor)
    throw new Refusal('PRICE_CHANGED', { expectedMinor: seen.priceMinor, actualMinor, currency })
}

/**
 * Cleans up after a failed sale from the quota. If no order was created, the basket is released, which returns the places
 * to the quota. The basket has the same id as the order.
 * @throws ClusterFailure, in which case the caller must retry
 */
async function putBack({ auditLog, selling }: Unattended, by: Actor, orderId: string): Promise<void> {
  // After these two calls, no delayed request can claim the places or create the order.
  await auditLog.settled()
  if ((await selling.settle(orderId))?.order.buyer === by.username) return
  await selling.release(orderId).catch((error: unknown) => {
    // Someone else has the basket now.
    if (!isRefusal(error)) throw error
  })
}
