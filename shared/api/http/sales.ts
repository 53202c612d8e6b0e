import { z } from 'zod'
import { id, nameId } from '../../base/ids'
import { language } from '../../base/language'
import { mailAddress } from '../../base/mail-address'
import { amountMinor, currency } from '../../base/money'
import { personName } from '../../customers/contract'
import { nameParts, partsMakeName } from '../../customers/name'
import { phoneNumber } from '../../customers/phone-number'
import { instant } from '../../events/event'
import { place } from '../../selling/contract'
import { cardTender, giftTender, transferTender } from '../../selling/tender'
import { nothing, operation } from './operation'
import { order, payment, ticket } from './order'

export const givenNameParts = nameParts.optional().describe('Joined with a space, these equal `name`.')

/** An input with a customer's name and, optionally, its parts. */
export const fullName = z.strictObject({ name: personName, nameParts: givenNameParts }).check(partsMakeName)

const priced = { eventId: id, ticketType: id, priceType: id }

const wantedTickets = z
  .array(
    z.union(
      [
        z
          .strictObject({ ...priced, count: z.number().int().min(1).max(100) })
          .describe('Standing tickets, or the best available seats together.'),
        place.extend(priced).describe('A specific seat in the seating plan.'),
      ],
      'needs eventId, ticketType and priceType, with either count (a number), or areaId and slot',
    ),
  )
  .min(1)
  .max(100)
  .refine(
    tickets => tickets.reduce((sum, one) => sum + ('count' in one ? one.count : 1), 0) <= 100,
    'at most 100 tickets in one request',
  )
export type WantedTickets = z.infer<typeof wantedTickets>

const vouchers = z.array(nameId).max(5).optional()
const withVouchers = {
  vouchers: vouchers.describe(
    'The response shows the total after these vouchers. They are not stored or used up, so send them again with the order.',
  ),
}

const hold = z
  .object({
    holdId: id.describe('An order created from this hold has the same id.'),
    until: instant.describe('When the hold expires and its seats are released.'),
    currency,
    totalMinor: z.number().describe('The amount to charge. Includes fees and added tax.'),
    addedTaxMinor: z.number().default(0).describe('The tax that was added to the prices and fees.'),
    discountMinor: z.number().optional().describe('The amount that the request’s `vouchers` take off.'),
    tickets: z.array(ticket),
  })
  .meta({ title: 'Hold' })
export type ApiHold = z.infer<typeof hold>

const newPayments = z.array(z.discriminatedUnion('method', [cardTender, giftTender, transferTender])).max(10)
const paidAlready = 'The payments that your program has taken. They must add up to the amount due.'

export const session = z
  .string()
  .max(120)
  .describe('The session returned at sign-in. The request is made on behalf of that customer.')

const wantsNewsletter = z
  .boolean()
  .optional()
  .describe(
    'The buyer consents to the newsletter. Anyone can type an address, so this is only accepted together with `payments`.',
  )

const newOrder = z
  .strictObject({
    holdId: id.optional(),
    tickets: wantedTickets.optional().describe('Tickets to order directly, without a hold.'),
    payments: newPayments
      .min(1)
      .optional()
      .describe(`${paidAlready} Without payments, the order is a reservation.`),
    reserveMinutes: z
      .number()
      .int()
      .min(1)
      .max(43_200)
      .default(60)
      .describe(
        'How long a reservation keeps its seats. It expires no later than the start of its first event; see `reservedUntil`.',
      ),
    vouchers: vouchers.describe('To find out the total beforehand, send them with a request for the hold.'),
    donationMinor: amountMinor.optional().describe('A donation to the venue. It is added to the amount due.'),
    wantsNewsletter,
    guest: fullName
      .safeExtend({ email: mailAddress, phone: phoneNumber.optional() })
      .optional()
      .describe(
        'A buyer without an account. The venue finds or creates their customer record, but does not return it to you.',
      ),
    customerId: nameId.optional(),
    session: session.optional(),
    language: language
      .optional()
      .describe('The language of the tickets. The receipt is in the venue’s accounting language.'),
  })
  .refine(({ holdId, tickets }) => !holdId !== !tickets, 'either holdId or tickets')
  .refine(({ customerId, session: given }) => !customerId || !given, 'either customerId or session')
  .refine(
    request => !request.guest || (request.customerId ?? request.session) === undefined,
    'guest cannot be combined with customerId or session',
  )
  .refine(
    one => !one.wantsNewsletter || (one.payments && (one.guest ?? one.customerId ?? one.session)),
    'wantsNewsletter needs payments, and one of guest, customerId or session',
  )
export type NewOrder = z.infer<typeof newOrder>

const whichHold = z.strictObject({ holdId: id })
const pricedHold = whichHold.extend(withVouchers)
const whichOrder = z.strictObject({ orderId: id })

const customersOrder = whichOrder.extend({
  session: session.optional().describe('Gives access to an order that this customer placed elsewhere.'),
})

const after = z.string().max(4_000).optional()
const page = z
  .object({
    orders: z.array(order),
    next: z.string().optional().describe('Pass this as `after` to get the next page.'),
  })
  .meta({ title: 'OrderPage' })

