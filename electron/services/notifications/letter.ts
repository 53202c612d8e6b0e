import { eventPath } from '#shared/audience/links'
import type { Service } from '#shared/contract/service'
import { catalogueFor } from '#shared/languages/all'
import type { EmailBlock } from '#shared/mail/mail'
import { isForGuests, type NotificationContent } from '#shared/notifications/news'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { shopPaths } from '#shared/shop/paths'
import { allUnder } from '../../cluster/etcd/all-under'
import { readKeys } from '../../cluster/etcd/read-keys'
import { keyspace } from '../../data/keyspace'
import { publicLink, type ReplicaState, shopLink } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { type EmailContent, letterParts, type MailRecipient, typedMailsOf } from '../mail'
import { orderKey } from '../orders'
import { isGuestAt, ordersAt } from './guests'
import { linkedUsernames } from './linked'
import { refundedLines } from './refunds'
import { asItIsNow } from './still-so'
import { stoppable } from './stop-token'
import { whatToDo } from './what-to-do'
import { wordingIn } from './wording'

type NotificationMailDependencies = Uses<'connection' | 'replica' | 'clock'>

/** A news item and the recipient's orders that it concerns. */
interface NotificationPart {
  told: NotificationContent
  orders: Order[]
}

/** `correctedInvoices` holds the ids of the orders whose invoices are attached. */
type NotificationEmail = EmailContent & { correctedInvoices: string[] }

/** Writes the email for one or more notifications, omitting any that are outdated or no longer concern the recipient. */
export async function newsLetter(
  sources: NotificationMailDependencies,
  queued: readonly NotificationContent[],
  reader: MailRecipient,
): Promise<NotificationEmail | undefined> {
  const { connection, replica, clock } = sources
  const usernames = reader.username ? await linkedUsernames(connection, reader.username) : []
  const pieces: NotificationPart[] = []
  for (const news of queued) {
    const orders = (await ordersAbout(sources, news, usernames)).filter(
      ({ seller }) => !reader.shop || seller === reader.shop,
    )
    if (reader.shop && orders.length === 0) continue
    const told = asItIsNow(replica.state, news, orders, clock.now())
    if (told && (orders.length > 0 || (await hasAskedFor(sources, told, usernames))))
      pieces.push({ told, orders })
  }
  if (!pieces[0]) return undefined

  const { told, orders } = pieces[0]
  const subject = wordingIn(replica.state, reader.language).subject(told)
  const body = (await Promise.all(pieces.map(piece => blocksOf(sources, piece, reader)))).flat()
  const invoiced = pieces.flatMap(piece =>
    piece.orders.filter(order => order.invoice && isLessenedBy(piece.told, order)),
  )
  const correctedInvoices = [...new Set(invoiced.map(order => order.orderId))]
  const attachments = async () =>
    letterParts(sources, reader).calendars(isForGuests(told) ? [told.eventId] : [])
  const foot =
    orders.length === 0 && (await stoppable(sources, told.eventId ? 'subscriptions' : 'staff', reader))
  return { subject, body, attachments, correctedInvoices, ...foot }
}

export const withInvoices = (
  paper: Service<'paper', 'pdf'>,
  { correctedInvoices, ...letter }: NotificationEmail,
): EmailContent => ({
  ...letter,
  attachments: async () => [
    ...(await Promise.all(correctedInvoices.map(orderId => paper.pdf({ orderId, what: 'invoice' })))),
    ...((await letter.attachments?.()) ?? []),
  ],
})

async function ordersAbout(
  { connection, replica }: NotificationMailDependencies,
  told: NotificationContent,
  usernames: readonly string[],
): Promise<Order[]> {
  if (typeof told.orderId === 'string') return ordersAt(connection, [orderKey(told.orderId)])
  if (!isForGuests(told)) return []
  const bought: string[] = []
  // The recipient may have bought tickets since, and a 0.10.0 till does not list the orders.
  for (const username of usernames)
    for (const { key } of await allUnder(connection, keyspace.purchase.prefix(username, told.eventId)))
      bought.push(keyspace.purchase.parts(key)?.[2] ?? '')
  const typed = await typedMailsOf(connection, bought)
  const orderIds = new Set([...(told.orderIds ?? []), ...bought.filter(id => !typed.get(id)?.isCorrection)])
  const event = replica.state.inventories.get(told.eventId)?.event?.value
  return (await ordersAt(connection, [...orderIds].map(orderKey))).filter(
    order => event && isGuestAt(order, event),
  )
}

/** Whether a recipient without an order wants this notification. Staff opt in by providing an address. */
async function hasAskedFor(
  { connection }: NotificationMailDependencies,
  { is, eventId }: NotificationContent,
  usernames: readonly string[],
) {
  if (typeof eventId !== 'string') return true
  if (is === 'reseated' || is === 'circular') return false
  return (
    (
      await readKeys(
        connection,
        usernames.map(one => keyspace.notification.key(one, eventId)),
      )
    ).size > 0
  )
}

/** The reason that the manager gave for cancelling or postponing. A start time corrected afterwards has no reason. */
function reasonFor({ inventories }: ReplicaState, { is, eventId }: NotificationContent): string[] {
  const { cancellation, postponement, start } = inventories.get(String(eventId))?.event?.value ?? {}
  const isPostponed = is === 'rescheduled' && postponement?.to === start
  const reason = is === 'cancelled' ? cancellation?.reason : isPostponed && postponement?.reason
  return reason ? [reason] : []
}

/** Whether a cancellation left only part of a reservation or an invoice, which then has a new total. */
const isLessenedBy = ({ is, eventId }: NotificationContent, order: Order): boolean =>
  is === 'cancelled' &&
  order.status === 'reserved' &&
  keptLines(order).every(line => line.eventId !== eventId) &&
  keptLines(order).length > 0

/** The email's content: the news, what it means for the recipient, and the performance with the recipient's seats. */
export async function blocksOf(
  sources: NotificationMailDependencies,
  { told, orders }: NotificationPart,
  reader: MailRecipient,
): Promise<EmailBlock[]> {
  const { state } = sources.replica
  const { is, eventId } = told
  const text = catalogueFor(reader).guestMailText
  const parts = letterParts(sources, reader)
  const blocks: EmailBlock[] = [
    wordingIn(state, reader.language).sentence(told),
    ...reasonFor(state, told),
    ...whatToDo(sources, told, orders, reader),
  ]
  if (told.is === 'refunded') {
    const lines = orders.flatMap(order => refundedLines(order, told.refundIds))
    if (lines.length > 0) blocks.push(text.refundedTickets)
    for (const id of new Set(lines.map(line => line.eventId))) blocks.push(...parts.performance(id, lines))
  }
  if (typeof eventId !== 'string') return blocks
  if (is === 'cancelled') {
    const unpaid = orders.filter(order => isLessenedBy(told, order))
    return [...blocks, ...unpaid.flatMap(order => parts.terms(order)), ...parts.performance(eventId)]
  }

  const kept = orders.flatMap(keptLines)
  // An expiring reservation affects all its dates.
  blocks.push(...(is === 'reservation-ends' ? parts.performances(kept) : parts.performance(eventId, kept)))
  if (is === 'circular') return [...blocks, text.whyCircular]
  for (const order of orders)
    if (order.status === 'reserved' && !order.invoice)
      blocks.push(...parts.terms(order), ...(await parts.collectCode(order)))
  const link =
    orders.length === 0 &&
    (shopLink(state, shopPaths.performance(eventId)) ?? publicLink(state, eventPath(eventId)))
  return link ? [...blocks, { link, label: text.seeEvent }] : blocks
}
