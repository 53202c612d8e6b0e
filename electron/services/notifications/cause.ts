import type { NotificationContent } from '#shared/notifications/news'
import { type ReplicaState, settingOf } from '../../data/replica'

export const minuteMs = 60_000
export const hourMs = 60 * minuteMs
/** How long before a start or an end people hear of it. */
export const aheadMs = 24 * hourMs
/** For how long something that has happened is news. A box office may be closed over a weekend. */
export const freshForMs = 72 * hourMs

/** Something to tell. Every till derives the same `id` from it, and a person gets one notification for each id. */
export interface NotificationCause {
  id: string
  news: NotificationContent
  /** When it is too late to tell, in epoch milliseconds. An email that still waits then is dropped. */
  lapsesMs: number
}

/** A cause that has its time. */
export interface TimedCause extends NotificationCause {
  dueMs: number
}

/** Whether a cause is to be told at `nowMs`. What was due before a demo was made is not. */
export function isDue(state: ReplicaState, { dueMs, lapsesMs }: TimedCause, nowMs: number): boolean {
  if (dueMs > nowMs || lapsesMs <= nowMs) return false
  const demo = settingOf(state, 'demo')
  return !demo || dueMs >= Date.parse(demo.asOf)
}
