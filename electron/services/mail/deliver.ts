import type { MailProblem } from '#shared/mail/mail'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { mailKey, type StoredMail } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { compose } from './compose'
import { oneLine, type Server } from './failures'
import type { MailSetup } from './mailing'
import type { MailTemplate } from './outbox'
import { type Addressee, readerOf } from './readers'
import type { Smtp, SmtpOutcome } from './smtp'
import { blamed, endStops, stopSending, stopsAt } from './stops'
import { changeMail, ended, instantAt, pauseMs, replaceMail, type VersionedMail, waiting } from './store'

export interface Courier extends Uses<'connection' | 'replica' | 'clock' | 'terminalId' | 'log'> {
  writers: readonly MailTemplate[]
  /** Inactivity timeout for the server. */
  silenceMs: number
  smtp: Smtp
  signal: AbortSignal
}

/** How long a message is reserved for the till that started sending it. */
export const turnMs = 3 * 60_000

type DeliveryResult = SmtpOutcome | { state: 'dropped'; problem: { cause: 'no-address' | 'outdated' } }

/**
 * Makes one attempt to send a pending message and records the outcome.
 *
 * An SMTP server accepts a message on receiving the terminating dot. A till sends that dot only after changing the
 * message from `waiting` to `sending`, which at most one till can do. If the till crashes before that change, the message
 * is retried. If it crashes afterwards, the message becomes uncertain.
 * @param server the configured server, with this till's password
 * @returns undefined if another till won the race
 */
export async function deliver(
  courier: Courier,
  setup: MailSetup,
  server: Server,
  found: VersionedMail,
): Promise<DeliveryResult | undefined> {
  const { connection, clock, terminalId, log, signal } = courier
  const tries = found.value.tries + 1
  const value = { ...waiting(found.value, clock.now(), turnMs), terminalId, tries }
  const reader = await readerOf(courier, value)
  const modRevision = await replaceMail(connection, found, value)
  if (!modRevision) return undefined

  const end = await attempt(courier, server, { value, modRevision }, reader).catch(
    (error: unknown): DeliveryResult => {
      log.warn(
        { 'event.action': 'mail-not-written', err: error },
        'could not prepare an email; will try again',
      )
      const answer = oneLine(error instanceof Error ? error.message : String(error))
      return { state: 'waiting', problem: { cause: 'unwritable', answer } }
    },
  )
  // Log neither the address nor the server's response, which may contain it.
  const labels = {
    'labels.mail': mailKey(value),
    'labels.state': end.state,
    'labels.cause': end.problem?.cause,
  }
  log.info({ 'event.action': 'mail-tried', ...labels }, 'tried to send an email')

  // Other tills must see that sending is paused before they see that the message is pending again.
  const stopMs =
    end.state === 'waiting' && !signal.aborted ? await stopSending(courier, setup, end.problem) : 0
  const record = (now: StoredMail) => {
    // A late response still applies after another till has marked the message as uncertain.
    if (now.tries !== tries || !['waiting', 'sending', 'uncertain'].includes(now.state)) return undefined
    return end.state === 'waiting'
      ? waitingAfter(end.problem, now, clock.now(), stopMs)
      : ended(now, end.state, clock.now(), end.problem)
  }
  await untilAnswered(() => changeMail(connection, mailKey(value), record), { signal })
  if (end.state === 'sent' && stopsAt(setup.mailing, terminalId).length > 0) await endStops(courier)
  return end
}

/**
 * Limit and password failures are unrelated to the message, so it keeps its place in the queue. A server might reject the
 * sender for just this message, so a different message is tried first when sending resumes.
 */
function waitingAfter(problem: MailProblem, message: StoredMail, nowMs: number, stopMs: number): StoredMail {
  const { cause } = problem
  if (cause === 'limit' || blamed[cause] === 'password') return waiting(message, nowMs)
  return waiting(message, nowMs, pauseMs(message.tries) + (cause === 'sender' ? stopMs : 0), problem)
}

async function attempt(
  courier: Courier,
  server: Server,
  mail: VersionedMail,
  reader: Addressee,
): Promise<DeliveryResult> {
  const { connection, replica, clock, writers } = courier
  const { value: message } = mail
  if (!reader.address) return { state: 'dropped', problem: { cause: 'no-address' } }
  const letter = await writers.find(({ kind }) => kind === message.kind)?.write(message.data, reader)
  if (!letter) return { state: 'dropped', problem: { cause: 'outdated' } }
  const envelope = { sender: server.sender, reader, connection, replica, key: mailKey(message) }
  return courier.smtp.handOver(server, {
    address: reader.address,
    silenceMs: courier.silenceMs,
    signal: courier.signal,
    content: () => compose(letter, { ...envelope, nowMs: clock.now() }),
    async beforeEnd() {
      const sending = { ...message, state: 'sending' as const, dueAt: instantAt(clock.now() + turnMs) }
      if (!(await replaceMail(connection, mail, sending)))
        throw new Error('The message was changed meanwhile')
    },
  })
}
