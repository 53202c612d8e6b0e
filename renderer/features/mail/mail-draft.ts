import { keepsPassword, type MailHost, type MailServer, mailServer } from '#shared/mail/mail'
import { mailText } from '../../ui/text/later'
import type { Problems } from '../../ui/use-form'

const text = mailText.server

type Encryption = MailHost['encryption']

const usualPorts: Record<'smtp' | 'imap', Record<Encryption, number>> = {
  smtp: { starttls: 587, tls: 465, none: 25 },
  imap: { starttls: 143, tls: 993, none: 143 },
}

/** A server as it was typed. */
export interface TypedHost {
  host: string
  port: string
  encryption: Encryption
}

const typedHost = ({ host, port, encryption }: MailHost): TypedHost => ({ host, port: `${port}`, encryption })
const hostFrom = ({ host, port, encryption }: TypedHost) => ({
  host: host.trim(),
  port: Number(port),
  encryption,
})

/** The usual port follows the encryption. Any other stays. */
export function withEncryption(kind: 'smtp' | 'imap', typed: TypedHost, encryption: Encryption): TypedHost {
  const isUsual = Number(typed.port) === usualPorts[kind][typed.encryption]
  return { ...typed, encryption, port: isUsual ? `${usualPorts[kind][encryption]}` : typed.port }
}

export const draftOf = (server: MailServer | null) => ({
  smtp: typedHost(server ?? { host: '', port: usualPorts.smtp.starttls, encryption: 'starttls' }),
  imap: typedHost(server?.mailbox ?? { host: '', port: usualPorts.imap.tls, encryption: 'tls' }),
  sender: server?.sender ?? '',
  user: server?.user ?? '',
  password: '',
  hasCertificate: server?.certificate !== undefined,
  certificate: server?.certificate ?? '',
})
type Draft = ReturnType<typeof draftOf>

/** `null` where no server is named. */
export function serverFrom({
  smtp,
  imap,
  sender,
  user,
  hasCertificate,
  certificate,
}: Draft): MailServer | null {
  if (smtp.host.trim() === '') return null
  return {
    ...hostFrom(smtp),
    sender: sender.trim(),
    ...(user.trim() && { user: user.trim() }),
    ...(hasCertificate && { certificate: certificate.trim() }),
    ...(imap.host.trim() && { mailbox: hostFrom(imap) }),
  }
}

export function needsPassword(draft: Draft, saved: MailServer | null): boolean {
  const server = serverFrom(draft)
  return server?.user !== undefined && !keepsPassword(saved ?? undefined, server)
}

export function problemsOf(draft: Draft, saved: MailServer | null): Problems {
  const server = serverFrom(draft)
  if (!server) return {}
  const wrong = mailServer.safeParse(server).error?.issues.map(({ path }) => path.join('.')) ?? []
  const isPem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.test(draft.certificate)
  return {
    ...(wrong.includes('host') && { smtpHost: text.wrongHost }),
    ...(wrong.includes('port') && { smtpPort: text.wrongPort }),
    ...(wrong.includes('sender') && { sender: mailText.wrongAddress }),
    ...(server.mailbox && !server.user && { user: text.mailboxNeedsUser }),
    ...(draft.password === '' && needsPassword(draft, saved) && { password: text.passwordNeeded }),
    ...(wrong.includes('mailbox.host') && { imapHost: text.wrongHost }),
    ...(wrong.includes('mailbox.port') && { imapPort: text.wrongPort }),
    ...(draft.hasCertificate && !isPem && { certificate: text.wrongCertificate }),
  }
}
