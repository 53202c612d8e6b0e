import type { LeftWhy } from '#shared/audience/audience'
import type { CardOutcome } from '#shared/cards/card-terminal'
import { isRefusal } from '#shared/contract/refusals'
import type { Order, Payment } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { absent, put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { isPaidUnattended } from '../../terminal/hosted'
import { readOrder } from '../orders'
import type { Unattended } from '../selling'
import type { KioskDependencies } from './parts'
import { endPickup } from './pickups'
import { sellerOf } from './seller'

async function write(terminal: Unattended, orderId: string, why?: LeftWhy): Promise<boolean> {
  const { connection, replica, terminalId, clock } = terminal
  const key = keyspace.pickup.key(orderId)
  const text = keyspace.pickup.encode({ orderId, terminalId, at: instantOf(clock), why })
  const { succeeded, revision } = await connection.txn({
    compare: why ? [] : [absent(key)],
    success: [put(key, text)],
  })
  if (succeeded) await replica.reached(revision)
  return succeeded
}

/** @returns false if another kiosk has the order, or has referred it to the counter */
export const beginPickup = (terminal: Unattended, orderId: string): Promise<boolean> =>
  write(terminal, orderId)

export const leaveToCounter = (terminal: Unattended, orderId: string, why: LeftWhy): Promise<unknown> =>
  write(terminal, orderId, why)

/** Books the card terminal's result. An unknown outcome leaves the order unchanged. */
export async function settle(
  terminal: Unattended,
  order: Order,
  { paymentId }: Payment,
  outcome: CardOutcome,
) {
  if (outcome.is === 'unknown') return order
  const step = {
    orderId: order.orderId,
    operationId: `settled.${paymentId}`,
    paymentId,
    by: 'device',
  } as const
  return terminal.selling.settlePayment(
    sellerOf(terminal),
    outcome.is === 'done'
      ? {
          ...step,
          outcome: 'charged',
          reference: outcome.reference,
          cardLastFour: outcome.cardLastFour,
          ...(outcome.stripe && { stripe: outcome.stripe }),
        }
      : { ...step, outcome: 'not-charged' },
  )
}

/**
 * Finishes a pickup that was interrupted by a crash or a failure. Nothing more is charged or printed. The outcome of the
 * card payment is booked, and the order is referred to the counter if it was or might have been paid.
 * @param operationId the step that was meant to pay for a reservation. Steps from earlier runs are settled at start-up.
 * @throws ClusterFailure
 */
export async function clearUp(
  parts: KioskDependencies,
  orderId: string,
  operationId?: string,
): Promise<void> {
  const terminal = await parts.unattended()
  // After these two calls, a delayed message can no longer start the payment or create the order.
  if (operationId) await terminal.selling.settleStep({ orderId, operationId })
  let order = (await terminal.selling.settle(orderId)) && (await readOrder(parts.connection, orderId))
  const card = order && openCard(order)
  if (order && card?.askedAt === terminal.terminalId)
    order = await settle(terminal, order, card, await parts.cardTerminal.lastWord(card.paymentId)).catch(
      (error: unknown) => {
        // A supervisor has already dealt with the order.
        if (!isRefusal(error, 'ORDER_IS')) throw error
        return readOrder(parts.connection, orderId)
      },
    )
  if (card && order?.status === 'paying' && card.askedAt === terminal.terminalId)
    await leaveToCounter(terminal, orderId, 'card-unknown')
  else if (order && isPaidUnattended(parts.replica.state, order))
    await leaveToCounter(terminal, orderId, 'not-printed')
  else await endPickup(parts, orderId)
}
