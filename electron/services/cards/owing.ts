import type { Order } from '#shared/orders/order'
import type { Uses } from '../../terminal/uses'
import { type CardJournal, isDone } from './journal'
import { recordsWithThisDevice, stepsIn } from './last-steps'
import { backOfPayment, type CardRefundTask, moneyBackOf } from './money-back'

interface OwingOptions extends Uses<'auditLog' | 'connection' | 'terminalId' | 'clock'> {
  journal: CardJournal
  onChange(): void
}

/** Notes in the journal what cards are to get back, each amount once. It sends nothing to the terminal. */
export function createOwing(options: OwingOptions) {
  const { journal, onChange } = options

  /** @returns the ids of the tasks that the journal did not have yet */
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

  /** What the terminal has charged although the order lists the payment as declined. */
  const disowned = (order: Order) =>
    owe(
      order,
      order.payments
        .filter(({ paymentId, status }) => status === 'declined' && isDone(journal.get(paymentId)))
        .map(backOfPayment),
    )

  /** What a step has booked as given back to cards. */
  const booked = (order: Order, operationId: string) => owe(order, moneyBackOf(order, operationId))

  /** What the last steps before a crash owe. */
  async function recover() {
    for await (const { order, operationId } of stepsIn(options, await recordsWithThisDevice(options)))
      await Promise.all([disowned(order), booked(order, operationId)])
  }

  return { disowned, booked, recover }
}
