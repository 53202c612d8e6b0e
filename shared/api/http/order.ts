import { z } from 'zod'
import { id, nameId } from '../../base/ids'
import { amountMinor, currency } from '../../base/money'
import { instant } from '../../events/event'
import { methodsElsewhere } from '../../orders/elsewhere'
import { paymentMethod, payment as storedPayment, ticketLine } from '../../orders/order'
import { orderState } from '../../orders/order-states'

export const ticket = z
  .object(
    ticketLine.pick({
      eventId: true,
      eventName: true,
      eventStart: true,
      areaId: true,
      areaName: true,
      slot: true,
      placeLabel: true,
      viewNote: true,
      ticketType: true,
      ticketName: true,
      priceType: true,
      priceName: true,
      priceMinor: true,
    }).shape,
  )
  .describe('`priceMinor` is before vouchers and without the fee.')
  .meta({ title: 'Ticket' })

export const payment = z
  .object({
    ...storedPayment.pick({ paymentId: true, status: true, amountMinor: true, at: true }).shape,
    method: paymentMethod.exclude(['donation', ...methodsElsewhere]),
    reference: z.string().optional(),
  })
  .meta({ title: 'Payment' })

const refund = z
  .object({
    refundId: id,
    status: z.enum(['due', 'paid']),
    isYours: z
      .boolean()
      .describe('Your program gives this money back. While it is `due`, call `createRefund`.'),
    paymentId: id
      .optional()
      .describe('The payment that a shop gives back. Once it is paid, only if the shop took just one.'),
    method: paymentMethod.exclude(methodsElsewhere),
    amountMinor,
    at: instant,
    reference: z.string().optional(),
  })
  .meta({ title: 'Refund' })

/** A repeated call may get an answer that an earlier release has stored, so a new field needs a default. */
export const order = z
  .object({
    orderId: id,
    number: z.string(),
    status: orderState.describe('A sale stays `sold` when its tickets are refunded or cancelled.'),
    at: instant,
    reservedUntil: instant.optional().describe('A reservation with a deposit does not run out.'),
    customerId: nameId.optional().describe('A key for selling does not get that of a `guest`.'),
    collectCode: z
      .string()
      .optional()
      .describe('Typed or scanned as a QR code, it pays or prints the order in the house. Only for selling.'),
    currency,
    totalMinor: amountMinor,
    dueMinor: z.number().describe('What is still to be paid.'),
    returnedMinor: z.number().describe('What has been given back.'),
    dueBackMinor: z.number().default(0).describe('What the customer is still to get back: see `refunds`.'),
    tickets: z.array(ticket),
    returnedTickets: z.array(ticket).default([]).describe('Those that were refunded, released or cancelled.'),
    cancelledEventIds: z.array(id).default([]).describe('Those of its events that the house has cancelled.'),
    postponedEventIds: z
      .array(id)
      .default([])
      .describe(
        'Those of its events that were postponed after its tickets were bought: see `giveUpTickets`.',
      ),
    payments: z.array(payment),
    refunds: z.array(refund).default([]),
  })
  .meta({ title: 'Order' })
export type ApiOrder = z.infer<typeof order>
