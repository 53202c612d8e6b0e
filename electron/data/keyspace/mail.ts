import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { mailProblem, mailProgress } from '#shared/mail/mail'
import { aggregate } from './aggregate'

/** An email: for whom, of which kind, and what has become of it. Its words are written when it is sent. */
export const mail = aggregate(
  'mail',
  ['about', 'mailId'],
  mailProgress.extend({
    /** The id of its order, or else the username of its reader. */
    about: nameId,
    mailId: z.string().min(1).max(400),
    kind: z.string(),
    /** What its kind needs for writing it. */
    data: z.unknown(),
    username: nameId.optional(),
    /** An address that was typed. It goes when the message is forgotten. */
    address: z.string().max(254).optional(),
    /** The seller of its orders. If that shop has signed the user up, their unconfirmed address gets it. */
    shop: z.string().optional(),
    /** A shop has typed `address` because its guest's was wrong. The buyer's own gets no more news of the order. */
    isCorrection: z.boolean().optional(),
    /** The reader is not greeted by name. */
    isNameless: z.boolean().optional(),
    language: z.string().max(20).optional(),
    /** The till that has the first turn to send it, and then the one that tried last. */
    terminalId: id.optional(),
    /** The earliest goes first. A message without it goes before all others. */
    neededBy: instant.optional(),
    /** It is dropped if it has not gone out by then. */
    notAfter: instant.optional(),
    /** When a till next has to do something with it; absent once it is forgotten. */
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

/** An index of the messages that are not forgotten yet, in the order in which they are due. */
export const outbox = aggregate('outbox', ['shelf', 'dueAt', 'about', 'mailId'], z.looseObject({}), {
  kept: false,
  person: 'by-own-rule',
  secrets: [],
  repeats: [],
  training: 'none',
  comesBack: 'alone',
  since: '0.10.0',
})

/** `trouble` has the messages that a person should look at. */
export type MailFolder = 'waiting' | 'sending' | 'trouble' | 'done'

function shelfOf({ state, isSettled }: StoredMail): MailFolder {
  if (state === 'waiting' || state === 'sending') return state
  return (state === 'uncertain' || state === 'bounced') && !isSettled ? 'trouble' : 'done'
}

export const mailKey = ({ about, mailId }: Pick<StoredMail, 'about' | 'mailId'>): string =>
  mail.key(about, mailId)

/** The one key that a message has in the index. */
export const outboxKey = (message: StoredMail): string | undefined =>
  message.dueAt && outbox.key(shelfOf(message), message.dueAt, message.about, message.mailId)

/** `tries` counts the failures in a row, and `at` is the last one. */
const stop = mailProblem.extend({ at: instant, tryAt: instant, tries: z.number().int() })

/** What the tills tell each other about the mail server. */
export const mailing = z.looseObject({
  /** The tills that have the server's password. */
  passwordAt: z.array(id),
  /** Under `house` what stops every till, and under a till's id what stops only that one. */
  stops: z.record(z.string(), stop),
  /** The last message in the sender's mailbox that a till has acted on. */
  read: z.looseObject({ mailbox: z.string(), uid: z.number() }).optional(),
  /** When the password left `config:mail`. Absent once it has left the cluster's history too. */
  passwordLeftAt: instant.optional(),
})
