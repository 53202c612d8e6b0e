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
  /** Absent once the message has been purged, or if the recipient has no address. */
  address: z.string().optional(),
  name: z.string().optional(),
  /** When a failed message will be retried. */
  nextTryAt: instant.optional(),
  order: z.looseObject({ orderId: id, number: z.string() }).optional(),
})
export type MailRow = z.infer<typeof mailRow>

/** `count` includes messages that did not fit in the list. */
const mailList = z.looseObject({
  hasServer: z.boolean(),
  messages: z.array(mailRow),
  count: z.number(),
  stop: mailStop.optional(),
})
export type MailList = z.infer<typeof mailList>

const mailSettings = z.looseObject({
  server: mailServer.nullable(),
  /** The tills that have the password. Absent if there is no password, or if all tills share it. */
  passwordAt: z.array(id).optional(),
  publicAddress: z.string().optional(),
})

const nothing = z.looseObject({})
const changesMessage = writes('cashier').input(mailName).output(nothing).errors(refusing('EDITED_MEANWHILE'))

/** Email through the venue's own server. */
export const mailContract = {
  /**
   * Queues an email with an order's tickets, receipt and invoice. `address` defaults to the last address they were sent
   * to, or else the buyer's address. Nothing is queued while a message to the same address is pending.
   */
  send: writes('cashier')
    .input(z.strictObject({ operationId: id, orderId: id, address: mailAddress.optional() }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'NO_MAIL_ADDRESS')),
  /** A live list of an order's messages, newest first. */
  ofOrder: reads('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(eventIterator(mailList)),
  /** A live list of the messages that need attention, followed by the pending ones. */
  outbox: reads('manager').input(z.strictObject({})).output(eventIterator(mailList)),
  /** A message's content, for printing. Absent if the message no longer has any content. */
  letter: reads('manager')
    .input(mailName)
    .output(
      z.looseObject({
        letter: z.looseObject({ subject: z.string(), body: z.array(letterBlock) }).optional(),
      }),
    )
    .errors(refusing('NOT_FOUND')),
  /** Resends a message whose delivery is uncertain, or retries a failed message now. Has no effect on other messages. */
  again: changesMessage,
  /** Retries all pending messages now, and resends all undelivered messages that are not marked as resolved. */
  allAgain: writes('manager')
    .input(z.strictObject({ withUncertain: z.boolean() }))
    .output(nothing)
    .errors(refusing('EDITED_MEANWHILE')),
  /** Withdraws a pending message, or marks its problem as resolved. */
  settle: changesMessage,

  server: reads('admin').input(z.strictObject({})).output(mailSettings),
  /**
   * `null` removes the server. If `password` is omitted, the saved one is kept, provided it was for the same server. A
   * `null` password deletes this till's copy.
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
  /** Sends a test message, bypassing the queue, and reads the mailbox. Returns any problem with either step. */
  test: reads('admin')
    .input(z.strictObject({ address: mailAddress }))
    .output(z.looseObject({ sending: mailProblem.optional(), mailbox: mailProblem.optional() }))
    .errors(refusing('NOT_FOUND', 'MAIL_PASSWORD_NEEDED')),
}
