import { Readable } from 'node:stream'
import { isDeepStrictEqual } from 'node:util'
import type SmtpConnection from 'nodemailer/lib/smtp-connection'
import type { MailProblem } from '#shared/mail/mail'
import { problemOf, type Server, type SmtpError, trustOf } from './failures'

/** `waiting` means that the server has definitely not accepted the message, but may do so later. */
export type SmtpOutcome =
  | { state: 'sent'; problem?: undefined }
  | { state: 'waiting' | 'bounced' | 'uncertain'; problem: MailProblem }

interface Handover {
  address: string
  /** Called once the server has accepted the address. */
  content(): Promise<Buffer>
  /** Called before the terminating dot. If it throws, the dot is never sent and the server discards the message. */
  beforeEnd?(): Promise<void>
  /** Inactivity timeout for the server. */
  silenceMs: number
  signal: AbortSignal
}

/** The overall timeout for a server that keeps responding but never finishes, as a multiple of the inactivity timeout. */
const silencesAtMost = 4

/** How long a connection stays open for the next message. */
const lingerMs = 5_000

/** Sends messages to a server one at a time over a single connection. */
export interface Smtp {
  /** @throws any error from `content` or `beforeEnd`, in which case the message has not been sent */
  handOver(server: Server, handover: Handover): Promise<SmtpOutcome>
  close(): void
}

export function openSmtp(): Smtp {
  let idle: { smtp: SmtpConnection; server: Server; timer: NodeJS.Timeout } | undefined

  function take(): SmtpConnection | undefined {
    const { smtp, timer } = idle ?? {}
    clearTimeout(timer)
    idle = undefined
    return smtp
  }
  const close = () => take()?.quit()

  async function handOver(server: Server, handover: Handover): Promise<SmtpOutcome> {
    if (!isDeepStrictEqual(idle?.server, server)) close()
    const used = take()
    const smtp = used ?? (await connectionTo(server, handover.silenceMs))
    const { failure, reached } = await talk(smtp, server, handover, used !== undefined)
    const outcome = outcomeOf(failure, reached === 'end')
    if (outcome.state === 'sent' || outcome.state === 'bounced')
      idle = { smtp, server, timer: setTimeout(close, lingerMs).unref() }
    else smtp.close()
    // A server may disconnect between messages, or limit the number of messages per connection.
    const isWornOut =
      used && reached === 'envelope' && outcome.state === 'waiting' && outcome.problem.cause !== 'later'
    return isWornOut ? handOver(server, handover) : outcome
  }
  return { handOver, close }
}

async function connectionTo(server: Server, silenceMs: number): Promise<SmtpConnection> {
  const { default: Connection } = await import('nodemailer/lib/smtp-connection')
  const smtp = new Connection({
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
  // A failed idle connection is detected when the next message is sent.
  smtp.on('error', () => {})
  return smtp
}

/** Sends one message and reports the stage it reached. */
async function talk(smtp: SmtpConnection, server: Server, handover: Handover, isSignedIn: boolean) {
  const { address, silenceMs, signal } = handover
  let reached = 'envelope' as 'envelope' | 'content' | 'end'
  let ours: { thrown: unknown } | undefined
  async function* message() {
    try {
      reached = 'content'
      yield await handover.content()
      await handover.beforeEnd?.()
      reached = 'end'
    } catch (thrown) {
      ours = { thrown }
      throw new Error('The message was not ended')
    }
  }
  let end = (_?: SmtpError | null) => {}
  const giveUp = () => end(Object.assign(new Error('Gave up waiting'), { code: 'ETIMEDOUT' }))
  const limit = setTimeout(giveUp, silencesAtMost * silenceMs)
  const failure = await new Promise<SmtpError | null | undefined>(resolve => {
    end = resolve
    const next = (step: () => void) => (error?: SmtpError | null) => (error ? end(error) : step())
    const envelope = { from: server.sender, to: [address] }
    const send = () => smtp.send(envelope, Readable.from(message(), { objectMode: false }), end)
    const signIn = () => smtp.login({ user: server.user, pass: server.mailPassword }, next(send))
    if (signal.aborted) return giveUp()
    signal.addEventListener('abort', giveUp)
    smtp.on('error', end)
    if (isSignedIn) smtp.reset(next(send))
    else smtp.connect(next(server.user ? signIn : send))
  })
  clearTimeout(limit)
  signal.removeEventListener('abort', giveUp)
  smtp.off('error', end)
  if (!ours) return { failure, reached }
  smtp.close()
  throw ours.thrown
}

function outcomeOf(failure: SmtpError | null | undefined, mayHaveEnded: boolean): SmtpOutcome {
  if (!failure) return { state: 'sent' }
  const problem = problemOf(failure)
  if (mayHaveEnded && failure.code !== 'EMESSAGE')
    return { state: 'uncertain', problem: { ...problem, cause: 'cut-off' } }
  return {
    state: problem.cause === 'recipient' || problem.cause === 'content' ? 'bounced' : 'waiting',
    problem,
  }
}
