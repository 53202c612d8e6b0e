import type { MailList } from '#shared/mail/contract'
import type { Service } from '#shared/contract/service'
import { mailKey } from '../../keyspace'
import { found } from '../../terminal/edit-record'
import type { Writer } from './outbox'
import type { TerminalParts } from '../../terminal/uses'
import { watchMailbox } from './bounces'
import { framed } from './compose'
import { follow, orderList, outboxList } from './lists'
import { type OrderSources, orderWriter } from './order-letter'
import { readerOf } from './readers'
import { sendOrder } from './send-order'
import { keepSending } from './sender'
import { serverSettings } from './settings'
import { changeMail, ended, readMail, settled, waiting } from './store'

/** Sends what services have put into the outbox, and says what has become of it. */
export interface Mail
  extends Service<'mail', 'send' | 'letter' | 'again' | 'settle' | 'server' | 'setServer' | 'test'> {
  ofOrder(input: { orderId: string }, signal: AbortSignal | undefined): AsyncGenerator<MailList, void, void>
  outbox(input: unknown, signal: AbortSignal | undefined): AsyncGenerator<MailList, void, void>
  close(): Promise<void>
}

export interface MailOptions extends TerminalParts, OrderSources {
  /** One for each kind of message that other services queue. */
  writers: readonly Writer[]
  /** How long a server may be silent. */
  silenceMs?: number | undefined
}

export function createMail(given: MailOptions): Mail {
  const { connection, replica, clock, silenceMs = 45_000 } = given
  const writers = [orderWriter(given), ...given.writers]
  const closing = new AbortController()
  const options = { ...given, writers, silenceMs, signal: closing.signal }
  const mailbox = watchMailbox(options)
  const sender = keepSending(options, mailbox.soon)
  return {
    ...serverSettings(options, mailbox),
    send: (by, input) => sendOrder(options, by, input).then(sender.hurry),
    ofOrder: ({ orderId }, signal) =>
      follow(
        options,
        () => orderList(options, orderId),
        changed => changed.has(orderId),
        signal,
      ),
    outbox: (_, signal) =>
      follow(
        options,
        () => outboxList(options),
        ({ size }) => size > 0,
        signal,
      ),

    async letter(name) {
      const { value } = found(await readMail(connection, mailKey(name)), 'message', name.mailId)
      const reader = await readerOf(options, value)
      const letter = await writers.find(({ kind }) => kind === value.kind)?.write(value.data, reader)
      if (!letter) return { letter: undefined }
      const { subject, body } = framed(letter, reader, replica.state)
      return { letter: { subject, body } }
    },

    async again(_, name) {
      await changeMail(connection, mailKey(name), now => {
        const hasFailed = now.state === 'waiting' && now.problem
        return now.dueAt && (now.state === 'uncertain' || hasFailed) ? waiting(now, clock.now()) : undefined
      })
      sender.hurry()
    },

    settle: (_, name) =>
      changeMail(connection, mailKey(name), now => {
        if (now.state === 'waiting') return ended(now, 'dropped', clock.now(), { cause: 'withdrawn' })
        return settled(now)
      }),

    async close() {
      closing.abort()
      mailbox.close()
      await sender.close()
    },
  }
}
