import { z } from 'zod'
import { id, nameId } from '../../base/ids'
import { language } from '../../base/language'
import { mailAddress } from '../../base/mail-address'
import { currency } from '../../base/money'
import { personName } from '../../customers/contract'
import { phoneNumber } from '../../customers/phone-number'
import { instant } from '../../events/event'
import { place } from '../../selling/contract'
import { collectTender } from '../../selling/tender'
import { nothing, operation } from './operation'
import { order, payment, ticket } from './order'

const priced = { eventId: id, ticketType: id, priceType: id }

const wantedTickets = z
  .array(
    z.union(
      [
        z
          .strictObject({ ...priced, count: z.number().int().min(1).max(100) })
          .describe('Standing places, or the best seats together.'),
        place.extend(priced).describe('One place of the plan.'),
      ],
      'needs eventId, ticketType and priceType, with either count (a number), or areaId and slot',
    ),
  )
  .min(1)
  .max(100)
  .refine(
    tickets => tickets.reduce((sum, one) => sum + ('count' in one ? one.count : 1), 0) <= 100,
    'at most 100 places in one call',
  )
export type WantedTickets = z.infer<typeof wantedTickets>

const hold = z
  .object({
    holdId: id.describe('Its order will have the same id.'),
    until: instant.describe('Then its places are free again.'),
    currency,
    totalMinor: z.number().describe('With the fees.'),
    tickets: z.array(ticket),
  })
  .meta({ title: 'Hold' })
export type Hold = z.infer<typeof hold>

const [, card, gift, transfer] = collectTender.options
const newPayments = z.array(z.discriminatedUnion('method', [card, gift, transfer])).max(10)
const paidAlready = 'The money that your program has taken. The amounts add up to what is due.'

export const session = z.string().max(120).describe('From signing in: the call is for that customer.')

const newOrder = z
  .strictObject({
    holdId: id.optional(),
    tickets: wantedTickets.optional().describe('Instead of a hold.'),
    payments: newPayments
      .min(1)
      .optional()
      .describe(`${paidAlready} Without them, the order is a reservation.`),
    reserveMinutes: z
      .number()
      .int()
      .min(1)
      .max(43_200)
      .default(60)
      .describe(
        'How long a reservation keeps its places. It ends by its first event’s start: see `reservedUntil`.',
      ),
    vouchers: z
      .array(nameId)
      .max(5)
      .optional()
      .describe('To learn the sum with them, reserve first and read `dueMinor`.'),
    guest: z
      .strictObject({ name: personName, email: mailAddress, phone: phoneNumber.optional() })
      .optional()
      .describe(
        'A buyer without an account. The house finds or makes their record, and shows you nothing of it.',
      ),
    customerId: nameId.optional(),
    session: session.optional(),
    language: language
      .optional()
      .describe('Of the tickets. The receipt is in the language of the house’s books.'),
  })
  .refine(({ holdId, tickets }) => !holdId !== !tickets, 'either holdId or tickets')
  .refine(({ customerId, session: given }) => !customerId || !given, 'either customerId or session')
  .refine(
    request => !request.guest || (request.customerId ?? request.session) === undefined,
    'a guest has no customerId or session',
  )
export type NewOrder = z.infer<typeof newOrder>

const whichHold = z.strictObject({ holdId: id })
const whichOrder = z.strictObject({ orderId: id })

const customersOrder = whichOrder.extend({
  session: session.optional().describe('Reaches an order that this customer has made elsewhere.'),
})

const after = z.string().max(4_000).optional()
const page = z
  .object({ orders: z.array(order), next: z.string().optional().describe('Give it as `after`.') })
  .meta({ title: 'OrderPage' })

const sell = ['sell'] as const
/** A key for selling reads only the orders that it has made or paid. */
const look = ['sell', 'read-sales'] as const

