import { type ContractRouterClient, type InferContractRouterOutputs, oc } from '@orpc/contract'
import { z } from 'zod'
import { customerBasket, customerOrder } from '../audience/contract'
import { id } from '../base/ids'
import { language } from '../base/language'
import { mailAddress } from '../base/mail-address'
import { amountMinor } from '../base/money'
import { region } from '../base/region'
import { venueLanguages } from '../base/venue-languages'
import { pictureHash, productionPicture, venueContact } from '../branding/branding'
import { refusing } from '../contract/refusals'
import { inventory } from '../events/contract'
import { event, price } from '../events/event'
import { wanted } from '../selling/contract'

/*
 * Everything that can be called from the internet. Outputs are allowlists: `z.object` strips the fields that it does not
 * name. Every price includes the compulsory fees.
 */

const venue = z.object({
  name: z.string(),
  addressLine: z.string().optional(),
  timeZone: z.string(),
  region: region.optional(),
  languages: venueLanguages.optional(),
  accent: z.string().optional(),
  logo: pictureHash.optional(),
  ...venueContact.shape,
  hasTerms: z.boolean(),
  hasPrivacy: z.boolean(),
  /** False while sales are paused or payments cannot be taken. The programme can still be browsed. */
  isOpen: z.boolean(),
  /** No real money is taken. */
  isPractice: z.boolean(),
  placesAtMost: z.number(),
  donationsMinor: z.array(z.number()),
  /** Whether the venue has any access codes. */
  takesCodes: z.boolean(),
})

const performance = z.object({
  eventId: z.string(),
  productionId: z.string(),
  name: z.string(),
  location: z.string(),
  start: z.string(),
  end: z.string().optional(),
  doors: z.string().optional(),
  currency: z.string(),
  state: z.enum(['on-sale', 'sold-out', 'not-yet', 'closed', 'cancelled']),
  /** For `not-yet`. */
  opensAt: z.string().optional(),
  /** For `sold-out`: some seats are in baskets, and may become available again. */
  mayReturn: z.boolean().optional(),
  /** For `sold-out`: a wheelchair space can still be booked. */
  hasWheelchairSpace: z.boolean().optional(),
  fromMinor: z.number().optional(),
})

const production = z.object({
  productionId: z.string(),
  name: z.string(),
  presenter: z.string().optional(),
  type: z.string(),
  picture: productionPicture.optional(),
  /** The earliest first. */
  performances: z.array(performance),
})

/** The format of the counter's seating plan. The event and its ticket types have their online times and prices. */
const seats = z.object({
  ...inventory.pick({
    stages: true,
    zones: true,
    standing: true,
    fixtures: true,
    ticketTypes: true,
    areas: true,
  }).shape,
  event: z.object(
    event.pick({
      eventId: true,
      name: true,
      slug: true,
      description: true,
      location: true,
      type: true,
      start: true,
      end: true,
      venueId: true,
      status: true,
      currency: true,
      salesFrom: true,
      salesUntil: true,
      feeMinor: true,
    }).shape,
  ),
})

const basket = customerBasket.extend({ canExtend: z.boolean() })

const visit = z.object({
  basket: basket.optional(),
  /** The access code that the visitor has entered. */
  code: z.string().optional(),
  /** This visit's orders, newest first, so that the back button and other tabs can find them. */
  orders: z.array(z.object({ orderId: z.string(), token: z.string(), isUnpaid: z.boolean() })),
})

/** `cardMinor` is what is left of `totalMinor` after the gift card. */
const bill = customerBasket.extend({
  discounts: z.array(z.object({ name: z.string(), amountMinor: z.number() })),
  donationMinor: z.number(),
  giftMinor: z.number(),
  cardMinor: z.number(),
})

const order = customerOrder.extend({
  /**
   * `unpaid`: it can be paid at `payUrl`. `confirming`: the payment is being completed, so ask again soon. `not-paid`: it
   * can no longer be paid, and nothing was charged.
   */
  payment: z.enum(['unpaid', 'confirming', 'paid', 'not-paid']),
  payUrl: z.string().optional(),
  /** The part of the total that a gift card pays. */
  giftMinor: z.number(),
  /** Whether the venue can send email. */
  isEmailed: z.boolean(),
})

/** A visitor's place among those who are waiting, starting at 1. */
const waiting = z.object({ position: z.number() }).optional()

const nothing = z.strictObject({})
const ofOrder = z.strictObject({ token: z.string().max(200) })
const extras = z.strictObject({
  orderId: id,
  /** A voucher, a gift card, or one of each. */
  codes: z.array(z.string().trim().min(1).max(80)).max(2),
  donationMinor: amountMinor,
})

