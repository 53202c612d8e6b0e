import type { NotificationContent } from '#shared/notifications/news'
import { type ReplicaState, settingOf } from '../../data/replica'

export const minuteMs = 60_000
export const hourMs = 60 * minuteMs
/** How far ahead of a start or a deadline people are notified. */
export const aheadMs = 24 * hourMs
/** How long after something has happened it is still worth sending a notification. A box office may be closed over a weekend. */
export const freshForMs = 72 * hourMs

/** A reason to notify someone. Every till derives the same `id` for it, and a person gets one notification per id. */
export interface NotificationCause {
  id: string
  news: NotificationContent
  /** When the notification expires, in epoch milliseconds. An email still pending at that time is dropped. */
  lapsesMs: number
}

/** A cause with a due time. */
export interface TimedCause extends NotificationCause {
  dueMs: number
}

/** Whether a cause is due at `nowMs`. Causes that fell due before a demo was created are ignored. */
export function isDue(state: ReplicaState, { dueMs, lapsesMs }: TimedCause, nowMs: number): boolean {
  if (dueMs > nowMs || lapsesMs <= nowMs) return false
  const demo = settingOf(state, 'demo')
  return !demo || dueMs >= Date.parse(demo.asOf)
}
