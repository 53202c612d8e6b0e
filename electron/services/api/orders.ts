import type { ApiKey } from '#shared/api/api-keys'
import type { NewOrder } from '#shared/api/http/sales'
import { Refusal } from '#shared/contract/refusals'
import { salesEndMs } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import type { Unattended } from '../selling'
import type { ApiAttempt } from './calls'
import { fetchHold, hold, readHold, release } from './holds'
import { unapproved } from './keys'
import { orderFor } from './own-orders'
import { withStoredCodes } from './payments'
import { publishedInventory } from './programme'
import type { WithinShare } from './share'

/** `buyer` is called only if the order does not exist yet, because a retry may arrive after the customer has left. */
type OrderRequest = NewOrder & { buyer(): Promise<string | undefined>; withinShare: WithinShare }

/** Sells or reserves the places of a hold. If `tickets` is given, holds them first and releases them on a refusal. */
export async function makeOrder(
  terminal: Unattended,
  key: ApiKey,
  { callId }: ApiAttempt,
  request: OrderRequest,
): Promise<Order> {
  const { holdId: orderId = callId, tickets } = request
  const made = await orderFor(terminal, key, orderId)
  if (made) return requireMadeBy(callId, made)
  const order = () => orderHold(terminal, key, { orderId, callId }, request)
  if (!tickets) return requireMadeBy(callId, await order())
  const wanted = { holdId: orderId, tickets }
  const take = () => hold(terminal, key, wanted)
  await (request.payments ? take() : request.withinShare(terminal, key, wanted, take))
  return order().catch(async (error: unknown) => {
    if (error instanceof Refusal) await release(terminal, key, orderId)
    throw error
  })
}

/** @throws Refusal `ORDER_EXISTS` if another call created the order from the same hold */
function requireMadeBy(callId: string, order: Order): Order {
  if (order.callId === callId) return order
  throw new Refusal('ORDER_EXISTS', { orderId: order.orderId, number: order.number })
}

async function orderHold(
  terminal: Unattended,
  key: ApiKey,
  { orderId, callId }: ApiAttempt & { orderId: string },
  request: OrderRequest,
): Promise<Order> {
  const { selling, replica } = terminal
  const { reserveMinutes, vouchers, language, guest, donationMinor } = request
  const payments = request.payments && (await withStoredCodes(terminal, request.payments))
  const by = { ...unapproved(key), callId, recordGuest: guest && request.buyer }
  const { tickets } = readHold(replica.state, key, orderId)
  const buyer = guest ? undefined : await request.buyer()
  const goods = donationMinor ? [{ kind: 'donation' as const, priceMinor: donationMinor }] : undefined
  const basketId = await fetchHold(terminal, key, orderId)
  const sale = { orderId, basketId, buyer, vouchers, goods, language }
  if (payments) return (await selling.commitPaid(by, { ...sale, payments })).order
  return (await selling.reserve(by, { ...sale, until: reservedUntil(terminal, tickets, reserveMinutes) }))
    .order
}

/**
 * A reservation expires no later than the start of its first event. If that event has already started, the limit is the
 * time when its sales close.
 */
function reservedUntil(
  { replica, clock }: Unattended,
  tickets: { eventId: string }[],
  minutes: number,
): string {
  const nowMs = clock.now()
  const endsMs = tickets.flatMap(({ eventId }) => {
    const { event } = publishedInventory(replica.state, eventId)
    return [Date.parse(event.start), salesEndMs(event)].find(atMs => atMs > nowMs) ?? []
  })
  return new Date(Math.min(nowMs + minutes * 60_000, ...endsMs)).toISOString()
}
