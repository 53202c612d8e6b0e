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

/** Sends what services have put into the outbox, and says what has become of it. */
export interface MailService
  extends Service<
    'mail',
    'send' | 'letter' | 'again' | 'allAgain' | 'setPublicAddress' | 'settle' | 'server' | 'setServer' | 'test'
  > {
  ofOrder(input: { orderId: string }, signal: AbortSignal | undefined): AsyncGenerator<MailList, void, void>
  outbox(input: unknown, signal: AbortSignal | undefined): AsyncGenerator<MailList, void, void>
  /** Teaches the till to write a kind of message that another service queues. */
  addWriter(writer: MailTemplate): void
  /** Calls `stop` with a letter's token when its reader has unsubscribed by email. Anybody can send any token. */
  onUnsubscribe(stop: (token: string) => Promise<void>): void
  /** Why the venue's messages wait, if they do. */
  stop(): Promise<MailStop | undefined>
  /** The messages of these orders and users, each with the time at which it goes out. */
  outlook(abouts: readonly string[]): Promise<Outlook[]>
  /** Looking after the password, reading the mailbox, and sending. */
  readonly backgroundJobs: readonly BackgroundJob[]
}

export interface MailOptions extends PasswordOptions, OrderSources {
  /** Aborts when the till ends. */
  signal: AbortSignal
  /** How long a server may be silent. */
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
