import type { z } from 'zod'
import type { Language } from '#shared/base/language'
import type { EmailBlock } from '#shared/mail/mail'
import type { Op } from '../../cluster/etcd/model'
import { absent, nested, put, remove } from '../../cluster/etcd/txn'
import { keyspace, mailKey, outboxKey, type StoredMail } from '../../data/keyspace'

/** The words of a message. The mail service adds the greeting and the venue's name, and makes plain text and HTML. */
export interface EmailContent {
  subject: string
  body: EmailBlock[]
  /** For a message that is not about an order: the sentence at its foot that says why it came. */
  why?: string | undefined
  /**
   * How the reader stops such messages, for the foot and `List-Unsubscribe`. With a public address, that is a link to
   * `path`, which must also take a POST (RFC 8058). Otherwise it is an email to the venue, whose `token` comes back
   * through `mail.onUnsubscribe`. A token has only letters, digits and `._~-`.
   */
  stop?: { token: string; path: string } | undefined
  /** Called only when the message is really sent. */
  attachments?(): Promise<{ fileName: string; base64: string; contentType?: string }[]>
}

/** Whom a letter is written for. */
export interface MailRecipient {
  /** Absent where the message has only an address. */
  username?: string | undefined
  /** Set where only this shop vouches for the address: the letter may tell of nothing but its orders. */
  shop?: string | undefined
  /** The staff read it in the outbox, so it must hide what only the mailbox's owner may know. */
  isPreview?: boolean
  language: Language
  /** The venue's. */
  timeZone: string
}

/** Writes the letters of one kind. A capability hands it to `mail.addWriter`. */
export interface MailTemplate {
  kind: string
  /** @returns undefined where there is nothing to say any more: the message is dropped */
  write(data: unknown, reader: MailRecipient): Promise<EmailContent | undefined>
}

/** A message as a service queues it. */
export interface NewMail<Data> {
  /** Derived from the cause, such as `soon.<eventId>`. An id is known for 30 days after its message has gone out. */
  mailId: string
  /** A user's address and language are looked up when the message is sent. A typed address goes before the user's. */
  to: { username: string; address?: string | undefined } | { address: string; username?: string | undefined }
  /** Ids and figures, but no names or addresses: erasing a person does not look in here. */
  data: Data
  /** Now, as an instant. */
  at: string
  /**
   * When the reader must have it, such as the start of the performance that it is about. The earliest goes first.
   * Leave it out where somebody is waiting, as for a code: such a message goes before all that have one.
   */
  neededBy?: string | undefined
  /** It is dropped if it has not gone out by then. */
  notAfter?: string | undefined
  /** The order that shows it. A message without a user needs one. */
  orderId?: string | undefined
  /** The seller of its orders. If that shop has signed the user up, their unconfirmed address gets it. */
  shop?: string | undefined
  /** Its address replaces the buyer's for the order's news. */
  isCorrection?: boolean | undefined
  /** For an address that may be a stranger's: the user's name is left out. */
  isNameless?: boolean | undefined
  /** For a reader who has chosen no language. */
  language?: string | undefined
  /** The till that should send it, if it can. */
  terminalId?: string | undefined
}

/**
 * Defines a kind of message. A service puts `queue(…)` into the transaction that records the cause, and gives the mail
 * service a `writer(…)`.
 */
export function mailKind<S extends z.ZodType>(kind: string, shape: S) {
  return {
    /**
     * One nested operation, which does nothing if the message was queued before. The transaction around it can have up
     * to 126 operations, and must not queue one message twice.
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
    writer: (write: (data: z.output<S>, reader: MailRecipient) => Promise<EmailContent | undefined>): MailTemplate => ({
      kind,
      write: (data, reader) => write(shape.parse(data), reader),
    }),
  }
}

/** The writes that make, change or remove a message, and keep its key in the index right. */
export function mailWrites(before: StoredMail | undefined, after: StoredMail | undefined): Op[] {
  const [from, to] = [before && outboxKey(before), after && outboxKey(after)]
  return [
    ...(after ? [put(mailKey(after), keyspace.mail.encode(after))] : []),
    ...(before && !after ? [remove(mailKey(before))] : []),
    ...(from && from !== to ? [remove(from)] : []),
    ...(to ? [put(to, keyspace.outbox.encode({}))] : []),
  ]
}
