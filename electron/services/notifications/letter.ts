import { z } from 'zod'
import type { Language } from '#shared/base/language'
import { catalogues } from '#shared/languages/all'
import { type News, news } from '#shared/notifications/news'
import type { Uses } from '../../terminal/uses'
import { mailKind, type Writer } from '../mail'
import { orderIn, orderKey, otherDatesOf } from '../orders'
import { orderCauses } from './order-causes'
import { wordingIn } from './wording'

/** The e-mail that goes with one or more notifications. */
export const newsMail = mailKind('news', z.array(news))

/** An e-mail may wait for its server. So its writer leaves out what has been overtaken meanwhile. */
export function newsWriter({ connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>): Writer {
  const isStillSo = async (told: News): Promise<boolean> => {
    if (typeof told.orderId === 'string') {
      const order = orderIn(await connection.get(orderKey(told.orderId)))
      const causes = order ? orderCauses(order) : []
      return causes.some(({ news: now }) => now.is === told.is && now.until === told.until)
    }
    if (typeof told.eventId !== 'string' || told.is === 'cancelled') return true
    const event = replica.state.houses.get(told.eventId)?.event?.value
    return event?.status !== 'cancelled' && (told.is === 'reseated' || event?.start === told.start)
  }

  /** What a guest may ask for. A start that was only corrected gives no such choice. */
  const choicesAfter = (told: News, language: Language): string[] => {
    if (told.is !== 'cancelled' && told.is !== 'rescheduled') return []
    const event = replica.state.houses.get(told.eventId)?.event?.value
    if (!event || (told.is === 'rescheduled' && event.postponement?.to !== told.start)) return []
    const { choices } = catalogues[language].newsText
    const hasOtherDate = otherDatesOf({ replica, clock }, event).length > 0
    return [choices[told.is](hasOtherDate ? choices.withDate : choices.withoutDate)]
  }

  return newsMail.writer(async (queued, { language }) => {
    const current: News[] = []
    for (const told of queued) if (await isStillSo(told)) current.push(told)
    const { sentence, subject } = wordingIn(replica.state, language)
    const body = current.flatMap(told => [sentence(told), ...choicesAfter(told, language)])
    return current[0] && { subject: subject(current[0]), body }
  })
}
