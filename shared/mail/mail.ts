import { z } from 'zod'
import { mailAddress } from '../base/mail-address'
import { pictureHash } from '../branding/branding'
import { hasPrintedGift } from '../codes/goods'
import { instant } from '../events/event'
import type { Order } from '../orders/order'
import { keptLines } from '../orders/order-rules'
import { hasValidTickets } from '../orders/order-states'

/**
 * - `waiting`: definitely not sent yet, and queued for an attempt;
 * - `sending`: a till is submitting it to the server;
 * - `sent`: the server has accepted it;
 * - `uncertain`: the server may have accepted it, so it is only resent manually;
 * - `bounced`: the server rejected it, or it bounced later;
 * - `dropped`: it will not be sent.
 */
export const mailState = z.enum(['waiting', 'sending', 'sent', 'uncertain', 'bounced', 'dropped', 'other'])
export type MailState = z.infer<typeof mailState>

/**
 * Why a message was not delivered, or why a server cannot be used. Release 0.10.0 does not recognise `app-password`,
 * `no-passwords`, `limit` or `no-till`, so these are never stored on a message.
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

/** `answer` is the response from the server or the operating system. */
export const mailProblem = z.looseObject({ cause: mailCause, answer: z.string().max(500).optional() })
export type MailProblem = z.infer<typeof mailProblem>

/** Why all sending is paused, and when a till will retry. */
export const mailStop = mailProblem.extend({ tryAt: instant.optional() })
export type MailStop = z.infer<typeof mailStop>

/** A message's delivery status. */
export const mailProgress = z.looseObject({
  state: mailState,
  queuedAt: instant,
  /** When the state last changed. */
  changedAt: instant,
  /** The number of send attempts started. */
  tries: z.number().int().min(0),
  problem: mailProblem.optional(),
  /** The problem has been marked as resolved. */
  isSettled: z.boolean().optional(),
})

/**
 * One block of an email: a paragraph, heading, code in large letters, QR code, link or table. In a table, every column but the
 * first holds figures. All content is plain text, and a link's address comes from `publicLink`.
 */
export const letterBlock = z.union([
  z.string(),
  z.object({ heading: z.string(), picture: pictureHash.optional() }),
  z.object({ code: z.string() }),
  /** Shown only in HTML, so the plain text must be complete without it. */
  z.object({ qr: z.string(), caption: z.string().optional() }),
  z.object({ link: z.string(), label: z.string() }),
  z.object({ head: z.array(z.string()), rows: z.array(z.array(z.string())) }),
])
export type EmailBlock = z.infer<typeof letterBlock>

/** An outgoing (SMTP) or mailbox (IMAP) server. `none` is for a server on the same computer or network. */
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
  /** How many messages the provider accepts in 24 hours. */
  perDay: z.number().int().min(1).max(1_000_000).optional(),
  /** A certificate to trust (PEM), for a server with a self-signed certificate. */
  certificate: z.string().max(20_000).optional(),
  /** The sender's mailbox, which receives bounces. It uses the same user and password. */
  mailbox: mailHost.optional(),
})
export type MailServer = z.infer<typeof mailServer>

/** The kiosk's public internet address, normalised without a trailing slash. */
export const publicAddress = z
  .url({ normalize: true })
  .max(200)
  .overwrite(url => url.replace(/\/+$/, ''))
  .regex(/^https?:\/\/[^\s@?#]+$/)

/** The saved password is never sent to a different server, or over a connection that is less secure than the original one. */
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

/** The documents attached to a message about this order. A reservation's receipt lists what is reserved. */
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
