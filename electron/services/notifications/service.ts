import { type CircularOptions, type Circulars, createCirculars } from './circulars'
import { createInboxes, type Inboxes } from './inboxes'
import { createStopping, type Stopping } from './stopping'
import { createSubscriptions, type Subscriptions } from './subscriptions'

/** Lets people read and manage their notifications. The caller is responsible for authorising `username`. */
export interface Notifications extends Inboxes, Subscriptions, Stopping, Circulars {}

export function createNotifications(options: CircularOptions): Notifications {
  const subscriptions = createSubscriptions(options)
  return {
    ...createInboxes(options),
    ...subscriptions,
    ...createStopping(options, subscriptions),
    ...createCirculars(options),
  }
}
