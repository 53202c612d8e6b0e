import type { ApiKey } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import type { ApiInput } from '#shared/api/http/index'
import { forOldDate } from '#shared/cancelling/postponed'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { settingOf } from '../../data/replica'
import { wasHandedOut } from '../audience'
import { sendOrder } from '../mail'
import { shopsOf } from '../orders'
import type { Unattended } from '../selling'
import type { ApiAttempt } from './calls'
import { unapproved } from './keys'
import { withStoredCodes } from './payments'
import { publishedInventory } from './programme'
import { explained, situationOf } from './situations'

/** The operations that a call can perform on an order that the API key has access to. */
export function stepsOn(terminal: Unattended, { key, callId }: ApiAttempt & { key: ApiKey }, order: Order) {
  const { selling, replica } = terminal
  const by = unapproved(key)
  const step = { orderId: order.orderId, operationId: callId }
  return {
    /** Pays for a reservation. The client has already charged the cards, so a single step books everything. */
    async pay({ payments, wantsNewsletter }: ApiInput<'createPayment'>) {
      if (wantsNewsletter && !order.buyer)
        throw new Refusal('BAD_REQUEST', {
          issues: [{ path: 'wantsNewsletter', message: 'needs an order with a buyer' }],
        })
      return selling.collectPaid(by, { ...step, payments: await withStoredCodes(terminal, payments) })
    },

    /**
     * @throws Refusal `APPROVAL_NEEDED` once a counter or the foyer kiosk has handled the sale, because cash might have
     * been taken or tickets printed
     */
    async cancel() {
      const { status, steps = [] } = order
      if (status !== 'sold' && status !== 'void')
        return selling.releaseReservation(by, { ...step, why: 'let-go' })
      const isTouched =
        !shopsOf(order).includes(key.name) ||
        steps.some(one => one.by !== by.username) ||
        (await wasHandedOut(terminal, order))
      const situation = situationOf(replica.state, order)
      if (status === 'sold' && isTouched) throw new Refusal('APPROVAL_NEEDED', { situation })
      return selling.void(by, step).catch(error => Promise.reject(explained(error, situation)))
    },

    /** @throws Refusal `APPROVAL_NEEDED` unless the order has tickets for a postponed event's old date */
    giveUp({ eventId }: ApiInput<'giveUpTickets'>) {
      const places = keptLines(order).filter(line => line.eventId === eventId)
      const { event } = publishedInventory(replica.state, eventId)
      const isAsBought = order.status === 'sold' && forOldDate(order, event).length === 0
      const situation =
        situationOf(replica.state, order, eventId) ?? (isAsBought ? 'not-postponed' : undefined)
      return selling
        .giveUp(by, { ...step, event, places })
        .catch(error => Promise.reject(explained(error, situation)))
    },

    /** Always sets a reference, because a card refund without one would be left to a till's card terminal. @throws `NOT_DUE` */
    payBack: ({ refundId, reference = key.name }: ApiInput<'createRefund'>) =>
      selling.paidByShop(by, { ...step, shop: key.name, refundId, reference }).catch((error: unknown) => {
        throw isRefusal(error, 'ORDER_IS') ? apiError('NOT_DUE') : error
      }),

    /** @throws `HOUSE_SENDS_NO_MAIL`; Refusal `NO_MAIL_ADDRESS`, `ORDER_IS` */
    async mail({ email }: ApiInput<'mailOrder'>) {
      if (email && order.buyer && !(order.isForGuest && order.seller === by.username))
        throw new Refusal('BAD_REQUEST', {
          issues: [{ path: 'email', message: 'is not for the order of a customer or a session' }],
        })
      if (!settingOf(replica.state, 'mail')) throw apiError('HOUSE_SENDS_NO_MAIL')
      await sendOrder(terminal, by, { ...step, address: email })
      return {}
    },
  }
}
