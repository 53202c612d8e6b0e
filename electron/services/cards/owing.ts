import type { Order } from '#shared/orders/order'
import type { Uses } from '../../terminal/uses'
import { type CardJournal, isDone } from './journal'
import { recordsWithThisDevice, stepsIn } from './last-steps'
import { backOfPayment, type CardRefundTask, moneyBackOf } from './money-back'

interface OwingOptions extends Uses<'auditLog' | 'connection' | 'terminalId' | 'clock'> {
  journal: CardJournal
  onChange(): void
}

/** Records outstanding card refunds in the journal, each exactly once. Sends nothing to the terminal. */
export function createOwing(options: OwingOptions) {
  const { journal, onChange } = options

  /** @returns the ids of the tasks that were not already in the journal */
  async function owe({ orderId, number, currency }: Order, all: CardRefundTask[]): Promise<string[]> {
    const unnoted = all.filter(({ taskId }) => !journal.get(taskId))
    const order = { orderId, number }
    await Promise.all(
      unnoted.map(({ taskId, amountMinor }) =>
        journal.put({ taskId, order, task: { does: 'give-back', amountMinor, currency } }),
      ),
    )
    if (unnoted.length > 0) onChange()
    return unnoted.map(({ taskId }) => taskId)
  }

  /** Charges that the terminal made even though the order lists the payment as declined. */
  const disowned = (order: Order) =>
    owe(
      order,
      order.payments
        .filter(({ paymentId, status }) => status === 'declined' && isDone(journal.get(paymentId)))
        // A manager is alerted to a Stripe payment that no order records.
        .filter(({ paymentId }) => !journal.get(paymentId)?.task.metadata)
        .map(backOfPayment),
    )

  /** The card refunds recorded by a step. */
  const booked = (order: Order, operationId: string) => owe(order, moneyBackOf(order, operationId))

  /** Records the refunds owed by the last steps before a crash. */
  async function recover() {
    for await (const { order, operationId } of stepsIn(options, await recordsWithThisDevice(options)))
      await Promise.all([disowned(order), booked(order, operationId)])
  }

  return { disowned, booked, recover }
}
