import { keyspace } from '../../keyspace'
import type { Actor } from '../../terminal/book'
import { editRecord, found } from '../../terminal/edit-record'
import type { Uses } from '../../terminal/uses'
import { createInboxes, type Inboxes } from './inboxes'
import { createSubscriptions, type Subscriptions } from './subscriptions'

/** What people do with their notifications. The caller decides whose `username` may be named. */
export interface Notifications extends Inboxes, Subscriptions {
  /** Sets or removes the e-mail address of a member of staff. */
  setAddress(by: Actor, to: { email?: string | undefined }): Promise<void>
}

export function createNotifications(
  options: Uses<'connection' | 'replica' | 'book' | 'clock'>,
): Notifications {
  return {
    ...createInboxes(options),
    ...createSubscriptions(options),
    async setAddress(by, { email }) {
      const edit = { kind: keyspace.user, key: keyspace.user.key(by.username), by, what: by.username }
      await editRecord(options, edit, user => ({
        value: { ...found(user, 'user', by.username), email },
        unrecorded: true,
      }))
    },
  }
}
