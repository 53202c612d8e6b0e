import { readCollectCode } from '#shared/audience/collect-code'
import type { CustomerOrder } from '#shared/audience/contract'
import { Refusal } from '#shared/contract/refusals'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { madeAt } from '#shared/orders/order-rules'
import { requireUnlocked } from '../../terminal/require-unlocked'
import type { Uses } from '../../terminal/uses'
import { collectCode, readOrder } from '../orders'
import { fateOf } from './fate'
import type { KioskDependencies } from './parts'
import { sellerOf } from './seller'

/** A reservation without an invoice, a deposit or goods. All other reservations must be handled at the counter. */
export const isPlainReservation = (order: Order): boolean =>
  order.status === 'reserved' && !order.invoice && !order.goods && depositedMinor(order) === 0

export function shownOrder(parts: Uses<'replica' | 'clock'>, order: Order): CustomerOrder {
  return {
    ...order,
    code: collectCode(parts, order),
    at: madeAt(order),
    ...fateOf(parts, order),
    mayCancel: isPlainReservation(order),
  }
}

async function withNumber(
  { connection, orders, replica }: KioskDependencies,
  typed: string,
): Promise<Order | undefined> {
  const number = typed.toUpperCase()
  // Accept only order numbers, because any other text would be matched against customers' names.
  if (!/^T\d{2,4}-\d{6,9}$/.test(number)) return undefined
  const { rows, missing = [] } = await orders.find({ of: { by: 'text', text: number } })
  const row = rows.find(one => one.number === number)
  if (row) return readOrder(connection, row.orderId)
  return [...replica.state.lostSales.values()].find(
    lost => !lost.settled && lost.lostId === missing[0]?.orderId,
  )?.order
}

/** A wrong code and a code for an unknown order get the same response. */
const unknown = () => new Refusal('NOT_FOUND', { what: 'order', id: '' })

/** Reveal the lock only to a customer who has proved that the order is theirs. A lost order is always locked. */
function unlessLocked({ replica }: KioskDependencies, order: Order): Order {
  requireUnlocked(replica.state, 'order', order.orderId)
  return order
}

/** @throws Refusal `NOT_FOUND`, `LOCKED_AFTER_RESTORE` */
export async function orderByCode(parts: KioskDependencies, readings: readonly string[]): Promise<Order> {
  for (const read of readings.map(readCollectCode)) {
    const order = read && (await withNumber(parts, read.number))
    if (order && collectCode(parts, order) === read.code) return unlessLocked(parts, order)
  }
  throw unknown()
}

/** @throws Refusal `NOT_FOUND`, `LOCKED_AFTER_RESTORE` */
export async function orderByCard(
  parts: KioskDependencies,
  number: string,
  lastFour: string,
): Promise<Order> {
  const order = await withNumber(parts, number)
  if (order?.payments.some(payment => payment.status === 'captured' && payment.cardLastFour === lastFour))
    return unlessLocked(parts, order)
  throw unknown()
}

/** Releases a reservation. Retries use the same step id. */
export async function letGo(parts: KioskDependencies, { orderId }: Order): Promise<Order> {
  const { selling } = await parts.unattended()
  const step = { orderId, operationId: `let-go.${orderId}`, why: 'let-go' } as const
  return selling.releaseReservation(sellerOf(parts), step)
}

/** @throws Refusal `ASK_AT_COUNTER` */
export async function cancel(parts: KioskDependencies, order: Order): Promise<Order> {
  if (order.status === 'released') return order
  if (!isPlainReservation(order)) throw askAtCounter('staff-only', order)
  return letGo(parts, order)
}

export const askAtCounter = (why: 'collected' | 'over' | 'staff-only', { number }: Pick<Order, 'number'>) =>
  new Refusal('ASK_AT_COUNTER', { why, number })
