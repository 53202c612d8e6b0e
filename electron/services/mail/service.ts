import type { Service } from '#shared/contract/service'
import type { MailList } from '#shared/mail/contract'
import type { MailStop } from '#shared/mail/mail'
import type { BackgroundJob } from '../../cluster/background-job'
import { mailKey } from '../../data/keyspace'
import { found } from '../../terminal/edit-record'
import { sendAgain, sendAllAgain } from './again'
import { watchMailbox } from './bounces'
import { changedOrderWriters } from './changed-orders'
import { framed } from './compose'
import { follow, orderList, outboxList } from './lists'
import { type OrderSources, orderWriter } from './order-letter'
import type { MailTemplate } from './outbox'
import { type Outlook, readOutlook, readStop } from './outlook'
import { keepPassword, type PasswordOptions } from './password'
import { followQueue } from './queue'
import { readerOf } from './readers'
import { sendOrder } from './send-order'
import { keepSending } from './sender'
import { serverSettings } from './settings'
import { changeMail, ended, readMail, settled } from './store'

/** Sends the messages that services put in the outbox, and reports their status. */
export interface MailService
  extends Service<
    'mail',
    'send' | 'letter' | 'again' | 'allAgain' | 'setPublicAddress' | 'settle' | 'server' | 'setServer' | 'test'
  > {
  ofOrder(input: { orderId: string }, signal: AbortSignal | undefined): AsyncGenerator<MailList, void, void>
  outbox(input: unknown, signal: AbortSignal | undefined): AsyncGenerator<MailList, void, void>
  /** Registers the writer for a kind of message that another service queues. */
  addWriter(writer: MailTemplate): void
  /** Calls `stop` with an email's token when its recipient unsubscribes by email. The token is untrusted: anyone can send one. */
  onUnsubscribe(stop: (token: string) => Promise<void>): void
  /** The reason why sending is paused, if it is. */
  stop(): Promise<MailStop | undefined>
  /** The messages for these orders and users, each with its sending time. */
  outlook(abouts: readonly string[]): Promise<Outlook[]>
  /** The jobs that manage the password, read the mailbox and send messages. */
  readonly backgroundJobs: readonly BackgroundJob[]
}

export interface MailOptions extends PasswordOptions, OrderSources {
  /** Aborts when the till shuts down. */
  signal: AbortSignal
  /** Inactivity timeout for the server. */
  silenceMs?: number | undefined
}

export function createMail(given: MailOptions): MailService {
  const { connection, replica, clock, silenceMs = 45_000 } = given
  const writers = [orderWriter(given), ...changedOrderWriters(given)]
  const options = { ...given, writers, silenceMs, queue: followQueue(given), password: keepPassword(given) }
  const mailbox = watchMailbox(options)
  const sender = keepSending(options, mailbox.expect)
  return {
    ...serverSettings(options, mailbox),
    send: (by, input) => sendOrder(options, by, input),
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
      const reader = { ...(await readerOf(options, value)), isPreview: true }
      const letter = await writers.find(({ kind }) => kind === value.kind)?.write(value.data, reader)
      if (!letter) return { letter: undefined }
      const { subject, body } = framed(letter, reader, replica.state)
      return { letter: { subject, body: letter.why ? [...body, letter.why] : body } }
    },

    again: (_, name) => sendAgain(options, name),
    allAgain: (_, { withUncertain }) =>
      sendAllAgain(options, withUncertain ? ['bounced', 'uncertain'] : ['bounced']),

    settle: (_, name) =>
      changeMail(connection, mailKey(name), now => {
        if (now.state === 'waiting') return ended(now, 'dropped', clock.now(), { cause: 'withdrawn' })
        return settled(now)
      }),

    addWriter(writer) {
      writers.push(writer)
      sender.soon()
    },
    onUnsubscribe: mailbox.onUnsubscribe,
    stop: () => readStop(options),
    outlook: abouts => readOutlook(options, abouts),
    backgroundJobs: [options.password, mailbox, sender],
  }
}