export const salesOperations = {
  createHold: operation('POST /holds', sell, 'Holds all of these places, or none.')
    .input(z.strictObject({ tickets: wantedTickets }))
    .output(hold),
  getHold: operation('GET /holds/{holdId}', sell, 'A hold that has not ended.').input(whichHold).output(hold),
  changeHold: operation('PUT /holds/{holdId}', sell, 'Holds these places instead, or else keeps what it has.')
    .input(
      whichHold.extend({
        tickets: wantedTickets.describe('All that it is to have. To keep a seat, name it.'),
      }),
    )
    .output(hold),
  extendHold: operation(
    'POST /holds/{holdId}/extend',
    sell,
    'Gives it its full time again, as often as a cashier may.',
  )
    .input(whichHold)
    .output(hold),
  releaseHold: operation('DELETE /holds/{holdId}', sell, 'Frees its places.')
    .input(whichHold)
    .output(nothing),

  createOrder: operation('POST /orders', sell, 'Sells the places of a hold, or reserves them.')
    .input(newOrder)
    .output(order),
  listOrders: operation('GET /orders', look, 'Orders of any status, the latest first, twenty at a time.')
    .input(
      z.strictObject({
        eventId: id.optional(),
        number: z.string().trim().min(1).max(40).optional().describe('Such as T02-000017.'),
        after,
      }),
    )
    .output(page),
  listOrderChanges: operation(
    'GET /orders/changes',
    look,
    'The orders that were made or changed since a position.',
  )
    .input(
      z.strictObject({
        after: after.describe('The last answer’s `position`. Without it, you get all orders.'),
      }),
    )
    .output(
      z.object({
        orders: z.array(order).describe('Up to 100, each as it is now, the earliest change first.'),
        position: z.string().describe('Keep it once you have dealt with these orders. It never expires.'),
        hasMore: z.boolean().describe('Call again at once.'),
        isFromStart: z
          .boolean()
          .describe('All orders follow: you gave no position, or a backup was restored since.'),
      }),
    ),
  listMyOrders: operation('GET /orders/mine', sell, 'The latest orders of the customer who is signed in.')
    .input(z.strictObject({ session, after }))
    .output(page),
  getOrder: operation('GET /orders/{orderId}', look, 'An order as it is now.')
    .input(customersOrder)
    .output(order),
  cancelOrder: operation(
    'POST /orders/{orderId}/cancel',
    sell,
    'Lets a reservation go, or voids a sale for as long as a cashier could.',
  )
    .input(customersOrder)
    .output(order),
  giveUpTickets: operation(
    'POST /orders/{orderId}/give-up',
    sell,
    'Gives back the tickets for a postponed event, until its doors open. Their money is then due.',
  )
    .input(whichOrder.extend({ eventId: id }))
    .output(order),

  createPayment: operation('POST /orders/{orderId}/payments', sell, 'Pays a reservation, which is then sold.')
    .input(customersOrder.extend({ payments: newPayments.describe(paidAlready) }))
    .output(order),
  listPayments: operation('GET /orders/{orderId}/payments', look, 'The payments of an order.')
    .input(whichOrder)
    .output(z.object({ payments: z.array(payment) })),
  createRefund: operation(
    'POST /orders/{orderId}/refunds',
    sell,
    'Books a due refund as paid by you. Send the money only after this call has succeeded.',
  )
    .input(
      whichOrder.extend({
        refundId: id.describe('One of the order’s `refunds` that is `due` and `isYours`.'),
        reference: card.shape.reference.describe('Your own name for the refund, for the house’s books.'),
      }),
    )
    .output(order),

  mailOrder: operation(
    'POST /orders/{orderId}/mail',
    sell,
    'Has the house mail the tickets to the buyer, or a reservation’s confirmation. If no ticket is left, the mail says so.',
  )
    .input(
      whichOrder.extend({
        email: mailAddress
          .optional()
          .describe('For an order without a buyer, or if your guest’s address was mistyped.'),
      }),
    )
    .output(nothing),
  listTickets: operation(
    'GET /orders/{orderId}/tickets',
    sell,
    'The tickets of a sold order, with their codes.',
  )
    .input(whichOrder)
    .output(z.object({ tickets: z.array(ticket.extend({ code: z.string().describe('For the QR code.') })) })),
  getTicketsPdf: operation(
    'GET /orders/{orderId}/tickets.pdf',
    sell,
    'The same, ready to print. If all have gone back, it is the receipt, named receipt-….pdf.',
  )
    .input(whichOrder)
    .output(z.file().mime('application/pdf')),
}
