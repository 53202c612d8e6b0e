import { lossesAt } from '#shared/cancelling/called-off'
import { isRefusal } from '#shared/contract/refusals'
import type { ProcedureName, Service } from '#shared/contract/service'
import { owedIn } from '#shared/orders/gift-credit'
import { readOrders } from '../orders'
import type { Approved } from '../selling'
import { markRung } from './calls'
import { createConcerned, type MailTimes, type OrderAddresses } from './concerned'
import { type CancellationDependencies, readEvent } from './parts'
import { checkDate, postpone } from './postponing'
import { otherDates, rebook } from './rebooking'

/** Called with the rebooked order and the order that it replaces. Can be called more than once for the same pair. */
export type AfterRebooking = (by: Approved, made: { orderId: string; earlierId: string }) => Promise<void>

export interface Cancelling extends Service<'cancelling', ProcedureName<'cancelling'>, Approved> {
  /** Lets the telephone list find out which customers will get an email in time. */
  askForMailTimes(ask: MailTimes): void
  askForAddresses(ask: OrderAddresses): void
  onRebooked(listener: AfterRebooking): void
}

export function createCancelling(parts: CancellationDependencies): Cancelling {
  let mailTimes: MailTimes = async () => new Map()
  let addressesOf: OrderAddresses = async () => new Map()
  const afterRebooking: AfterRebooking[] = []
  const { connection, selling } = parts
  return {
    askForMailTimes(ask) {
      mailTimes = ask
    },
    askForAddresses(ask) {
      addressesOf = ask
    },
    concerned: createConcerned(
      parts,
      (event, orders) => mailTimes(event, orders),
      orderIds => addressesOf(orderIds),
    ),
    checkDate: asked => checkDate(parts, asked),
    postpone: (by, step) => postpone(parts, by, step),
    markRung: (by, step) => markRung(parts, by, step),
    otherDates: asked => otherDates(parts, asked),
    onRebooked: listener => void afterRebooking.push(listener),
    async rebook(by, step) {
      const made = await rebook(parts, by, step)
      for (const listener of made.orderId === step.orderId ? [] : afterRebooking)
        await listener(by, { orderId: made.orderId, earlierId: step.orderId })
      return made
    },
    toGiftCard: selling.toGiftCard,
    giveUp: async (by, { eventId, ...step }) =>
      selling.giveUp(by, { ...step, event: await readEvent(parts, eventId) }),

    async paidByBank(by, { eventId, orderIds, operationId, reference }) {
      const event = await readEvent(parts, eventId)
      const paidBefore: string[] = []
      for (const { order } of await readOrders(connection, orderIds)) {
        const { orderId } = order
        const lostIn = lossesAt(order, event).flatMap(loss => loss.refunds.map(owedIn))
        try {
          await selling.paidByBank(by, {
            orderId,
            operationId: `${orderId}.${operationId}`,
            lostIn,
            reference,
          })
        } catch (error) {
          if (!isRefusal(error, 'EDITED_MEANWHILE')) throw error
          paidBefore.push(order.number)
        }
      }
      return { paidBefore }
    },
  }
}
