import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { language } from '../base/language'
import { mailAddress } from '../base/mail-address'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { circularWords, readership } from './circular'

/** A notification as its recipient sees it. */
export const notification = z.looseObject({
  notificationId: z.string(),
  at: instant,
  /** The `is` value of the notification's `news`, such as `soon`. Absent in notifications stored by an earlier release. */
  kind: z.string().optional(),
  /** A short title. Only present if the list was requested in a specific language. */
  title: z.string().optional(),
  text: z.string(),
  isRead: z.boolean(),
  eventId: id.optional(),
  orderId: id.optional(),
})
export type Notification = z.infer<typeof notification>

/** A person's latest notifications, newest first. */
export const inbox = z.looseObject({ notifications: z.array(notification) })
export type Inbox = z.infer<typeof inbox>

/** A threshold for the number of places left. */
export const placesLimit = z.number().int().min(0).max(1_000_000)

/** A subscription to news about an event. With a `limit`, the person is also alerted when that many places or fewer are left. */
export const subscription = z.looseObject({
  eventId: id,
  name: z.string(),
  start: instant,
  limit: z.number().int().optional(),
  /** The person has been notified that the limit was reached. */
  isReached: z.boolean(),
  /** The event sold out, and the person will be notified when places become available again. */
  waitsForPlaces: z.boolean().optional(),
})
export type Subscription = z.infer<typeof subscription>

const ofCustomer = z.strictObject({ username: nameId, eventId: id })
const nothing = z.looseObject({})

/** The signed-in user's notifications, and customers' subscriptions. */
export const notificationsContract = {
  inbox: reads('cashier').input(z.strictObject({ language })).output(eventIterator(inbox)),
  markRead: writes('cashier')
    .input(z.strictObject({ notificationIds: z.array(z.string().max(400)).max(100) }))
    .output(nothing),
  /** The email address for the caller's own notifications. */
  address: reads('manager').output(z.looseObject({ email: z.string().optional() })),
  setAddress: writes('manager')
    .input(z.strictObject({ email: mailAddress.optional() }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** A customer's subscriptions to events that have not ended, soonest first. */
  subscriptions: reads('cashier')
    .input(z.strictObject({ username: nameId }))
    .output(
      z.looseObject({
        subscriptions: z.array(subscription),
        /** For a promoter: whether they receive their sales figures by email. */
        getsSales: z.boolean().optional(),
      }),
    ),
  /** Subscribes a customer, or changes the limit. Idempotent. */
  subscribe: writes('cashier')
    .input(ofCustomer.extend({ limit: placesLimit.optional() }))
    .output(subscription)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  unsubscribe: writes('cashier').input(ofCustomer).output(nothing),
  /** Ends all of a customer's subscriptions, like the unsubscribe link in an email. */
  unsubscribeAll: writes('cashier')
    .input(z.strictObject({ username: nameId }))
    .output(nothing),
  setSalesMail: writes('cashier')
    .input(z.strictObject({ username: nameId, isWanted: z.boolean() }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),

  readership: reads('manager')
    .input(z.strictObject({ eventId: id }))
    .output(readership)
    .errors(refusing('NOT_FOUND')),
  /** Emails everyone who has tickets for a performance, or had tickets when it was cancelled. Each address gets one email. */
  writeToGuests: writes('manager')
    .input(circularWords.extend({ operationId: id, eventId: id }))
    .output(nothing)
    .errors(refusing('NOT_FOUND')),
}
