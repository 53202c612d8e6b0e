import { v5 } from 'uuid'
import { z } from 'zod'
import { keyNameOf } from '#shared/api/api-keys'
import { windowSeller } from '#shared/audience/seller'
import { isAction } from '#shared/contract/actions'
import { catalogueFor } from '#shared/languages/all'
import type { Order, OrderStep } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { shopSeller } from '#shared/shop/seller'
import { settingOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { readOrder } from '../orders'
import type { DoneStep } from '../selling'
import { letterParts } from './letter-parts'
import { envelopeFor, papersMailed, typedAddressOf } from './order-address'
import type { OrderSources } from './order-letter'
import { mailedOrder } from './order-mail'
import { type MailTemplate, mailKind } from './outbox'

const replacedMail = mailKind('tickets-replaced', mailedOrder.extend({ hasTickets: z.boolean() }))
const releasedMail = mailKind('reservation-released', mailedOrder)

/** No email is needed if the customer cancelled the reservation at the kiosk or online, or if a waiting-list offer ended. */
const isReleasedByVenue = ({ action, by, operationId }: OrderStep) =>
  isAction(action, 'reservation-let-go') &&
  by !== windowSeller &&
  by !== shopSeller &&
  !operationId.startsWith('offer-ended.')

/** Emails an order's customer after a step that invalidates their tickets or releases their reservation. */
export function mailChangedOrders(options: Uses<'connection' | 'replica' | 'clock' | 'log'>) {
  const { connection, replica, log } = options

  async function queue(order: Order, step: OrderStep) {
    const { orderId, number } = order
    const message = await envelopeFor(options, order, v5(`${step.operationId} changed`, v5.URL))
    if (!message) return
    const typed = await typedAddressOf(connection, orderId)
    // Staff also use a reprint to invalidate tickets that were sent to a mistyped address.
    const hasTickets = !typed || order.moves !== undefined || !isAction(step.action, 'reprint')
    const mail = isReleasedByVenue(step)
      ? releasedMail.queue({ ...message, data: { orderId, number } })
      : replacedMail.queue({ ...message, data: { orderId, number, hasTickets } })
    await connection.txn({ compare: [], success: [mail] })
  }

  async function after({ order, operationId, swapped = [] }: DoneStep) {
    const step = order.steps?.find(step => step.operationId === operationId)
    if (!step || !settingOf(replica.state, 'mail')) return
    const replaces = (['reprint', 'exchange', 'swap'] as const).some(name => isAction(step.action, name))
    if (!replaces && !isReleasedByVenue(step)) return
    // A shop may reserve during its checkout, and give up when the customer leaves. That would be the first they hear of it.
    const isShopsOwn = !replaces && step.by === order.seller && keyNameOf(step.by)
    if (isShopsOwn && (await papersMailed(connection, order.orderId)).length === 0) return
    await queue(order, step)
    for (const { orderId } of swapped)
      if (orderId !== order.orderId) await queue(await readOrder(connection, orderId), step)
  }

  return (done: DoneStep): void =>
    void after(done).catch((err: unknown) =>
      log.warn(
        { 'event.action': 'mail-not-queued', err },
        'a customer was not notified of a change to their order',
      ),
    )
}

/** Writers for these messages, based on the order's state at the time of sending. */
export const changedOrderWriters = (sources: OrderSources): MailTemplate[] => [
  replacedMail.writer(async ({ orderId, number, hasTickets }, reader) => {
    const order = await readOrder(sources.connection, orderId)
    const lines = keptLines(order)
    if (lines.length === 0) return undefined
    const { replaced: text, atDoor } = catalogueFor(reader).mailText.letter
    const parts = letterParts(sources, reader)
    const isAttached = hasTickets && hasValidTickets(order)
    return {
      subject: text.subject(number),
      body: [
        `${text.says(number)} ${isAttached ? text.attached : text.ask}`,
        ...parts.performances(lines),
        ...(isAttached ? [atDoor, ...parts.doorCodes(order, sources)] : []),
        ...parts.account(order),
      ],
      attachments: async () => (isAttached ? [await sources.pdf({ orderId, what: 'tickets' })] : []),
    }
  }),
  releasedMail.writer(async ({ orderId, number }, reader) => {
    const { lines } = await readOrder(sources.connection, orderId)
    const text = catalogueFor(reader).mailText.letter.released
    return {
      subject: text.subject(number),
      body: [text.says(number), ...letterParts(sources, reader).performances(lines)],
    }
  }),
]
