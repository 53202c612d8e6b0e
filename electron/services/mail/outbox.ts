import type { z } from 'zod'
import type { Locale } from '#shared/languages/all'
import type { EmailBlock } from '#shared/mail/mail'
import type { Op } from '../../cluster/etcd/model'
import { absent, nested, put, remove } from '../../cluster/etcd/txn'
import { keyspace, mailKey, outboxKey, type StoredMail } from '../../data/keyspace'

/** The content of an email. The mail service adds the greeting and the venue's name, and renders it as plain text and HTML. */
export interface EmailContent {
  subject: string
  body: EmailBlock[]
  /** The name to greet, if the recipient has no record of their own. */
  name?: string | undefined
  /** For a message that is not about an order: the footer sentence explaining why it was sent. */
  why?: string | undefined
  /**
   * How to unsubscribe, for the footer and `List-Unsubscribe`. If the venue has a public address, this is a link to
   * `path`, which must also accept a POST (RFC 8058). Otherwise it is an email to the venue, and `token` is passed to the
   * `mail.onUnsubscribe` callbacks. A token may contain only letters, digits and `._~-`.
   */
  stop?: { token: string; path: string } | undefined
  /** Called only when the message is actually sent. */
  attachments?(): Promise<{ fileName: string; base64: string; contentType?: string }[]>
}

/** The recipient of an email. */
export interface MailRecipient extends Locale {
  /** Undefined if the message has only an address. */
  username?: string | undefined
  /** Set if only this shop vouches for the address. The email must then mention only that shop's orders. */
  shop?: string | undefined
  /** Staff read previews in the outbox, so a preview must hide anything meant only for the recipient. */
  isPreview?: boolean
  /** The venue's time zone. */
  timeZone: string
}

/** Writes one kind of email. A capability registers it with `mail.addWriter`. */
export interface MailTemplate {
  kind: string
  /** @returns undefined if the message is no longer relevant and should be dropped */
  write(data: unknown, reader: MailRecipient): Promise<EmailContent | undefined>
}

/** A message to be queued by a service. */
export interface NewMail<Data> {
  /** Derived from the cause, such as `soon.<eventId>`. An id is remembered for 30 days after its message is sent. */
  mailId: string
  /** A user's address and language are looked up when the message is sent. A manually entered address overrides the user's. */
  to: { username: string; address?: string | undefined } | { address: string; username?: string | undefined }
  /** Ids and figures only. Names and addresses must not go here, because erasing a person does not check this field. */
  data: Data
  /** The current time, as an instant. */
  at: string
  /**
   * The delivery deadline, such as the start of the performance. The message with the earliest deadline is sent first.
   * Messages without a deadline have top priority, so omit it if someone is waiting, for example for a code.
   */
  neededBy?: string | undefined
  /** The message is dropped if it has not been sent by this time. */
  notAfter?: string | undefined
  /** The order on which the message is listed. Required if the message has no user. */
  orderId?: string | undefined
  /** The seller of the orders concerned. If that shop registered the user, the message can be sent to their unconfirmed address. */
  shop?: string | undefined
  /** This message's address replaces the buyer's for updates about the order. */
  isCorrection?: boolean | undefined
  /** Omits the user's name, for an address that may belong to someone else. */
  isNameless?: boolean | undefined
  /** Fallback for a recipient who has not chosen a language. */
  language?: string | undefined
  /** The preferred till for sending the message. */
  terminalId?: string | undefined
}

/** A service adds `queue(…)` to the transaction that records the cause, and registers a `writer(…)` with the mail service. */
export function mailKind<S extends z.ZodType>(kind: string, shape: S) {
  return {
    /**
     * Returns one nested operation, which does nothing if the message was already queued. The enclosing transaction can
     * have up to 126 operations and must not queue the same message twice.
     */
    queue({ to, at, orderId, data, ...rest }: NewMail<z.input<S>>): Op {
      const message: StoredMail = {
        about: orderId ?? to.username ?? '',
        kind,
        data: shape.parse(data),
        ...to,
        ...rest,
        state: 'waiting',
        tries: 0,
        queuedAt: at,
        changedAt: at,
        dueAt: at,
      }
      return nested({ compare: [absent(mailKey(message))], success: mailWrites(undefined, message) })
    },
    writer: (
      write: (data: z.output<S>, reader: MailRecipient) => Promise<EmailContent | undefined>,
    ): MailTemplate => ({
      kind,
      write: (data, reader) => write(shape.parse(data), reader),
    }),
  }
}

/** The writes that create, update or delete a message and keep its index key in sync. */
export function mailWrites(before: StoredMail | undefined, after: StoredMail | undefined): Op[] {
  const [from, to] = [before && outboxKey(before), after && outboxKey(after)]
  return [
    ...(after ? [put(mailKey(after), keyspace.mail.encode(after))] : []),
    ...(before && !after ? [remove(mailKey(before))] : []),
    ...(from && from !== to ? [remove(from)] : []),
    ...(to ? [put(to, keyspace.outbox.encode({}))] : []),
  ]
}
