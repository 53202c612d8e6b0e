import { isAction, orderActionNames } from '#shared/contract/actions'
import { isRefusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { lastRecords } from '../../terminal/last-records'
import type { Uses } from '../../terminal/uses'
import { orderIdIn, readOrder } from '../orders'
import { type CardJournal, isDone, keptMs } from './journal'
import { backOfPayment, type MoneyBack, moneyBackOf } from './money-back'

interface OwingOptions extends Uses<'book' | 'connection' | 'terminalId' | 'clock'> {
  journal: CardJournal
  onChange(): void
}

/** A step reaches the journal within moments. Only one whose answer was lost can have many records after it. */
const recordsRead = 200

/** Notes in the journal what cards are to get back, each amount once. It sends nothing to the terminal. */
export function createOwing(options: OwingOptions) {
  const { connection, journal, clock, onChange } = options

  /** @returns the ids of the tasks that the journal did not have yet */
  async function owe({ orderId, number, currency }: Order, all: MoneyBack[]): Promise<string[]> {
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

  /** What the last steps before a crash owe. Steps from before the terminal was set up were given back by hand. */
  async function recover() {
    const records = await lastRecords(options, recordsRead)
    const driven = records.slice(
      records.findLastIndex(({ action }) => isAction(action, 'card-device-set')) + 1,
    )
    for (const { action, at, subject, detail } of driven) {
      const { operationId } = detail
      const isStep = isAction(action, ...orderActionNames) && typeof operationId === 'string'
      if (!isStep || Date.parse(at) < clock.now() - keptMs) continue
      const order = await readOrder(connection, orderIdIn(subject)).catch(unlessRefused)
      if (order) await Promise.all([disowned(order), booked(order, operationId)])
    }
  }

  return { disowned, booked, recover }
}

/** One order that is gone or unreadable must not keep the till from starting. */
function unlessRefused(error: unknown): undefined {
  if (!isRefusal(error, 'NOT_FOUND') && !isRefusal(error, 'UNREADABLE')) throw error
}
