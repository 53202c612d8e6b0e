import { z } from 'zod'
import { accountPath } from '#shared/audience/links'
import { id } from '#shared/base/ids'
import { catalogueFor } from '#shared/languages/all'
import { publicLink } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { letterParts, type MailTemplate, mailKind } from '../mail'
import { readOrder } from '../orders'

export const offerMail = mailKind('offer', z.looseObject({ orderId: id }))

/** The email is stored under its order, and an order has only one offer email. */
export const offerMailId = 'offer'

/** Writes no email if the offer has since ended. */
export const offerWriter = (sources: Uses<'connection' | 'replica' | 'clock'>): MailTemplate =>
  offerMail.writer(async ({ orderId }, reader) => {
    const order = await readOrder(sources.connection, orderId)
    const { status, reservedUntil, lines, number, totalMinor, currency } = order
    const eventId = lines[0]?.eventId
    if (status !== 'reserved' || !reservedUntil || !eventId) return undefined
    const { waitingText, guestText } = catalogueFor(reader)
    const text = waitingText.letter
    const link = publicLink(sources.replica.state, accountPath)
    const parts = letterParts(sources, reader)
    return {
      subject: text.subject(parts.title(eventId)),
      body: [
        text.reserved(number, totalMinor, currency),
        ...parts.performance(eventId, lines),
        text.answerBy(parts.moment(reservedUntil)),
        text.how(guestText.waitingList.accept),
        ...(await parts.paymentLink(order)),
        ...(link ? [{ link, label: text.toAccount }] : []),
        ...(await parts.collectCode(order)),
      ],
      attachments: async () => parts.calendars([eventId]),
    }
  })
