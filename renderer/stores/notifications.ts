import { create } from 'zustand'
import type { Language } from '#shared/base/language'
import type { Inbox, Notification } from '#shared/notifications/contract'
import { isCallFailure, terminal } from '../transport'
import { allOf } from './follow-feed'
import { followStates } from './follow-states'

/** The signed-in user's notifications. */
export const useInbox = create<Inbox>(() => ({ notifications: [] }))

/** @returns a function that unsubscribes and empties the store */
export function followInbox(language: Language): () => void {
  const stop = followStates(
    signal => terminal.notifications.inbox({ language }, { signal }),
    inbox => useInbox.setState(inbox),
  )
  return allOf([stop, () => useInbox.setState(useInbox.getInitialState())])
}

export async function markRead(notifications: readonly Notification[]): Promise<void> {
  const notificationIds = notifications.flatMap(({ notificationId, isRead }) =>
    isRead ? [] : notificationId,
  )
  if (notificationIds.length === 0) return
  try {
    await terminal.notifications.markRead({ notificationIds })
  } catch (failure) {
    // The notifications stay unread, so the user can see the failure in the list.
    if (!isCallFailure(failure)) throw failure
  }
}
