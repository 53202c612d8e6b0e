import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { mailAddress } from '../base/mail-address'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { letterBlock, mailProblem, mailProgress, mailServer, mailStop, publicAddress } from './mail'

const mailName = z.strictObject({ about: nameId, mailId: z.string().min(1).max(400) })
export type MailName = z.infer<typeof mailName>

const mailRow = mailProgress.extend({
  ...mailName.shape,
  kind: z.string(),
  /** Absent once the message is forgotten, and for a reader who has none. */
  address: z.string().optional(),
  name: z.string().optional(),
  /** When a message that has failed is tried again. */
  nextTryAt: instant.optional(),
  order: z.looseObject({ orderId: id, number: z.string() }).optional(),
})
export type MailRow = z.infer<typeof mailRow>

/** `count` includes the messages that are too many to list. */
const mailList = z.looseObject({
  hasServer: z.boolean(),
  messages: z.array(mailRow),
  count: z.number(),
  stop: mailStop.optional(),
})
export type MailList = z.infer<typeof mailList>

const mailSettings = z.looseObject({
  server: mailServer.nullable(),
  /** The tills that have the password. Absent where there is none, or while all tills share it. */
  passwordAt: z.array(id).optional(),
  publicAddress: z.string().optional(),
})

const nothing = z.looseObject({})
const changesMessage = writes('cashier').input(mailName).output(nothing).errors(refusing('EDITED_MEANWHILE'))

/** Email through the venue's own server. */
export const mailContract = {
  /**
   * Queues an order's tickets, receipt and invoice. Without `address`, they go where they went last, or else to the
   * buyer. Nothing is queued while a message for the same address still waits.
   */
  send: writes('cashier')
    .input(z.strictObject({ operationId: id, orderId: id, address: mailAddress.optional() }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'NO_MAIL_ADDRESS')),
  /** The messages of an order, the newest first, live. */
  ofOrder: reads('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(eventIterator(mailList)),
  /** The messages that need a look, and then those that wait, live. */
  outbox: reads('manager').input(z.strictObject({})).output(eventIterator(mailList)),
  /** A message's words, for printing. Absent where it has nothing to say any more. */
  letter: reads('manager')
    .input(mailName)
    .output(
      z.looseObject({
        letter: z.looseObject({ subject: z.string(), body: z.array(letterBlock) }).optional(),
      }),
    )
    .errors(refusing('NOT_FOUND')),
  /** Sends an uncertain message again, or one that has failed now. Any other stays as it is. */
  again: changesMessage,
  /** Tries now all that wait, and sends again all that were not delivered and not dealt with. */
  allAgain: writes('manager')
    .input(z.strictObject({ withUncertain: z.boolean() }))
    .output(nothing)
    .errors(refusing('EDITED_MEANWHILE')),
  /** Withdraws a message that waits, or says that its problem was dealt with. */
  settle: changesMessage,

  server: reads('admin').input(z.strictObject({})).output(mailSettings),
  /**
   * `null` removes the server. Without `password` the saved one stays, if it was for the same server. With `null` as the
   * password, this till forgets its own.
   */
  setServer: writes('admin')
    .input(
      z.strictObject({
        operationId: id,
        server: mailServer.strict().nullable(),
        password: z.string().min(1).max(500).nullish(),
      }),
    )
    .output(nothing)
    .errors(refusing('EDITED_MEANWHILE', 'OLDER_TILLS', 'MAIL_PASSWORD_NEEDED')),
  setPublicAddress: writes('admin')
    .input(z.strictObject({ url: publicAddress.nullable() }))
    .output(nothing)
    .errors(refusing('EDITED_MEANWHILE')),
  /** Sends a test message past the queue, and reads the mailbox. The answer has what went wrong with each. */
  test: reads('admin')
    .input(z.strictObject({ address: mailAddress }))
    .output(z.looseObject({ sending: mailProblem.optional(), mailbox: mailProblem.optional() }))
    .errors(refusing('NOT_FOUND', 'MAIL_PASSWORD_NEEDED')),
}
