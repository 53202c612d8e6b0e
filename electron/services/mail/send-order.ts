import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { mailedPapers } from '#shared/mail/mail'
import { restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { absent } from '../../cluster/etcd/txn'
import { keyspace, mailKey } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor, AuditLogEntry } from '../../terminal/audit-log'
import { hostOf } from '../../terminal/hosted'
import type { Uses } from '../../terminal/uses'
import { readOrder } from '../orders'
import { isInDoubt, papersMailed } from './order-address'
import { carriesLink, orderMail } from './order-mail'
import { readerOf } from './readers'
import { changeMail, ended, settled } from './store'

type OrderMailDependencies = Uses<'connection' | 'replica' | 'auditLog' | 'clock' | 'terminalId'>

interface OrderMailRequest {
  order: Order
  mailId: string
  /** A manually entered address. */
  address?: string | undefined
}

/** This many messages and their audit records fit in one transaction. */
const perStep = 50

/**
 * Queues an order's documents, or a reservation's confirmation with its collection code, and writes an audit record. Any
 * service may call it. Idempotent for a given `operationId`.
 * @throws Refusal `NOT_FOUND`, `ORDER_IS`, `NO_MAIL_ADDRESS`
 */
export async function sendOrder(
  options: OrderMailDependencies,
  by: Actor,
  { operationId, orderId, address }: Input<'mail', 'send'>,
): Promise<void> {
  const order = await readOrder(options.connection, orderId)
  const message = await messageFor(options, by, { order, mailId: operationId, address })
  if (!message) return
  await options.auditLog.administer({ operationId, compare: [], success: [message.op], entry: message.entry })
  await message.settleEarlier()
}

/**
 * Like `sendOrder`, for many orders in batches. A `mailId` is queued only once for as long as its message is retained.
 * @returns the ids of the orders skipped because they have no address or no documents
 */
export async function sendOrders(
  options: OrderMailDependencies,
  by: Actor,
  all: readonly OrderMailRequest[],
): Promise<Set<string>> {
  const unwritten = new Set<string>()
  const orNone = (wanted: OrderMailRequest) =>
    messageFor(options, by, wanted).catch((error: unknown) => {
      if (!isRefusal(error, 'NO_MAIL_ADDRESS') && !isRefusal(error, 'ORDER_IS')) throw error
      unwritten.add(wanted.order.orderId)
    })
  // Build all messages before queueing any, because sending would slow down building the rest.
  const messages: OrderMailMessage[] = []
  for (let from = 0; from < all.length; from += perStep)
    for (const message of await Promise.all(all.slice(from, from + perStep).map(orNone)))
      if (message) messages.push(message)
  for (let from = 0; from < messages.length; from += perStep)
    await queueTogether(options, messages.slice(from, from + perStep))
  return unwritten
}

async function queueTogether(
  options: OrderMailDependencies,
  messages: readonly OrderMailMessage[],
): Promise<void> {
  const [entry, ...moreEntries] = messages.map(message => message.entry)
  if (!entry) return
  const compare = messages.map(({ key }) => absent(key))
  const success = messages.map(({ op }) => op)
  if ((await options.auditLog.administer({ compare, success, entry, moreEntries })).succeeded)
    for (const message of messages) await message.settleEarlier()
  // Another till has just queued some of these messages.
  else if (messages.length > 1) for (const message of messages) await queueTogether(options, [message])
}

/** Drops a paid order's unsent emails that ask for payment. */
export async function dropLinkMails(
  { connection, clock }: OrderMailDependencies,
  orderId: string,
): Promise<void> {
  for (const one of (await papersMailed(connection, orderId)).filter(carriesLink))
    await changeMail(connection, mailKey(one), now =>
      now.state === 'waiting' ? ended(now, 'dropped', clock.now(), { cause: 'outdated' }) : undefined,
    )
}

type OrderMailMessage = NonNullable<Awaited<ReturnType<typeof messageFor>>>

/** Undefined if this message was already queued, or another is on its way to the same address. */
async function messageFor(
  options: OrderMailDependencies,
  by: Actor,
  { order, mailId, address: typed }: OrderMailRequest,
) {
  const { connection, clock, replica } = options
  const terminalId = hostOf(replica.state, options.terminalId)
  const { orderId, number, status, buyer: username, language } = order
  if (mailedPapers(order).length === 0) throw new Refusal('ORDER_IS', { number, status })

  const earlier = await papersMailed(connection, orderId)
  if (earlier.some(one => one.mailId === mailId)) return undefined
  const [last] = earlier
  const address = typed ?? last?.address
  const reader = await readerOf(options, { username, address, shop: order.seller })
  if (!reader.address || (last && isInDoubt(last) && !typed)) throw new Refusal('NO_MAIL_ADDRESS', {})
  const hasLink =
    (restMinor(order) > 0 && !!(await connection.get(keyspace.paymentRequest.key(orderId)))) || undefined
  const pending = earlier.filter(({ state }) => state === 'waiting' || state === 'sending')
  if (pending.some(one => one.address === address && (hasLink || !carriesLink(one)))) return undefined

  const to = username ? { username, address } : { address: reader.address }
  const isCorrection = typed
    ? (order.isForGuest && by.username === order.seller) || undefined
    : last?.isCorrection
  const message = { mailId, orderId, to, isCorrection, language, terminalId, at: instantOf(clock) }
  const key = mailKey({ about: orderId, mailId })
  const entry: AuditLogEntry = { actor: by.username, action: 'mail-queued', subject: key, detail: { number } }
  return {
    key,
    entry,
    op: orderMail.queue({ ...message, shop: reader.shop, data: { orderId, number, hasLink } }),
    /** The new message resolves earlier ones that were not delivered, and withdraws links for another address. */
    async settleEarlier() {
      for (const one of earlier.filter(settled)) await changeMail(connection, mailKey(one), settled)
      for (const one of pending.filter(one => carriesLink(one) && one.address !== address))
        await changeMail(connection, mailKey(one), now =>
          now.state === 'waiting' ? ended(now, 'dropped', clock.now(), { cause: 'withdrawn' }) : undefined,
        )
    },
  }
}
