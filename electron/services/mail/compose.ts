import { venueAddress } from '#shared/base/postal-address'
import { legalPage } from '#shared/branding/branding'
import { catalogueFor } from '#shared/languages/all'
import type { EmailBlock } from '#shared/mail/mail'
import { shopPaths } from '#shared/shop/paths'
import { publicLink, type ReplicaState, settingOf, shopLink, venueOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { oneLine } from './failures'
import { asHtml, asText } from './layout'
import { lookOf } from './look'
import type { EmailContent } from './outbox'
import type { Addressee } from './readers'

/** Wraps the email in a greeting and the venue's name and address. */
export function framed(
  letter: EmailContent,
  { language, region, name = letter.name }: Addressee,
  state: ReplicaState,
): EmailContent {
  const text = catalogueFor({ language, region }).mailText.letter
  const venue = venueOf(state)
  const place = venue && venueAddress(venue, settingOf(state, 'region'))
  const closing = [text.regards, venue?.name, place].filter(Boolean).join('\n')
  return { ...letter, body: [text.greeting(name && oneLine(name)), ...letter.body, closing] }
}

/**
 * The id is stable across retries, so that mailboxes can detect duplicates. It contains the message's key, so that
 * bounces can be traced.
 */
const messageIdOf = (key: string, sender: string) =>
  `<ticketcd.${Buffer.from(key).toString('base64url')}@${sender.split('@')[1]}>`

/** Extracts the key of one of our messages from the headers quoted in `text`. */
export function keyIn(text: string): string | undefined {
  const [, encoded] = /^Message-ID:\s*<ticketcd\.([\w-]+)@/im.exec(text) ?? []
  return encoded && Buffer.from(encoded, 'base64url').toString()
}

interface ComposeContext extends Uses<'connection' | 'replica'> {
  sender: string
  reader: Addressee
  nowMs: number
  /** Undefined for a test message. */
  key?: string
}

/** Extracts the token from the subject of an unsubscribe email. */
export const tokenIn = (subject: string): string | undefined =>
  /\bunsubscribe[ +]([\w.~-]+)\s*$/i.exec(subject)?.[1]

/** The reason for an email and how to unsubscribe, both in the footer and in headers (RFC 2369, RFC 8058). */
function unsubscribing({ why, stop }: EmailContent, { sender, reader, replica: { state } }: ComposeContext) {
  const foot: EmailBlock[] = why ? [why] : []
  if (!stop) return { foot, headers: {} }
  const text = catalogueFor(reader).mailText.letter
  const link = shopLink(state, stop.path) ?? publicLink(state, stop.path)
  const mailto = `mailto:${encodeURIComponent(sender).replace('%40', '@')}?subject=${encodeURIComponent(`unsubscribe ${stop.token}`)}`
  const ways = [link, mailto].flatMap(way => (way ? `<${way}>` : []))
  return {
    foot: [...foot, link ? { link, label: text.stop } : { link: mailto, label: text.stopByMail }],
    headers: {
      'List-Unsubscribe': { prepared: true, foldLines: true, value: ways.join(', ') },
      ...(link?.startsWith('https:') && { 'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click' }),
    },
  }
}

/** How to reach the box office, and links to the venue's terms and privacy notice. */
function aboutVenue({ reader, replica: { state } }: ComposeContext): EmailBlock[] {
  const branding = settingOf(state, 'branding') ?? {}
  const { phone, email, website, hours } = branding
  const { legal } = catalogueFor(reader).guestText
  const links = legalPage.options.flatMap(page => {
    const link = branding[page] && shopLink(state, shopPaths[page])
    return link ? [{ link, label: legal[page] }] : []
  })
  return [[phone, email, website].filter(Boolean).join('\n'), hours ?? '', ...links].filter(Boolean)
}

/** The whole message: headers, plain text, HTML and attachments. */
export async function compose(letter: EmailContent, envelope: ComposeContext): Promise<Buffer> {
  const { sender, reader, replica, nowMs, key } = envelope
  const { state } = replica
  const { foot: reasons, headers } = unsubscribing(letter, envelope)
  const foot = [...aboutVenue(envelope), ...reasons]
  const { default: MailComposer } = await import('nodemailer/lib/mail-composer')
  const { subject, body } = framed(letter, reader, state)
  const attachments = (await letter.attachments?.()) ?? []
  const { look, embedded } = await lookOf(envelope, body, reader)
  return new MailComposer({
    from: { name: oneLine(venueOf(state)?.name ?? ''), address: sender },
    to: { name: oneLine(reader.name ?? ''), address: reader.address ?? '' },
    subject: oneLine(subject),
    date: new Date(nowMs),
    ...(key && { messageId: messageIdOf(key, sender) }),
    // Suppress out-of-office replies.
    headers: { 'Auto-Submitted': 'auto-generated', 'Content-Language': reader.language, ...headers },
    text: asText([...body, ...foot]),
    html: asHtml(body, foot, look),
    attachments: [
      ...embedded,
      ...attachments.map(({ fileName, base64, contentType }) => ({
        ...(contentType && { contentType }),
        filename: fileName,
        content: Buffer.from(base64, 'base64'),
      })),
    ],
  })
    .compile()
    .build()
}
