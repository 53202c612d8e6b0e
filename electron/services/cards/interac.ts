import { isCalledOff } from '#shared/cancelling/called-off'
import { isRefusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { dueAtReader } from '#shared/orders/stripe-refunds'
import type { Uses } from '../../terminal/uses'
import { readOrder } from '../orders'
import type { SellingService } from '../selling'
import { venueMarkOf } from '../stripe'
import { type CardJournal, type CardJournalEntry, isOwed } from './journal'

interface InteracOptions extends Uses<'connection' | 'replica'> {
  journal: CardJournal
  selling: Pick<SellingService, 'refundedByStripe'>
  onChange(): void
}

/** Interac refunds, which need the card at a reader. The order keeps each one due until Stripe has made it. */
export function createInteracRefunds({ connection, replica, journal, selling, onChange }: InteracOptions) {
  /** Adds an order's refunds to the journal. @returns their tasks' ids */
  async function owe(order: Order, by: string, isMeant = (_refundId: string) => true): Promise<string[]> {
    const { orderId, number, currency } = order
    const taskIds: string[] = []
    for (const { refundId, intentId, amountMinor } of dueAtReader(order).filter(one =>
      isMeant(one.refundId),
    )) {
      const taskId = `${refundId}.interac`
      const metadata = { venue: venueMarkOf(replica.state), order: orderId, refund: refundId }
      const task = { does: 'give-back' as const, amountMinor, currency, intentId, metadata }
      const entry = { ...journal.get(taskId), taskId, task, by, order: { orderId, number }, isByHand: false }
      await journal.put(entry)
      if (entry.outcome?.is === 'done') await record(entry)
      else taskIds.push(taskId)
    }
    return taskIds
  }

  /** If this fails, the till that follows Stripe's events records the refund. */
  async function record({ taskId, task, order, by = '' }: Omit<CardJournalEntry, 'at'>): Promise<void> {
    const step = { orderId: order?.orderId ?? '', operationId: taskId, refundId: task.metadata?.refund ?? '' }
    await selling.refundedByStripe({ username: by, name: by, approvedBy: undefined }, step).catch(error => {
      if (!isRefusal(error, 'ORDER_IS')) throw error
    })
  }

  /** Forgets the refunds that have been paid in another way. @returns their tasks' ids */
  async function dropSettled(order: Order): Promise<string[]> {
    const settled = journal
      .all()
      .filter(entry => entry.task.intentId && entry.order?.orderId === order.orderId && isOwed(entry))
      .filter(
        ({ task }) =>
          !dueAtReader(order).some(
            one => one.refundId === task.metadata?.refund && one.amountMinor === task.amountMinor,
          ),
      )
    await Promise.all(settled.map(entry => journal.put({ ...entry, isByHand: true })))
    if (settled.length > 0) onChange()
    return settled.map(({ taskId }) => taskId)
  }

  return {
    owe,
    record,
    dropSettled,
    /** The refunds of a step whose customer is at the counter. */
    afterStep(order: Order, operationId: string): Promise<string[]> {
      const own = order.refunds.filter(one => one.operationId === operationId && !isCalledOff(order, one))
      return owe(order, own[0]?.by ?? '', id => own.some(({ refundId }) => refundId === id))
    },
    async isStillDue({ taskId, task, order }: CardJournalEntry): Promise<boolean> {
      if (!task.intentId || !order) return true
      return !(await dropSettled(await readOrder(connection, order.orderId))).includes(taskId)
    },
  }
}
