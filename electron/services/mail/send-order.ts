import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { mailedPapers } from '#shared/mail/mail'
import { mailKey } from '../../keyspace'
import type { Actor } from '../../terminal/book'
import { instantOf } from '../../terminal/clock'
import { hostOf } from '../../terminal/hosted'
import type { Uses } from '../../terminal/uses'
import { readOrder } from '../orders'
import { isInDoubt, papersMailed } from './order-address'
import { orderMail } from './order-mail'
import { readerOf } from './readers'
import { changeMail, settled } from './store'

/**
 * Queues an order's documents, or a reservation's confirmation with its collect code, and writes an audit record. Any
 * service may call it. The same `operationId` queues nothing a second time.
 * @throws Refusal `NOT_FOUND`, `ORDER_IS`, `NO_MAIL_ADDRESS`
 */
export async function sendOrder(
  options: Uses<'connection' | 'replica' | 'book' | 'clock' | 'terminalId'>,
  by: Actor,
  { operationId, orderId, address: typed }: Input<'mail', 'send'>,
): Promise<void> {
  const { book, clock, replica } = options
  const terminalId = hostOf(replica.state, options.terminalId)
  const order = await readOrder(options.connection, orderId)
  const { number, status, buyer: username, language } = order
  if (mailedPapers(order).length === 0) throw new Refusal('ORDER_IS', { number, status })

  const earlier = await papersMailed(options.connection, orderId)
  if (earlier.some(({ mailId }) => mailId === operationId)) return
  const [last] = earlier
  const address = typed ?? last?.address
  const reader = await readerOf(options, { username, address, shop: order.seller })
  if (!reader.address || (last && isInDoubt(last) && !typed)) throw new Refusal('NO_MAIL_ADDRESS', {})
  if (earlier.some(one => one.address === address && ['waiting', 'sending'].includes(one.state))) return

  const to = username ? { username, address } : { address: reader.address }
  const isCorrection = typed
    ? (order.isForGuest && by.username === order.seller) || undefined
    : last?.isCorrection
  const message = {
    mailId: operationId,
    orderId,
    to,
    isCorrection,
    language,
    terminalId,
    at: instantOf(clock),
  }
  await book.administer({
    operationId,
    compare: [],
    success: [orderMail.queue({ ...message, shop: reader.shop, data: { orderId, number } })],
    entry: {
      actor: by.username,
      action: 'mail-queued',
      subject: mailKey({ about: orderId, mailId: operationId }),
      detail: { number },
    },
  })
  // The new message deals with those that did not arrive.
  for (const one of earlier.filter(settled)) await changeMail(options.connection, mailKey(one), settled)
}
