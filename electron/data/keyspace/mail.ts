import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { mailProblem, mailProgress } from '#shared/mail/mail'
import { aggregate } from './aggregate'

/** An email's recipient, kind and delivery status. Its text is generated when it is sent. */
export const mail = aggregate(
  'mail',
  ['about', 'mailId'],
  mailProgress.extend({
    /** The id of the order that the email is about, or else the recipient's username. */
    about: nameId,
    mailId: z.string().min(1).max(400),
    kind: z.string(),
    /** The data needed to compose this kind of email. */
    data: z.unknown(),
    username: nameId.optional(),
    /** A manually entered address. It is removed when the message is no longer retained. */
    address: z.string().max(254).optional(),
    /** The shop that sold the orders. If that shop signed the user up, the email goes to the user's unconfirmed address. */
    shop: z.string().optional(),
    /** Set if a shop entered `address` as a correction. The buyer's own address then gets no more emails about the order. */
    isCorrection: z.boolean().optional(),
    /** The recipient is not greeted by name. */
    isNameless: z.boolean().optional(),
    language: z.string().max(20).optional(),
    /** Initially the till that gets the first chance to send it, and later the till that made the last attempt. */
    terminalId: id.optional(),
    /** Messages are sent in order of this time, earliest first. Those without it are sent before all others. */
    neededBy: instant.optional(),
    /** The message is dropped if it has not been sent by this time. */
    notAfter: instant.optional(),
    /** When a till next needs to process the message. Absent once the message is no longer retained. */
    dueAt: instant.optional(),
  }),
  {
    kept: false,
    person: 'in-key',
    secrets: [],
    repeats: ['about', 'mailId'],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  },
)
export type StoredMail = ReturnType<typeof mail.read>

/** An index of the messages that are still retained, in order of due time. */
export const outbox = aggregate('outbox', ['shelf', 'dueAt', 'about', 'mailId'], z.looseObject({}), {
  kept: false,
  person: 'by-own-rule',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  since: '0.10.0',
})

/** `trouble` holds the messages that need manual attention. */
export type MailFolder = 'waiting' | 'sending' | 'trouble' | 'done'

function shelfOf({ state, isSettled }: StoredMail): MailFolder {
  if (state === 'waiting' || state === 'sending') return state
  return (state === 'uncertain' || state === 'bounced') && !isSettled ? 'trouble' : 'done'
}

export const mailKey = ({ about, mailId }: Pick<StoredMail, 'about' | 'mailId'>): string =>
  mail.key(about, mailId)

/** A message's single key in the index. */
export const outboxKey = (message: StoredMail): string | undefined =>
  message.dueAt && outbox.key(shelfOf(message), message.dueAt, message.about, message.mailId)

/** `tries` counts consecutive failures, and `at` is the time of the last one. */
const stop = mailProblem.extend({ at: instant, tryAt: instant, tries: z.number().int() })

/** The state of the mail server, shared by all tills. */
export const mailing = z.looseObject({
  /** The tills that have the server's password. */
  passwordAt: z.array(id),
  /** Problems that prevent sending, keyed by `house` if they affect every till, or else by the affected till's id. */
  stops: z.record(z.string(), stop),
  /** The last message in the sender's mailbox that a till has processed. */
  read: z.looseObject({ mailbox: z.string(), uid: z.number() }).optional(),
  /** When the password was removed from `config:mail`. Absent once the password is also gone from the cluster's history. */
  passwordLeftAt: instant.optional(),
})
