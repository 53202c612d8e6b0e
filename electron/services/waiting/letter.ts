import { z } from 'zod'
import { namesIn } from '#shared/base/house-languages'
import { id } from '#shared/base/ids'
import { catalogues } from '#shared/languages/all'
import { settingOf, withEventsNow } from '../../replica'
import type { Uses } from '../../terminal/uses'
import { mailKind, momentInLetter, performanceInSubject, ticketsInLetter, type Writer } from '../mail'
import { readOrder } from '../orders'

export const offerMail = mailKind('offer', z.looseObject({ orderId: id }))

/** The message stands under its order, which has only one of this kind. */
export const offerMailId = 'offer'

/** Writes nothing about an offer that has ended meanwhile. */
export const offerWriter = ({ connection, replica }: Uses<'connection' | 'replica'>): Writer =>
  offerMail.writer(async ({ orderId }, reader) => {
    const order = withEventsNow(replica.state, await readOrder(connection, orderId))
    const { status, reservedUntil, lines, number, totalMinor, currency } = order
    if (status !== 'reserved' || !reservedUntil) return undefined
    const text = catalogues[reader.language].waitingText.letter
    const named = namesIn(reader.language, settingOf(replica.state, 'venue')?.languages?.names ?? [])
    return {
      subject: text.subject(performanceInSubject(lines, reader, named)),
      body: [
        text.reserved(number, totalMinor, currency),
        ...ticketsInLetter(lines, reader, named),
        text.answerBy(momentInLetter(reservedUntil, reader)),
      ],
    }
  })
