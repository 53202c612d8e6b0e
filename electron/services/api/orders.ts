import { type ApiKey, actorOf } from '#shared/api/api-keys'
import type { ApiOrder, NewOrder, NewPayment } from '#shared/api/http/sales'
import { Refusal } from '#shared/contract/refusals'
import { restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { dueBackMinor, keptLines, returnedMinor } from '#shared/orders/order-rules'
import { stateOf } from '#shared/orders/order-states'
import { locksIn } from '../../replica'
import { found } from '../../terminal/edit-record'
import { houseClockMs } from '../../terminal/house-clock'
import type { Uses } from '../../terminal/uses'
import { wasHandedOut } from '../audience'
import { orderKey, readOrders } from '../orders'
import type { Approved, Unattended } from '../selling'
import type { Attempt } from './calls'
import { fetchHold, hold, release } from './holds'

/** No supervisor stands beside a program, so the selling service refuses whatever needs one. */
const unapproved = (key: ApiKey): Approved => ({ ...actorOf(key), approvedBy: undefined })

export const shownOrder = (order: Order): ApiOrder => ({
  ...order,
  at: order.settledAt ?? order.startedAt,
  customerId: order.buyer,
  dueMinor: stateOf(order).owes ? restMinor(order) : 0,
  returnedMinor: returnedMinor({ refunds: order.refunds.filter(({ status }) => status !== 'due') }),
  dueBackMinor: dueBackMinor(order),
  tickets: keptLines(order),
  // A gift card's reference is its code, with which anybody can pay.
  payments: order.payments.map(one => (one.method === 'gift' ? { ...one, reference: undefined } : one)),
})

type Reader = Uses<'connection' | 'replica'>

/** @throws Refusal `LOCKED_AFTER_RESTORE` for an order that is missing or out of date */
async function orderFor(
  { connection, replica }: Reader,
  key: ApiKey,
  orderId: string,
): Promise<Order | undefined> {
  const order = (await readOrders(connection, [orderId]))[0]?.order
  if (locksIn(replica.state).has(orderKey(orderId)))
    throw new Refusal('LOCKED_AFTER_RESTORE', { kind: 'order' })
  if (!order) return undefined
  return key.task === 'read-sales' || order.seller === actorOf(key).username ? order : undefined
}

/** @throws Refusal `NOT_FOUND`, also for an order that is not this key's to see */
export const requireOrder = async (reader: Reader, key: ApiKey, orderId: string): Promise<Order> =>
  found(await orderFor(reader, key, orderId), 'order', orderId)

/** `buyer` is asked only for an order that is not made yet: a repetition may come after its customer has left. */
type Wish = NewOrder & { buyer(): Promise<string | undefined> }

/** Sells or reserves the places of a hold. With `tickets` it holds them first, and frees them if it is refused. */
export async function makeOrder(
  terminal: Unattended,
  key: ApiKey,
  { callId }: Attempt,
  wish: Wish,
): Promise<Order> {
  const { holdId: orderId = callId, tickets } = wish
  const made = await orderFor(terminal, key, orderId)
  if (made) return requireMadeBy(callId, made)
  const order = () => orderHold(terminal, key, { orderId, callId }, wish)
  if (!tickets) return requireMadeBy(callId, await order())
  await hold(terminal, key, { holdId: orderId, tickets })
  return order().catch(async (error: unknown) => {
    if (error instanceof Refusal) await release(terminal, key, orderId)
    throw error
  })
}

/** @throws Refusal `ORDER_EXISTS` if another call has made the order, from the same hold */
function requireMadeBy(callId: string, order: Order): Order {
  if (order.callId === callId) return order
  throw new Refusal('ORDER_EXISTS', { orderId: order.orderId, number: order.number })
}

async function orderHold(
  terminal: Unattended,
  key: ApiKey,
  { orderId, callId }: Attempt & { orderId: string },
  wish: Wish,
): Promise<Order> {
  const { selling, replica, clock } = terminal
  const { payments, reserveMinutes, vouchers, language } = wish
  const by = { ...unapproved(key), callId }
  const buyer = await wish.buyer()
  const sale = { orderId, basketId: await fetchHold(terminal, key, orderId), buyer, vouchers, language }
  if (payments) return (await selling.commit(by, { ...sale, payments })).order
  const untilMs = houseClockMs(replica.state.presences, clock.now()) + reserveMinutes * 60_000
  return (await selling.reserve(by, { ...sale, until: new Date(untilMs).toISOString() })).order
}

/** Pays a reservation. The program has charged its cards already, so one step books it all. */
export async function payOrder(
  { selling, connection, replica }: Unattended,
  key: ApiKey,
  { callId }: Attempt,
  { orderId, payments }: NewPayment,
): Promise<Order> {
  await requireOrder({ connection, replica }, key, orderId)
  return selling.collectPaid(unapproved(key), { orderId, operationId: callId, payments })
}

/** @throws Refusal `APPROVAL_NEEDED` once a counter or the foyer has touched a sale: it may have taken cash, or printed */
export async function cancelOrder(
  { selling, connection, replica, book }: Unattended,
  key: ApiKey,
  { callId }: Attempt,
  orderId: string,
): Promise<Order> {
  const by = unapproved(key)
  const step = { orderId, operationId: callId }
  const order = await requireOrder({ connection, replica }, key, orderId)
  const { status, steps = [] } = order
  if (status !== 'sold' && status !== 'void')
    return selling.releaseReservation(by, { ...step, why: 'let-go' })
  const isTouched = steps.some(one => one.by !== by.username) || (await wasHandedOut({ book }, order))
  if (status === 'sold' && isTouched) throw new Refusal('APPROVAL_NEEDED', {})
  return selling.void(by, step)
}
