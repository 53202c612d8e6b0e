import { z } from 'zod'
import { mailAddress } from '../base/mail-address'
import { hasPrintedGift } from '../codes/goods'
import { instant } from '../events/event'
import type { Order } from '../orders/order'
import { keptLines } from '../orders/order-rules'
import { hasValidTickets } from '../orders/order-states'

/**
 * - `waiting`: it has certainly not gone out, and will be tried;
 * - `sending`: a till is handing it over to the server;
 * - `sent`: the server has taken it;
 * - `uncertain`: the server may have taken it. Only a person sends it again;
 * - `bounced`: the server refused it, or it came back later;
 * - `dropped`: it will not be sent.
 */
export const mailState = z.enum(['waiting', 'sending', 'sent', 'uncertain', 'bounced', 'dropped', 'other'])
export type MailState = z.infer<typeof mailState>

/**
 * Why a message has not arrived, or why a server cannot be used. Release 0.10.0 knows neither `app-password`,
 * `no-passwords`, `limit` nor `no-till`, so no stored message has them.
 */
export const mailCause = z.enum([
  'unknown-host',
  'unreachable',
  'no-answer',
  'no-encryption',
  'certificate',
  'sign-in',
  'app-password',
  'no-passwords',
  'limit',
  'no-till',
  'sender',
  'recipient',
  'content',
  'later',
  'returned',
  'cut-off',
  'restored',
  'no-address',
  'unwritable',
  'outdated',
  'withdrawn',
  'other',
])
export type MailCause = z.infer<typeof mailCause>

/** `answer`: the words of the server or of the operating system. */
export const mailProblem = z.looseObject({ cause: mailCause, answer: z.string().max(500).optional() })
export type MailProblem = z.infer<typeof mailProblem>

/** Why all messages wait, and when a till tries again. */
export const mailStop = mailProblem.extend({ tryAt: instant.optional() })
export type MailStop = z.infer<typeof mailStop>

/** What has become of a message. */
export const mailProgress = z.looseObject({
  state: mailState,
  queuedAt: instant,
  /** When it got its state. */
  changedAt: instant,
  /** How often a till has begun to send it. */
  tries: z.number().int().min(0),
  problem: mailProblem.optional(),
  /** Somebody has dealt with its problem. */
  isSettled: z.boolean().optional(),
})

/**
 * A paragraph, a heading, a code in large letters, a link, or a table whose columns after the first hold figures. All of
 * it is plain text. A link's address comes from `publicLink`.
 */
export const letterBlock = z.union([
  z.string(),
  z.object({ heading: z.string() }),
  z.object({ code: z.string() }),
  z.object({ link: z.string(), label: z.string() }),
  z.object({ head: z.array(z.string()), rows: z.array(z.array(z.string())) }),
])
export type EmailBlock = z.infer<typeof letterBlock>

/** A server for sending (SMTP) or a mailbox (IMAP). `none` is for a server on the same computer or network. */
export const mailHost = z.object({
  host: z
    .string()
    .trim()
    .regex(/^[\p{L}\p{N}._:-]{1,253}$/u),
  port: z.number().int().min(1).max(65_535),
  encryption: z.enum(['tls', 'starttls', 'none']),
})
export type MailHost = z.infer<typeof mailHost>

/** The venue's mail server, without its password. */
export const mailServer = mailHost.extend({
  user: z.string().trim().min(1).max(254).optional(),
  sender: mailAddress,
  /** How many messages the provider takes in 24 hours. */
  perDay: z.number().int().min(1).max(1_000_000).optional(),
  /** A certificate to trust (PEM), for a server that has signed its own. */
  certificate: z.string().max(20_000).optional(),
  /** The sender's mailbox, where messages come back. It takes the same user and password. */
  mailbox: mailHost.optional(),
})
export type MailServer = z.infer<typeof mailServer>

/** Where guests reach the kiosk from the internet. The result has no closing slash. */
export const publicAddress = z
  .url({ normalize: true })
  .max(200)
  .overwrite(url => url.replace(/\/+$/, ''))
  .regex(/^https?:\/\/[^\s@?#]+$/)

/** Whether the saved password still holds. It is never sent to another server, or less safely, than it was typed for. */
export function keepsPassword(before: MailServer | undefined, after: MailServer): boolean {
  const isSame = (a?: MailHost, b?: MailHost) =>
    a?.host === b?.host && a?.port === b?.port && a?.encryption === b?.encryption
  return (
    isSame(before, after) &&
    before?.user === after.user &&
    before?.certificate === after.certificate &&
    (!after.mailbox || isSame(before?.mailbox, after.mailbox))
  )
}

/** The documents that a message about this order carries. A reservation's receipt says what is reserved. */
export function mailedPapers(order: Order): ('tickets' | 'receipt' | 'invoice')[] {
  const hasTickets = hasValidTickets(order) && (keptLines(order).length > 0 || hasPrintedGift(order))
  const isReserved = order.status === 'reserved' && !order.invoice
  const hasReceipt = isReserved || order.payments.some(({ receipt }) => receipt)
  return [
    ...(hasTickets ? ['tickets' as const] : []),
    ...(hasReceipt ? ['receipt' as const] : []),
    ...(order.invoice ? ['invoice' as const] : []),
  ]
}
