import { Readable } from 'node:stream'
import type { MailProblem } from '#shared/mail/mail'
import { type Failure, problemOf, type Server, trustOf } from './failures'

/** `waiting`: the server certainly has not taken the message, and may take it later. */
export type Outcome =
  | { state: 'sent'; problem?: undefined }
  | { state: 'waiting' | 'bounced' | 'uncertain'; problem: MailProblem }

export interface Handover {
  address: string
  /** Called once the server has accepted the address. */
  content(): Promise<Buffer>
  /** Called before the dot that ends the message. If it throws, the dot is never sent, and the server drops the rest. */
  beforeEnd?(): Promise<void>
  /** How long the server may be silent. */
  silenceMs: number
  signal: AbortSignal
}

/** Ends the talk with a server that is never silent for long, but never comes to an end either. */
const silencesAtMost = 4

/**
 * Hands one message to the server, over a connection of its own.
 * @throws what `content` or `beforeEnd` throws; the message has not gone out then
 */
export async function handOver(server: Server, handover: Handover): Promise<Outcome> {
  const { address, silenceMs, signal } = handover
  const { default: SmtpConnection } = await import('nodemailer/lib/smtp-connection')
  const smtp = new SmtpConnection({
    host: server.host,
    port: server.port,
    secure: server.encryption === 'tls',
    requireTLS: server.encryption === 'starttls',
    ignoreTLS: server.encryption === 'none',
    tls: trustOf(server),
    dnsTimeout: silenceMs,
    connectionTimeout: silenceMs,
    greetingTimeout: silenceMs,
    socketTimeout: silenceMs,
  })
  let mayHaveEnded = false
  let ours: { thrown: unknown } | undefined
  async function* message() {
    try {
      yield await handover.content()
      await handover.beforeEnd?.()
      mayHaveEnded = true
    } catch (thrown) {
      ours = { thrown }
      throw new Error('The message was not ended')
    }
  }
  let giveUp = () => {}
  const limit = setTimeout(() => giveUp(), silencesAtMost * silenceMs)
  const failure = await new Promise<Failure | null | undefined>(end => {
    const next = (step: () => void) => (error?: Failure | null) => (error ? end(error) : step())
    const envelope = { from: server.sender, to: [address] }
    const send = () => smtp.send(envelope, Readable.from(message(), { objectMode: false }), end)
    const signIn = () => smtp.login({ user: server.user, pass: server.mailPassword }, next(send))
    giveUp = () => end(Object.assign(new Error('Gave up waiting'), { code: 'ETIMEDOUT' }))
    if (signal.aborted) return giveUp()
    signal.addEventListener('abort', giveUp)
    smtp.on('error', end)
    smtp.connect(next(server.user ? signIn : send))
  })
  clearTimeout(limit)
  signal.removeEventListener('abort', giveUp)
  if (!failure) {
    smtp.quit()
    return { state: 'sent' }
  }
  smtp.close()
  if (ours) throw ours.thrown
  const problem = problemOf(failure)
  if (mayHaveEnded && failure.code !== 'EMESSAGE')
    return { state: 'uncertain', problem: { ...problem, cause: 'cut-off' } }
  return {
    state: problem.cause === 'recipient' || problem.cause === 'content' ? 'bounced' : 'waiting',
    problem,
  }
}
