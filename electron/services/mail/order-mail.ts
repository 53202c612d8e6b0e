import { z } from 'zod'
import { id } from '#shared/base/ids'
import { mailKind } from './outbox'

export const mailedOrder = z.looseObject({ orderId: id, number: z.string() })

/** The message that carries an order's tickets, receipt and invoice. Any service may queue it. */
export const orderMail = mailKind(
  'order',
  mailedOrder.extend({
    /** The message asks for payment, so it is dropped once the order has been paid instead of carrying the tickets. */
    hasLink: z.boolean().optional(),
  }),
)

export const carriesLink = ({ data }: { data: unknown }): boolean =>
  Reflect.get(Object(data), 'hasLink') === true
