import type { MailProblem } from '#shared/mail/mail'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { mailKey, type StoredMail } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { compose } from './compose'
import { oneLine, type Server } from './failures'
import type { MailSetup } from './mailing'
import type { MailTemplate } from './outbox'
import { type Addressee, readerOf } from './readers'
import type { SmtpOutcome, Smtp } from './smtp'
import { blamed, endStops, stopSending, stopsAt } from './stops'
import { changeMail, ended, type VersionedMail, instantAt, pauseMs, replaceMail, waiting } from './store'

export interface Courier extends Uses<'connection' | 'replica' | 'clock' | 'terminalId' | 'log'> {
  writers: readonly MailTemplate[]
  /** How long a server may be silent. */
  silenceMs: number
  smtp: Smtp
  signal: AbortSignal
}

/** How long the other tills leave a message to the till that has begun with it. */
export const turnMs = 3 * 60_000

type DeliveryResult = SmtpOutcome | { state: 'dropped'; problem: { cause: 'no-address' | 'outdated' } }

/**
 * Tries once to send a message that waits, and records what came of it.
 *
 * The server takes a message with the dot that ends it. A till sends that dot only after it has itself changed the
 * message from `waiting` to `sending`, which one till at most can do. If it dies before, the message is tried again. If
 * it dies afterwards, the message becomes uncertain.
 * @param server the setup's, with this till's password
 * @returns undefined if another till was faster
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

  const end = await attempt(courier, server, { value, modRevision }, reader).catch((error: unknown): DeliveryResult => {
    log.warn({ 'event.action': 'mail-not-written', err: error }, 'could not prepare an email; will try again')
    const answer = oneLine(error instanceof Error ? error.message : String(error))
    return { state: 'waiting', problem: { cause: 'unwritable', answer } }
  })
  // The log names neither the address nor the server's answer, which may repeat it.
  const labels = {
    'labels.mail': mailKey(value),
    'labels.state': end.state,
    'labels.cause': end.problem?.cause,
  }
  log.info({ 'event.action': 'mail-tried', ...labels }, 'tried to send an email')

  // The other tills must see the stop before they see that the message waits again.
  const stopMs =
    end.state === 'waiting' && !signal.aborted ? await stopSending(courier, setup, end.problem) : 0
  const record = (now: StoredMail) => {
    // A late answer still counts after another till has called the message uncertain.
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
 * A limit or a password says nothing about the message, which keeps its place. A server may refuse the sender for one
 * message only, so another is tried first when the stop ends.
 */
function waitingAfter(problem: MailProblem, message: StoredMail, nowMs: number, stopMs: number): StoredMail {
  const { cause } = problem
  if (cause === 'limit' || blamed[cause] === 'password') return waiting(message, nowMs)
  return waiting(message, nowMs, pauseMs(message.tries) + (cause === 'sender' ? stopMs : 0), problem)
}

async function attempt(courier: Courier, server: Server, mail: VersionedMail, reader: Addressee): Promise<DeliveryResult> {
  const { connection, replica, clock, writers } = courier
  const { value: message } = mail
  if (!reader.address) return { state: 'dropped', problem: { cause: 'no-address' } }
  const letter = await writers.find(({ kind }) => kind === message.kind)?.write(message.data, reader)
  if (!letter) return { state: 'dropped', problem: { cause: 'outdated' } }
  const envelope = { sender: server.sender, reader, state: replica.state, key: mailKey(message) }
  return courier.smtp.handOver(server, {
    address: reader.address,
    silenceMs: courier.silenceMs,
    signal: courier.signal,
    content: () => compose(letter, { ...envelope, nowMs: clock.now() }),
    async beforeEnd() {
      const sending = { ...message, state: 'sending' as const, dueAt: instantAt(clock.now() + turnMs) }
      if (!(await replaceMail(connection, mail, sending))) throw new Error('The message was changed meanwhile')
    },
  })
}