const sell = ['sell'] as const
/** A key with the `sell` task can read only the orders that it created or paid for. */
const look = ['sell', 'read-sales'] as const

export const salesOperations = {
  createHold: operation('POST /holds', sell, 'Holds all of the requested seats, or none of them.')
    .input(z.strictObject({ tickets: wantedTickets, ...withVouchers }))
    .output(hold),
  getHold: operation('GET /holds/{holdId}', sell, 'Returns an active hold.').input(pricedHold).output(hold),
  changeHold: operation(
    'PUT /holds/{holdId}',
    sell,
    'Replaces the seats in a hold. If that fails, the hold is unchanged.',
  )
    .input(
      pricedHold.extend({
        tickets: wantedTickets.describe(
          'All the tickets that the hold should contain. To keep a seat, list it explicitly.',
        ),
      }),
    )
    .output(hold),
  extendHold: operation(
    'POST /holds/{holdId}/extend',
    sell,
    'Restarts the hold’s timer. A hold can be extended as many times as a basket at the counter.',
  )
    .input(pricedHold)
    .output(hold),
  releaseHold: operation('DELETE /holds/{holdId}', sell, 'Releases the seats in a hold.')
    .input(whichHold)
    .output(nothing),

  createOrder: operation('POST /orders', sell, 'Sells or reserves the seats in a hold.')
    .input(newOrder)
    .output(order),
  listOrders: operation('GET /orders', look, 'Lists orders of any status, newest first, twenty at a time.')
    .input(
      z.strictObject({
        eventId: id.optional(),
        number: z.string().trim().min(1).max(40).optional().describe('For example, T02-000017.'),
        after,
      }),
    )
    .output(page),
  listOrderChanges: operation(
    'GET /orders/changes',
    look,
    'Lists the orders created or changed since a position.',
  )
    .input(
      z.strictObject({
        after: after.describe('The `position` from the previous response. Omit it to get all orders.'),
      }),
    )
    .output(
      z.object({
        orders: z.array(order).describe('Up to 100 orders in their current state, earliest change first.'),
        position: z.string().describe('Store this once you have processed these orders. It never expires.'),
        hasMore: z.boolean().describe('If true, call again immediately.'),
        isFromStart: z
          .boolean()
          .describe(
            'If true, the list starts again from the first order, because you gave no position or a backup has since been restored.',
          ),
      }),
    ),
  listMyOrders: operation('GET /orders/mine', sell, 'Lists the signed-in customer’s latest orders.')
    .input(z.strictObject({ session, after }))
    .output(page),
  getOrder: operation('GET /orders/{orderId}', look, 'Returns an order in its current state.')
    .input(customersOrder)
    .output(order),
  cancelOrder: operation(
    'POST /orders/{orderId}/cancel',
    sell,
    'Releases a reservation, or voids a sale within the same time limit as a cashier.',
  )
    .input(customersOrder)
    .output(order),
  giveUpTickets: operation(
    'POST /orders/{orderId}/give-up',
    sell,
    'Returns the tickets for a postponed event to the venue, at any time until doors open. A refund then becomes due.',
  )
    .input(whichOrder.extend({ eventId: id }))
    .output(order),

  createPayment: operation(
    'POST /orders/{orderId}/payments',
    sell,
    'Pays for a reservation, turning it into a sale.',
  )
    .input(customersOrder.extend({ payments: newPayments.describe(paidAlready), wantsNewsletter }))
    .output(order),
  listPayments: operation('GET /orders/{orderId}/payments', look, 'Lists the payments for an order.')
    .input(whichOrder)
    .output(z.object({ payments: z.array(payment) })),
  createRefund: operation(
    'POST /orders/{orderId}/refunds',
    sell,
    'Records that you are paying a refund that is due. Send the money only after this request has succeeded.',
  )
    .input(
      whichOrder.extend({
        refundId: id.describe('One of the order’s `refunds` that is `due` and `isYours`.'),
        reference: cardTender.shape.reference.describe(
          'Your own reference for the refund, for the venue’s accounts.',
        ),
      }),
    )
    .output(order),

  mailOrder: operation(
    'POST /orders/{orderId}/mail',
    sell,
    'Emails the tickets, or a reservation confirmation, to the buyer. If no valid tickets remain, the email says so.',
  )
    .input(
      whichOrder.extend({
        email: mailAddress
          .optional()
          .describe('Use this if the order has no buyer, or if the address in `guest` was mistyped.'),
      }),
    )
    .output(nothing),
  listTickets: operation(
    'GET /orders/{orderId}/tickets',
    sell,
    'Lists the tickets in a sold order, with their codes.',
  )
    .input(whichOrder)
    .output(
      z.object({
        tickets: z.array(ticket.extend({ code: z.string().describe('The content of the QR code.') })),
      }),
    ),
  getTicketsPdf: operation(
    'GET /orders/{orderId}/tickets.pdf',
    sell,
    'Returns the tickets as a printable PDF. If all of them have been returned, the PDF is the receipt, named receipt-….pdf.',
  )
    .input(whichOrder)
    .output(z.file().mime('application/pdf')),
}
