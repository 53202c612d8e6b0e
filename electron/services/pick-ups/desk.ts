import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { traitsOf } from '#shared/orders/payment-methods'
import { isToHandOut } from '#shared/pick-ups/pick-up'
import { instantOf } from '../../platform/clock'
import { requireUnlocked } from '../../terminal/require-unlocked'
import { readOrder } from '../orders'
import { closeToOutsiders, editEnvelope, jobIdOf, noteOnEnvelope } from './envelopes'
import { type CollectionDependencies, stateOf, ticketsHash } from './status'

/** The cashier's actions on a single collection. */
export function createDesk(
  parts: CollectionDependencies,
): Service<'pickUps', 'markCall' | 'handOut' | 'leave'> {
  const { connection, replica, clock, paper } = parts

  async function paidOrder(orderId: string) {
    requireUnlocked(replica.state, 'order', orderId)
    const order = await readOrder(connection, orderId)
    const { number, status } = order
    if (!hasValidTickets(order)) throw new Refusal('ORDER_IS', { number, status })
    if (keptLines(order).length === 0) throw new Refusal('EDITED_MEANWHILE', { what: number })
    return order
  }

  return {
    async markCall(by, { orderId, isCalled }) {
      const called = isCalled ? { at: instantOf(clock), by: by.username } : undefined
      await noteOnEnvelope(parts, by, await readOrder(connection, orderId), { called })
    },
    async handOut(by, { orderId, operationId }) {
      const order = await paidOrder(orderId)
      const { collected } = await editEnvelope(parts, by, order, async now => {
        const state = await stateOf(parts, order, now)
        if (!isToHandOut({ state })) return { value: now }
        const needsPaper = state !== 'printed'
        const asPdf = needsPaper && !paper.printsTickets()
        const deed = { at: instantOf(clock), by: by.username, operationId, needsPaper, asPdf }
        return {
          value: { ...now, collected: deed },
          action: 'envelope-collected',
          detail: { order: order.number },
        }
      })
      if (collected?.operationId !== operationId) return { from: 'gone' }
      if (!collected.needsPaper) return { from: 'envelope' }
      await closeToOutsiders(parts, by, order)
      if (!paper.printsTickets()) return { from: 'document' }
      await paper.printEnvelope(order, { jobId: jobIdOf(parts, order), hasHeader: false })
      return { from: 'printer' }
    },
    async leave(by, { orderId }) {
      const order = await paidOrder(orderId)
      const { printed } = await editEnvelope(parts, by, order, async now => {
        if (isToHandOut({ state: await stateOf(parts, order, now) })) return { value: now }
        const value = {
          ...now,
          collected: undefined,
          leftAt: instantOf(clock),
          // Only tickets known to have been printed go back into an envelope.
          printed:
            now.collected?.asPdf || (order.payments.some(paid => traitsOf(paid).isExternal) && !now.collected)
              ? now.printed
              : ticketsHash(parts, order),
        }
        return { value, action: 'envelope-left', detail: { order: order.number } }
      })
      return { isPrinted: printed === ticketsHash(parts, order) }
    },
  }
}
