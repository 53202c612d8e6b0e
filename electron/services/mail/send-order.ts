import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { mailedPapers } from '#shared/mail/mail'
import { mailKey } from '../../keyspace'
import type { Actor } from '../../terminal/book'
import { instantOf } from '../../terminal/clock'
import type { TerminalParts } from '../../terminal/uses'
import { readOrder } from '../orders'
import { newestFirst } from './lists'
import type { OrderSources } from './order-letter'
import { orderMail } from './order-mail'
import { readerOf } from './readers'
import { changeMail, settled } from './store'

/** Queues an order's documents, with an audit record. @throws Refusal `NOT_FOUND`, `ORDER_IS`, `NO_MAIL_ADDRESS` */
export async function sendOrder(
  options: TerminalParts & OrderSources,
  by: Actor,
  { operationId, orderId, address: typed }: Input<'mail', 'send'>,
): Promise<void> {
  const { book, clock, terminalId } = options
  const order = await readOrder(options.connection, orderId)
  const { number, status, buyer: username, language } = order
  if (mailedPapers(order).length === 0) throw new Refusal('ORDER_IS', { number, status })

  const earlier = (await newestFirst(options, orderId)).filter(({ kind }) => kind === 'order')
  if (earlier.some(({ mailId }) => mailId === operationId)) return
  const [last] = earlier
  // After a bounce or a withdrawal the address is in doubt, so the cashier is asked for it.
  const isInDoubt = last?.state === 'bounced' || last?.problem?.cause === 'withdrawn'
  const address = typed ?? last?.address
  const reader = await readerOf(options, { username, address })
  if (!reader.address || (isInDoubt && !typed)) throw new Refusal('NO_MAIL_ADDRESS', {})
  if (earlier.some(one => one.address === address && ['waiting', 'sending'].includes(one.state))) return

  const to = username ? { username, address } : { address: reader.address }
  const message = { mailId: operationId, orderId, to, language, terminalId, at: instantOf(clock) }
  await book.administer({
    operationId,
    compare: [],
    success: [orderMail.queue({ ...message, data: { orderId, number } })],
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
