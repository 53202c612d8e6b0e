import type { MailHost, MailProblem } from '#shared/mail/mail'
import { backgroundJob } from '../../cluster/background-job'
import { settingOf } from '../../data/replica'
import { keyIn, tokenIn } from './compose'
import type { Courier } from './deliver'
import { oneLine, problemOf, type Server, type SmtpError, trustOf } from './failures'
import { changeMailing, readSetup } from './mailing'
import type { Password } from './password'
import { changeMail, ended, keptMs, pauseMs } from './store'

/** The useful part of a bounce report is at the start; the rest is our own attachments. */
const readBytes = 200_000

/** Finds which of our messages a delivery status notification (RFC 3464) reports as failed. Delay reports are ignored. */
export async function bounceIn(source: Uint8Array): Promise<{ key: string; answer: string } | undefined> {
  const { default: PostalMime } = await import('postal-mime')
  const { attachments } = await PostalMime.parse(source, { forceRfc822Attachments: true })
  const part = (type: RegExp) => {
    const content = attachments.find(({ mimeType }) => type.test(mimeType))?.content ?? ''
    return typeof content === 'string' ? content : new TextDecoder().decode(content)
  }
  const status = part(/delivery-status$/).replace(/\r?\n[ \t]+/g, ' ')
  const field = (name: string) => new RegExp(`^${name}: *(?:smtp;)?(.*)$`, 'im').exec(status)?.[1]
  const key = keyIn(part(/rfc822|global(-headers)?$/))
  if (!key || !/^failed/i.test(field('Action') ?? '')) return undefined
  return { key, answer: oneLine(field('Diagnostic-Code') ?? field('Status') ?? '') }
}

/**
 * Polls the sender's mailbox for bounces and unsubscribe requests. Polling starts a minute after this till sends
 * something, and continues at increasing intervals. The mailbox is never modified, because staff may also use it.
 */
export function watchMailbox(options: Omit<Courier, 'signal' | 'smtp'> & { password: Password }) {
  const { connection, replica, clock, log, silenceMs, password } = options
  /** The mailbox being read, and this till's position in it. */
  let read = { mailbox: '', uid: 0 }
  let looks = 0
  const listeners: ((token: string) => Promise<void>)[] = []
  const open = new Set<{ close(): void }>()

  async function readReports(server: Server, { host, port, encryption }: MailHost): Promise<void> {
    const { ImapFlow } = await import('imapflow')
    const imap = new ImapFlow({
      host,
      port,
      secure: encryption === 'tls',
      ...(encryption !== 'tls' && { doSTARTTLS: encryption === 'starttls' }),
      tls: trustOf(server),
      auth: { user: server.user ?? server.sender, pass: server.mailPassword ?? '' },
      logger: false,
      connectionTimeout: silenceMs,
      greetingTimeout: silenceMs,
      socketTimeout: silenceMs,
    })
    // The running command fails with the same error.
    imap.on('error', () => {})
    open.add(imap)
    try {
      await imap.connect()
      const { uidValidity } = await imap.mailboxOpen('INBOX', { readOnly: true })
      const mailbox = `${server.user} ${host} ${uidValidity}`
      if (read.mailbox !== mailbox) read = { mailbox, uid: 0 }
      // Skip mail that another till has processed: since then, a message may have been resent or a recipient may have
      // resubscribed.
      const { read: ofVenue } = (await readSetup(connection)).mailing
      if (ofVenue?.mailbox === mailbox) read.uid = Math.max(read.uid, ofVenue.uid)
      const recent = { since: new Date(clock.now() - keptMs), uid: `${read.uid + 1}:*` }
      for (const { uid, bodyStructure, envelope } of await imap.fetchAll(
        recent,
        { bodyStructure: true, envelope: true },
        { uid: true },
      )) {
        if (uid <= read.uid) continue
        const isReport = bodyStructure?.type === 'multipart/report'
        if (isReport) {
          const report = await imap.fetchOne(`${uid}`, { source: { maxLength: readBytes } }, { uid: true })
          const { source } = report || {}
          if (source) await note(source)
        }
        const token = tokenIn(envelope?.subject ?? '')
        if (token) for (const stop of listeners) await stop(token)
        if (isReport || token) await changeMailing(connection, () => ({ read: { mailbox, uid } }))
        read.uid = Math.max(read.uid, uid)
      }
      await imap.logout()
    } finally {
      open.delete(imap)
      imap.close()
    }
  }

  async function note(source: Uint8Array): Promise<void> {
    // An unparsable report must not block later ones.
    const bounce = await bounceIn(source).catch(() => undefined)
    if (!bounce) return
    await changeMail(connection, bounce.key, message =>
      message.dueAt && ['sending', 'sent', 'uncertain'].includes(message.state)
        ? ended(message, 'bounced', clock.now(), { cause: 'returned', answer: bounce.answer })
        : undefined,
    )
  }

  /** Reads the mailbox now, if there is one. @returns the problem, if reading failed */
  const readNow = async (server: Server | undefined): Promise<MailProblem | undefined> =>
    server?.mailbox &&
    readReports(server, server.mailbox).then(
      () => undefined,
      (failure: SmtpError) => problemOf(failure),
    )

  const reading = backgroundJob(
    { clock, log },
    {
      name: 'mailbox',
      does: 'read the mailbox',
      everyMs: pauseMs(1),
      async work(signal) {
        const server = await password.unlock(settingOf(replica.state, 'mail'))
        if (!server?.mailbox) return pauseMs(Number.POSITIVE_INFINITY)
        // Schedule the next poll from the start of this one, however long it takes.
        reading.soon(pauseMs(++looks + 1))
        const problem = await readNow(server)
        if (problem && !signal.aborted)
          log.warn(
            { 'event.action': 'mailbox-failed', 'labels.cause': problem.cause },
            'could not read the mailbox',
          )
        return pauseMs(looks + 1)
      },
      onClose() {
        for (const imap of open) imap.close()
      },
    },
  )

  return {
    ...reading,
    readNow,
    onUnsubscribe: (stop: (typeof listeners)[number]) => void listeners.push(stop),
    /** Call after sending, to ensure that the mailbox is read within a minute. */
    expect() {
      looks = 0
      reading.soon(pauseMs(1))
    },
  }
}