const call = oc.errors(
  refusing(
    'BAD_REQUEST',
    'NOT_FOUND',
    'TOO_MANY_TRIES',
    'STARTING',
    'NO_QUORUM',
    'OUTCOME_UNKNOWN',
    'SHOP_CLOSED',
  ),
)
const cannotBill = refusing('HOLD_EXPIRED', 'CODE_NOT_ACCEPTED', 'NOT_ON_SALE', 'PRICE_NOT_MET')

export const shopContract = {
  venue: call.input(nothing).output(venue),
  legal: call
    .input(z.strictObject({ page: z.enum(['terms', 'privacy']) }))
    .output(z.object({ text: z.string() })),
  /** The productions, in the order of their next performances. */
  programme: call.input(nothing).output(z.object({ productions: z.array(production) })),
  production: call
    .input(z.strictObject({ productionId: id }))
    .output(production.extend({ description: z.string() })),
  /** Every unavailable seat is reported as sold, including the visitor's own. `companionPrices` is keyed by ticket type. */
  performance: call
    .input(z.strictObject({ eventId: id }))
    .output(z.object({ performance, seats, companionPrices: z.record(z.string(), price) })),
  /** The current `states` of each area and the ticket types that are `onSale`, for an open seating plan to poll. */
  availability: call
    .input(z.strictObject({ eventId: id }))
    .output(z.object({ performance, states: z.record(z.string(), z.string()), onSale: z.array(z.string()) })),
  /** The performance as an iCalendar file. */
  calendar: call.input(z.strictObject({ eventId: id })).output(z.object({ text: z.string() })),

  visit: call.input(nothing).output(visit),
  /** Applies an access code to the rest of the visit. */
  enterCode: call
    .input(z.strictObject({ code: z.string().max(80) }))
    .output(visit)
    .errors(refusing('CODE_NOT_ACCEPTED')),
  /**
   * Makes the basket hold exactly these seats, for any number of performances. If the result has `waiting`, the basket is
   * unchanged: call `wait` until that is absent, then repeat this call.
   */
  choose: call
    .input(z.strictObject({ wanted: z.array(wanted).max(40) }))
    .output(z.object({ basket: basket.optional(), waiting }))
    .errors(
      refusing(
        'SEAT_TAKEN',
        'SEAT_STRANDED',
        'WHEELCHAIR_SPACE_NEEDED',
        'SOLD_OUT',
        'NOT_ON_SALE',
        'TOO_MANY_PLACES',
        'LIMIT_EXCEEDED',
        'ONE_CURRENCY',
        'HOLD_EXPIRED',
      ),
    ),
  /** Responds as soon as it is the visitor's turn, or after some seconds with their new position. */
  wait: call.input(nothing).output(z.object({ waiting })),
  /** Restarts the basket's timer, if `canExtend` is true. */
  extend: call.input(nothing).output(visit),
  quote: call.input(extras).output(bill).errors(cannotBill),
  /**
   * Turns the basket into an order. If there is a `payUrl`, the page goes there, and Stripe leads back to the order's
   * page. `cardMinor` and `totalMinor` are the amounts that the customer saw. Repeating the call gives the same result.
   */
  pay: call
    .input(
      extras.extend({
        name: z.string().trim().min(1).max(120),
        email: mailAddress,
        wantsNewsletter: z.boolean(),
        acceptsTerms: z.literal(true),
        totalMinor: amountMinor,
        cardMinor: amountMinor,
        language,
      }),
    )
    .output(z.object({ token: z.string(), payUrl: z.string().optional() }))
    .errors({ ...cannotBill, ...refusing('PRICE_CHANGED', 'BELOW_STRIPE_MINIMUM') }),

  /** Asks Stripe about an unpaid order first. Coming back from Stripe's page proves nothing by itself. */
  order: call.input(ofOrder).output(order),
  /** Gives up an unpaid order, unless it turns out to have been paid. */
  release: call.input(ofOrder).output(order),
  ticketsPdf: call.input(ofOrder).output(z.object({ fileName: z.string(), base64: z.string() })),
  /** Emails the tickets for coming performances to their buyer. The response is the same for any address. */
  sendTicketsAgain: call.input(z.strictObject({ email: mailAddress })).output(z.object({})),
}

export type ShopClient = ContractRouterClient<typeof shopContract>
type Outputs = InferContractRouterOutputs<typeof shopContract>
export type ShopProcedure = keyof typeof shopContract
export type ShopInput<Name extends ShopProcedure> = z.infer<
  NonNullable<(typeof shopContract)[Name]['~orpc']['inputSchema']>
>
export type ShopOutput<Name extends ShopProcedure> = Outputs[Name]
export type ShopPerformance = z.infer<typeof performance>
export type ShopProduction = z.infer<typeof production>
