import { z } from 'zod'
import { type News, news } from '#shared/notifications/news'
import type { Uses } from '../../terminal/uses'
import { mailKind, type Writer } from '../mail'
import { orderIn, orderKey } from '../orders'
import { orderCauses } from './order-causes'
import { wordingIn } from './wording'

/** The e-mail that goes with one or more notifications. */
export const newsMail = mailKind('news', z.array(news))

/** An e-mail may wait for its server. So its writer leaves out what has been overtaken meanwhile. */
export function newsWriter({ connection, replica }: Uses<'connection' | 'replica'>): Writer {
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

  return newsMail.writer(async (queued, { language }) => {
    const current: News[] = []
    for (const told of queued) if (await isStillSo(told)) current.push(told)
    const { sentence, subject } = wordingIn(replica.state, language)
    return current[0] && { subject: subject(current[0]), body: current.map(sentence) }
  })
}
