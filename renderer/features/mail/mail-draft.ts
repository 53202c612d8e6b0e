import { readableAddress } from '#shared/base/readable-address'
import { keepsPassword, type MailHost, type MailServer, mailServer } from '#shared/mail/mail'
import { typedCount } from '../../ui/number-field'
import { mailText } from '../../ui/text/later'
import type { FormProblems } from '../../ui/use-form'

const text = mailText.server

type Encryption = MailHost['encryption']

const usualPorts: Record<'smtp' | 'imap', Record<Encryption, number>> = {
  smtp: { starttls: 587, tls: 465, none: 25 },
  imap: { starttls: 143, tls: 993, none: 143 },
}

/** A server's settings as typed. */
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

/** A default port changes with the encryption setting. A custom port is kept. */
export function withEncryption(kind: 'smtp' | 'imap', typed: TypedHost, encryption: Encryption): TypedHost {
  const isUsual = Number(typed.port) === usualPorts[kind][typed.encryption]
  return { ...typed, encryption, port: isUsual ? `${usualPorts[kind][encryption]}` : typed.port }
}

export const providers = ['other', 'gmail', 'microsoft'] as const
type Provider = (typeof providers)[number]

export function providerOf(host: string): Provider | undefined {
  if (/\.(gmail|googlemail)\.com$/i.test(host)) return 'gmail'
  return /\.(office365|outlook)\.com$/i.test(host) ? 'microsoft' : undefined
}

/** The values prefilled for each provider. */
export const presets: Record<Provider, Partial<MailSettingsDraft>> = {
  other: {},
  gmail: {
    smtp: { host: 'smtp.gmail.com', port: '587', encryption: 'starttls' },
    imap: { host: 'imap.gmail.com', port: '993', encryption: 'tls' },
    perDay: '500',
    hasCertificate: false,
  },
  microsoft: {
    smtp: { host: '', port: '25', encryption: 'starttls' },
    imap: { host: '', port: '993', encryption: 'tls' },
    user: '',
    perDay: '',
    hasCertificate: false,
  },
}

export const draftOf = (server: MailServer | null) => ({
  smtp: typedHost(server ?? { host: '', port: usualPorts.smtp.starttls, encryption: 'starttls' }),
  imap: typedHost(server?.mailbox ?? { host: '', port: usualPorts.imap.tls, encryption: 'tls' }),
  sender: readableAddress(server?.sender) ?? '',
  user: server?.user ?? '',
  password: '',
  provider: providerOf(server?.host ?? '') ?? 'other',
  perDay: `${server?.perDay ?? ''}`,
  hasCertificate: server?.certificate !== undefined,
  certificate: server?.certificate ?? '',
})
type MailSettingsDraft = ReturnType<typeof draftOf>

/** Returns `null` if no server is specified. */
export function serverFrom({
  smtp,
  imap,
  sender,
  user,
  perDay,
  hasCertificate,
  certificate,
}: MailSettingsDraft): MailServer | null {
  if (smtp.host.trim() === '') return null
  return {
    ...hostFrom(smtp),
    sender: sender.trim(),
    ...(user.trim() && { user: user.trim() }),
    ...(perDay.trim() && { perDay: typedCount(perDay) ?? 0 }),
    ...(hasCertificate && { certificate: certificate.trim() }),
    ...(imap.host.trim() && { mailbox: hostFrom(imap) }),
  }
}

export function needsPassword(draft: MailSettingsDraft, saved: MailServer | null): boolean {
  const server = serverFrom(draft)
  return server?.user !== undefined && !keepsPassword(saved ?? undefined, server)
}

export function problemsOf(draft: MailSettingsDraft, saved: MailServer | null): FormProblems {
  const server = serverFrom(draft)
  // Choosing a provider must not silently remove the saved server.
  if (!server)
    return ['other', draftOf(saved).provider].includes(draft.provider) ? {} : { smtpHost: text.wrongHost }
  const wrong = mailServer.safeParse(server).error?.issues.map(({ path }) => path.join('.')) ?? []
  const isPem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/.test(draft.certificate)
  return {
    ...(wrong.includes('host') && { smtpHost: text.wrongHost }),
    ...(wrong.includes('port') && { smtpPort: text.wrongPort }),
    ...(wrong.includes('sender') && { sender: mailText.wrongAddress }),
    ...(wrong.includes('perDay') && { perDay: text.wrongPerDay }),
    ...(server.mailbox && !server.user && { user: text.mailboxNeedsUser }),
    ...(draft.password === '' && needsPassword(draft, saved) && { password: text.passwordNeeded }),
    ...(wrong.includes('mailbox.host') && { imapHost: text.wrongHost }),
    ...(wrong.includes('mailbox.port') && { imapPort: text.wrongPort }),
    ...(draft.hasCertificate && !isPem && { certificate: text.wrongCertificate }),
  }
}
