import { z } from 'zod'
import { isForGuests, type NotificationContent, news } from '#shared/notifications/news'
import type { Op } from '../../cluster/etcd/model'
import { mailKind } from '../mail'
import { hourMs, minuteMs, type NotificationCause } from './cause'

/** The email that goes with one or more notifications. */
export const newsMail = mailKind('news', z.array(news))

/** Like `newsMail`, for news that release 0.10.0 has no text for. Tills running 0.10.0 leave these emails to newer tills. */
export const laterNewsMail = mailKind('later-news', z.array(news))
const laterNews: readonly NotificationContent['is'][] = ['places-back', 'circular', 'refunded']

/** This news never becomes outdated, so its email can wait for as long as the outbox allows. */
const lasting: readonly NotificationContent['is'][] = ['cancelled', 'refunded']
const unhurriedMs = 365 * 24 * hourMs

/** If the server has a daily limit, a performance's customers come first, then its subscribers, and refund notices last. */
function neededByMs({ news: told, lapsesMs }: NotificationCause): number {
  if (told.is === 'refunded') return lapsesMs + unhurriedMs
  if (typeof told.start !== 'string' || told.orderId) return lapsesMs
  // Customers who have not been told of the new date will turn up on the old one.
  const starts = told.is === 'rescheduled' ? [told.start, told.from] : [told.start]
  return Math.min(...starts.map(Date.parse)) + (isForGuests(told) && told.orderIds ? 0 : minuteMs)
}

type NotificationEnvelope = Pick<
  Parameters<typeof newsMail.queue>[0],
  'to' | 'at' | 'orderId' | 'language' | 'shop'
>

/** Queues one email for these causes, using the first cause's id. */
export function queueNews(
  causes: readonly [NotificationCause, ...NotificationCause[]],
  envelope: NotificationEnvelope,
): Op {
  const [{ id, news: first }] = causes
  const lapsesMs = Math.max(...causes.map(cause => Math.max(cause.lapsesMs, neededByMs(cause))))
  return (laterNews.includes(first.is) ? laterNewsMail : newsMail).queue({
    ...envelope,
    mailId: id,
    data: causes.map(cause => cause.news),
    neededBy: new Date(Math.min(...causes.map(neededByMs))).toISOString(),
    notAfter: lasting.includes(first.is) ? undefined : new Date(lapsesMs).toISOString(),
  })
}
