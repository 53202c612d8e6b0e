import type { Order } from '#shared/orders/order'
import { dueBackMinor, keptLines } from '#shared/orders/order-rules'
import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection, KeyValue, Op } from '../../cluster/etcd/model'
import { getPrefix, maxOps, rangeAt } from '../../cluster/etcd/txn'
import { keyspace, type StoredMail } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { surelyPassedMs } from '../../terminal/trusted-date'
import type { Uses } from '../../terminal/uses'
import { orderIn, orderKey } from '../orders'
import { orderMail } from './order-mail'
import type { NewMail } from './outbox'
import { readerOf } from './readers'
import { forgotten, foundIn, instantAt, keptMs } from './store'

const papersIn = (kvs: readonly KeyValue[]): StoredMail[] =>
  kvs
    .flatMap(kv => foundIn(kv)?.value ?? [])
    .filter(({ kind }) => kind === 'order')
    .sort((a, b) => b.queuedAt.localeCompare(a.queuedAt))

/** The messages that carried an order's documents, newest first. */
export const papersMailed = async (connection: Connection, orderId: string): Promise<StoredMail[]> =>
  papersIn(await allUnder(connection, keyspace.mail.prefix(orderId)))

/** Whether the last message with an order's documents bounced. */
export const hasBounced = async (connection: Connection, orderId: string): Promise<boolean> =>
  (await papersMailed(connection, orderId))[0]?.state === 'bounced'

/** After a bounce or a withdrawal, a message's address may be wrong. */
export const isInDoubt = ({ state, problem }: StoredMail): boolean =>
  state === 'bounced' || problem?.cause === 'withdrawn'

/** For each order, the last message that sent its documents to a manually entered address. Addresses in doubt are skipped. */
export async function typedMailsOf(
  connection: Connection,
  orderIds: readonly string[],
): Promise<Map<string, StoredMail>> {
  const mails = new Map<string, StoredMail>()
  for (let from = 0; from < orderIds.length; from += maxOps) {
    const some = orderIds.slice(from, from + maxOps)
    const success = some.map(orderId => getPrefix(keyspace.mail.prefix(orderId)))
    const { results } = await connection.txn({ compare: [], success })
    for (const [n, orderId] of some.entries()) {
      // Withdrawing a copy does not imply that the original's address was wrong.
      const last = papersIn(rangeAt(results, n).kvs).find(mail => mail.problem?.cause !== 'withdrawn')
      if (last?.address && !isInDoubt(last)) mails.set(orderId, last)
    }
  }
  return mails
}

/** The address of the message that `typedMailsOf` finds for this order. */
export const typedAddressOf = async (connection: Connection, orderId: string): Promise<string | undefined> =>
  (await typedMailsOf(connection, [orderId])).get(orderId)?.address

/** The address for emails about an order: the address entered for the order, or else the buyer's. */
export async function addressOfOrder(
  sources: Uses<'connection' | 'replica'>,
  { orderId, buyer: username, seller }: Pick<Order, 'orderId' | 'buyer' | 'seller'>,
): Promise<string | undefined> {
  const address = await typedAddressOf(sources.connection, orderId)
  return (await readerOf(sources, { username, address, shop: seller })).address
}

/** Everything but the content of an automatic email about an order. Undefined if the order has no address. */
export async function envelopeFor(
  sources: Uses<'connection' | 'replica' | 'clock'>,
  { orderId, buyer: username, seller, language }: Order,
  mailId: string,
): Promise<Omit<NewMail<never>, 'data'> | undefined> {
  const typed = await typedAddressOf(sources.connection, orderId)
  const { address, shop } = await readerOf(sources, { username, address: typed, shop: seller })
  if (!address) return undefined
  const to = username ? { username, address: typed } : { address }
  return { mailId, orderId, to, shop, language, at: instantOf(sources.clock) }
}

/** The write that emails an order's documents, for the transaction of a step. Empty if the order has no address. */
export async function orderMailFor(
  sources: Uses<'connection' | 'replica' | 'clock'>,
  order: Order,
  mailId: string,
  hasLink?: true,
): Promise<Op[]> {
  const envelope = await envelopeFor(sources, order, mailId)
  const { orderId, number } = order
  return envelope ? [orderMail.queue({ ...envelope, data: { orderId, number, hasLink } })] : []
}

/**
 * What is left of a message after its retention period. An address entered for an order is kept while updates might still
 * be needed.
 */
export async function afterItsTime(
  { connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>,
  message: StoredMail,
): Promise<StoredMail | undefined> {
  const hasAddress = message.kind === 'order' && message.address && !isInDoubt(message)
  const order = hasAddress && orderIn(await connection.get(orderKey(message.about)))
  if (!order) return forgotten(message)
  const ends = keptLines(order).map(({ eventId, eventStart }) => {
    const event = replica.state.inventories.get(eventId)?.event?.value
    return event?.end ?? event?.start ?? eventStart
  })
  const isRecent = (at: string) => Date.parse(at) + keptMs > surelyPassedMs({ replica, clock })
  const isNeeded =
    dueBackMinor(order) > 0 || [...ends, ...(order.steps ?? []).map(({ at }) => at)].some(isRecent)
  return isNeeded ? { ...message, dueAt: instantAt(clock.now() + keptMs) } : forgotten(message)
}
