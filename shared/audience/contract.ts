import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { mailedCode } from '../accounts/code'
import { id } from '../base/ids'
import { language } from '../base/language'
import { mailAddress } from '../base/mail-address'
import { amountMinor } from '../base/money'
import { region } from '../base/region'
import { venueLanguages } from '../base/venue-languages'
import { legalPage, pictureHash, venueContact } from '../branding/branding'
import { pictureAnswer, pictureRequest } from '../branding/contract'
import { cardProblem, cardStatus } from '../cards/card-terminal'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { nameParts } from '../customers/name'
import { phoneNumber } from '../customers/phone-number'
import { eventSummary, inventory, inventoryChange } from '../events/contract'
import { ticketLine } from '../orders/order'
import { orderState } from '../orders/order-states'
import { charges } from '../selling/charges'
import { collector } from '../selling/collector'
import { wanted } from '../selling/contract'
import { newPassword, presentPassword } from '../users/session-contract'
import { wished } from '../waiting/entry'
import { audienceRules } from './audience'

const welcome = z.object({
  version: z.string(),
  venueName: z.string().optional(),
  /** The venue's colour, such as `#1f4fd6`. */
  accent: z.string().optional(),
  branding: venueContact
    .extend({
      logo: pictureHash.optional(),
      /** The thumbnails of the productions in the programme. */
      pictures: z.record(z.string(), pictureHash),
      legalPages: z.array(legalPage),
    })
    .optional(),
  /** The name of the till that serves the page. It is shown when something fails, to help staff. */
  deviceName: z.string(),
  timeZone: z.string(),
  businessDayStartsAt: z.string().optional(),
  /** How far the venue's time is ahead of this computer's clock. A customer's own device is not corrected. */
  clockOffsetMs: z.number().optional(),
  languages: venueLanguages.optional(),
  region: region.optional(),
  charges,
  rules: audienceRules,
  /** `foyer`: the computer's own screen. `network`: a customer's browser, which has no printer or card terminal. */
  at: z.enum(['foyer', 'network']),
  /** The card terminal that takes payments. Without one, customers can only reserve. */
  pays: z.enum(['driven', 'simulated']).optional(),
  /** Whether this kiosk can print tickets. */
  prints: z.boolean(),
  /** Whether the venue verifies addresses by email. Password resets, address changes and waiting lists depend on this. */
  sendsCodes: z.boolean().optional(),
  sendsMail: z.boolean().optional(),
})
export type KioskWelcome = z.infer<typeof welcome>

/** A row of the programme. `fromMinor` is the lowest full price available to customers. */
const listedEvent = z.object(
  eventSummary.omit({ capacity: true, sold: true, reserved: true, held: true, blocked: true }).shape,
)
export type KioskEvent = z.infer<typeof listedEvent>

/** A ticket as the customer sees it. `priceMinor` is the full price, including the fee. */
const ticket = z.object(
  ticketLine.omit({
    repriced: true,
    offMinor: true,
    isComp: true,
    issue: true,
    partyMinor: true,
    extras: true,
  }).shape,
)
export type CustomerTicket = z.infer<typeof ticket>

/** `deadlineInMs` is the time left when the message was sent. `feeMinor` is already included in the prices. */
const basket = z.object({
  orderId: z.string(),
  currency: z.string(),
  lines: z.array(ticket),
  feeMinor: z.number(),
  addedTaxes: z.array(z.object({ name: z.string(), amountMinor: z.number() })).default([]),
  totalMinor: z.number(),
  deadlineInMs: z.number(),
})
export type CustomerBasket = z.infer<typeof basket>

/** A performance for which an order has or had tickets. */
const performance = z.object({
  eventId: z.string(),
  name: z.string(),
  start: z.string(),
  doors: z.string().optional(),
  place: z.object({ name: z.string(), houseName: z.string().optional(), addressLine: z.string() }).optional(),
  state: z.enum(['coming', 'over', 'cancelled']),
  /** The start time at the time of purchase, if the performance has since been moved. */
  movedFrom: z.string().optional(),
  /** Why it was cancelled or postponed, in the manager's words. */
  reason: z.string().optional(),
  /** The tickets can be returned at the counter, because the customer may be unable to attend on the new date. */
  mayGiveUp: z.boolean(),
})
export type CustomerPerformance = z.infer<typeof performance>

/** `code` is all that is needed to collect or cancel the order, so it is sent only to the order's owner. */
const order = z.object({
  number: z.string(),
  code: z.string(),
  status: orderState,
  at: z.string(),
  reservedUntil: z.string().optional(),
  currency: z.string(),
  hasRunOut: z.boolean(),
  performances: z.array(performance),
  /** The order's remaining tickets. `doorCode` grants admission, so it is sent only to the buyer's own phone. */
  lines: z.array(ticket.extend({ doorCode: z.string().optional(), hasMoved: z.boolean().optional() })),
  /** The tickets that were refunded, cancelled or released. */
  goneLines: z.array(ticket),
  totalMinor: z.number(),
  /** The amount paid towards a reservation so far. */
  depositMinor: z.number().optional(),
  /** The amount transferred to an order for another date. It is not refunded. */
  otherDateMinor: z.number().optional(),
  donatedMinor: z.number().optional(),
  givenBackMinor: z.number(),
  /** The part of the refund that the counter issued as gift cards. */
  newGiftMinor: z.number().optional(),
  /** The refunds still due, grouped by how they will be paid. */
  dueBack: z.array(z.object({ way: z.enum(['counter', 'card', 'bank', 'shop']), amountMinor: z.number() })),
  mayCancel: z.boolean(),
})
export type CustomerOrder = z.infer<typeof order>

export { basket as customerBasket, order as customerOrder }

const profile = z.object({
  name: z.string(),
  nameParts: nameParts.optional(),
  email: z.string().optional(),
  isUnconfirmed: z.boolean().optional(),
  phone: z.string().optional(),
  language: z.string().optional(),
})
export type CustomerProfile = z.infer<typeof profile>

/** The state of one kiosk visit. `customer` is absent while signed out. */
const visit = z.object({
  basket: basket.optional(),
  customer: profile.optional(),
  /** The amount being requested from the card terminal. */
  paying: z.object({ amountMinor, currency: z.string(), status: cardStatus }).optional(),
  isPrinting: z.boolean().optional(),
  /** The number of places that already count towards this customer's limit on reservations. */
  reserved: z.number().optional(),
  /** The key for `rejoin`, which is replaced at each sign-in. */
  key: z.string().optional(),
})
export type KioskVisit = z.infer<typeof visit>

/** How a receipt can be issued. `known-address`: by email to the order's own address. `typed-address`: the customer enters one. */
const receiptWay = z.enum(['paper', 'known-address', 'typed-address'])
export type ReceiptWay = z.infer<typeof receiptWay>

/**
 * The outcome of a purchase or collection. `at-counter`: the order is paid, and its tickets are waiting at the counter.
 * `unknown`: the card terminal's response was lost; the order keeps its places, and the counter resolves it.
 */
const served = z.discriminatedUnion('is', [
  z.object({ is: z.literal('printed'), order, receiptWays: z.array(receiptWay).optional() }),
  z.object({ is: z.literal('at-counter'), order }),
  z.object({ is: z.literal('not-paid'), why: cardProblem }),
  z.object({ is: z.literal('unknown'), order }),
])
export type KioskSaleResult = z.infer<typeof served>

/** A waiting-list entry. `position` starts at 1. */
const entry = z.object({
  eventId: z.string(),
  count: z.number(),
  position: z.number(),
  isOffered: z.boolean(),
  /** When the offer's reservation ends. */
  until: z.string().optional(),
  isAccepted: z.boolean().optional(),
})
export type CustomerWaitingListEntry = z.infer<typeof entry>

const subscription = z.object({
  eventId: z.string(),
  limit: z.number().optional(),
  waitsForPlaces: z.boolean().optional(),
})
const message = z.object({
  id: z.string(),
  eventId: z.string().optional(),
  at: z.string(),
  /** The subject of a message from the venue, including the performance it concerns. */
  subject: z.string().optional(),
  text: z.string(),
  read: z.boolean(),
})
export type CustomerMessage = z.infer<typeof message>

const nothing = z.strictObject({})
const done = z.object({})
const personName = z.string().trim().min(1).max(120)
const fullName = { name: personName, nameParts: nameParts.optional() }
/** Each possible reading of the typed or scanned code, since a scanner may be set to another keyboard layout. */
const codes = z.array(z.string().max(400)).min(1).max(4)

const cannotOrder = refusing(
  'HOLD_EXPIRED',
  'BASKET_CHANGED',
  'BASKET_TAKEN',
  'NOT_ON_SALE',
  'PRICE_NOT_MET',
  'LIMIT_EXCEEDED',
  'DISK_FAILED',
  'ORDER_ABANDONED',
)
const cannotFind = refusing('NOT_FOUND', 'SIGN_IN_PAUSED')
const cannotCollect = { ...cannotFind, ...refusing('WINDOW_CANNOT', 'ASK_AT_COUNTER', 'DISK_FAILED') }
const cannotSendCode = refusing('NO_MAIL_CODES', 'MAIL_CODE_PAUSED', 'SIGN_IN_PAUSED')
const cannotUseCode = {
  ...refusing('MAIL_CODE_WRONG', 'MAIL_CODE_OVER', 'SIGN_IN_PAUSED', 'NOT_FOUND', 'EDITED_MEANWHILE'),
  ...refusing('EMAIL_TAKEN', 'ACCOUNT_MERGED', 'ACCOUNT_DISABLED', 'TOO_MANY_LINKED'),
}
const cannotEditList = refusing('WAITING_REFUSED', 'NOT_FOUND', 'EDITED_MEANWHILE', 'LIMIT_EXCEEDED')

const looks = reads('audience')
const acts = writes('audience')

/**
 * Everything that a kiosk page can call; no other page has access. A connection belongs to one visit, which has at most
 * one basket and one customer. Every call is safe to retry.
 */
export const audienceContract = {
  welcome: looks.output(welcome),
  picture: looks.input(pictureRequest).output(pictureAnswer),
  legal: looks.input(z.strictObject({ page: legalPage })).output(z.object({ text: z.string().optional() })),
  /** A live list of all published events that have not ended. */
  events: looks
    .input(z.strictObject({ resume }))
    .output(
      feedOf(
        z.object({ events: z.array(listedEvent) }),
        z.object({ changed: z.array(listedEvent), removed: z.array(z.string()) }),
      ),
    ),
  /** The ids of the events that match the words or word prefixes, best first. */
  search: looks
    .input(z.strictObject({ text: z.string().max(200) }))
    .output(z.object({ eventIds: z.array(z.string()) })),
  /**
   * One event's live inventory, in the format of the counter's seat map. Every unavailable place is reported as `sold`,
   * including those in the customer's own basket. Ticket types list only the prices available to customers, fees
   * included.
   */
  inventory: looks
    .input(z.strictObject({ eventId: id, resume }))
    .output(feedOf(inventory, inventoryChange))
    .errors(refusing('NOT_FOUND')),

  /**
   * Resumes the visit with this key, if it has not ended. Returns the key for the next connection. The foyer kiosk gets
   * no key, because its visit ends with its connection.
   */
  rejoin: acts
    .input(z.strictObject({ key: z.string().optional() }))
    .output(z.object({ key: z.string().optional() })),
  /** Streams the full state of this visit whenever it changes. */
  visit: looks.output(eventIterator(visit)),
  /**
   * Signals that the customer is still there. Restarts the session timeout. Also restarts the basket's timeout, as often
   * as the venue allows.
   */
  stay: acts.input(nothing).output(done).errors(refusing('HELD_LONG_ENOUGH')),
  /** Ends the visit: releases the basket and signs the customer out. */
  leave: acts.input(nothing).output(done),

  /** Atomically makes the basket hold exactly these places. An empty list removes the basket. */
  choose: acts
    .input(z.strictObject({ wanted: z.array(wanted).max(100) }))
    .output(z.object({ basket: basket.optional() }))
    .errors({ ...cannotOrder, ...refusing('SEAT_TAKEN', 'SOLD_OUT', 'NOT_FOUND', 'ONE_CURRENCY') })
    .errors(refusing('TOO_MANY_PLACES', 'WINDOW_CANNOT')),
  /**
   * Checks the printer's paper, charges the basket's total on the card terminal, and prints. Returns when all that is
   * finished; `visit` reports the progress. If the result is `not-paid`, the places are put in a new basket, provided
   * that they are still available.
   */
  buy: acts
    .input(z.strictObject({ orderId: id, language: language.optional() }))
    .output(served)
    .errors({ ...cannotOrder, ...refusing('WINDOW_CANNOT') }),
  /** Asks the card terminal to abort. The result of `buy` or `collect` shows whether that came too late. */
  stopPaying: acts.input(nothing).output(done),
  /** Prints the receipt for the order that this visit has just paid. */
  printReceipt: acts
    .input(nothing)
    .output(z.object({ isPrinted: z.boolean() }))
    .errors(refusing('NOT_FOUND')),
  /** Emails that receipt with the order's tickets. `email` is only accepted for the way `typed-address`. */
  mailReceipt: acts
    .input(z.strictObject({ email: mailAddress.optional() }))
    .output(done)
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'NO_MAIL_ADDRESS', 'SIGN_IN_PAUSED')),
  /**
   * Reserves the basket's places until `reservedUntilMs`. `hasSlip` is true if the foyer's printer has printed the code.
   * `guest` stays with this order: it is never matched to a customer, because anyone can type any address.
   */
  reserve: acts
    .input(
      z.strictObject({
        orderId: id,
        language: language.optional(),
        guest: z
          .strictObject({ name: collector.shape.customerName.unwrap(), email: mailAddress.optional() })
          .optional(),
      }),
    )
    .output(order.extend({ hasSlip: z.boolean(), mailedTo: z.string().optional() }))
    .errors({ ...cannotOrder, ...refusing('TOO_MANY_PLACES', 'WINDOW_CANNOT', 'SIGN_IN_PAUSED') }),

  /** Finds the order that a code belongs to. Network clients that guess codes are throttled. */
  find: looks.input(z.strictObject({ codes })).output(order).errors(cannotFind),
  /** Prints an order's tickets, once. A reservation is paid first, as in `buy`. */
  collect: acts.input(z.strictObject({ codes })).output(served).errors(cannotCollect),
  /** Collects an order that was paid by card, given its number and the card's last four digits. */
  collectByCard: acts
    .input(z.strictObject({ number: z.string().trim().max(40), cardLastFour: z.string().regex(/^\d{4}$/) }))
    .output(served)
    .errors(cannotCollect),
  /** Cancels a reservation, if `mayCancel` is true. */
  cancel: acts
    .input(z.strictObject({ codes }))
    .output(order)
    .errors({ ...cannotFind, ...refusing('ASK_AT_COUNTER') }),

  /**
   * Creates an account and signs the customer in. If `isUnconfirmed` is set, a code has been emailed. The page generates
   * `operationId`.
   */
  register: acts
    .input(
      z.strictObject({
        operationId: id,
        ...fullName,
        email: mailAddress,
        password: newPassword,
        language: language.optional(),
      }),
    )
    .output(profile)
    .errors(refusing('EMAIL_TAKEN', 'SIGN_IN_PAUSED')),
  signIn: acts
    .input(z.strictObject({ email: z.string().trim().max(254), password: presentPassword }))
    .output(profile)
    .errors(refusing('SIGN_IN_FAILED', 'SIGN_IN_PAUSED', 'ACCOUNT_DISABLED', 'ACCOUNT_MERGED')),
  /** Emails a code for `resetPassword` if the address belongs to a customer. The response is the same either way. */
  sendPasswordCode: acts
    .input(z.strictObject({ email: mailAddress, language: language.optional() }))
    .output(done)
    .errors(cannotSendCode),
  /**
   * Sets a password for the customer with this address, even if they had none before. Signs them in and ends all their
   * other sessions.
   */
  resetPassword: acts
    .input(
      z.strictObject({
        email: mailAddress,
        code: mailedCode,
        password: newPassword,
        ...fullName,
        name: personName.optional(),
      }),
    )
    .output(profile)
    .errors(cannotUseCode),

  // The remaining calls require a signed-in customer, and otherwise fail with `NOT_SIGNED_IN`.
  /** Adds a reservation that was made at the kiosk without signing in to the customer's account. */
  adopt: acts
    .input(z.strictObject({ codes }))
    .output(z.object({ isOwn: z.boolean() }))
    .errors({ ...cannotFind, ...refusing('ORDER_IS', 'EDITED_MEANWHILE') }),
  /** Emails a code for `confirmAddress`. The first code for a new address requires the password. */
  sendAddressCode: acts
    .input(z.strictObject({ email: mailAddress, password: presentPassword.optional() }))
    .output(done)
    .errors({ ...cannotSendCode, ...refusing('PASSWORD_WRONG', 'EMAIL_UNCONFIRMED') }),
  confirmAddress: acts
    .input(z.strictObject({ email: mailAddress, code: mailedCode }))
    .output(profile)
    .errors({ ...cannotUseCode, ...refusing('EMAIL_UNCONFIRMED') }),
  /** Keeps this session and ends all others. */
  changePassword: acts
    .input(z.strictObject({ present: presentPassword, password: newPassword }))
    .output(done)
    .errors(refusing('PASSWORD_WRONG', 'SIGN_IN_PAUSED', 'EDITED_MEANWHILE')),
  wishes: looks.input(nothing).output(z.object({ wishes: z.array(entry) })),
  /** Allowed for an event with fewer than `count` places left, until its doors open. */
  joinWaitingList: acts
    .input(z.strictObject({ eventId: id, count: wished.shape.count }))
    .output(done)
    .errors({ ...cannotEditList, ...refusing('EMAIL_UNCONFIRMED', 'NO_MAIL_CODES', 'TOO_MANY_PLACES') }),
  /** Confirms that the customer is coming, which extends the offer's reservation until shortly before the start. */
  acceptOffer: acts
    .input(z.strictObject({ eventId: id }))
    .output(done)
    .errors({ ...cannotEditList, ...refusing('ORDER_IS', 'IN_THE_PAST', 'DISK_FAILED') }),
  /** Any open offer goes to the next customer in line. */
  leaveWaitingList: acts
    .input(z.strictObject({ eventId: id }))
    .output(done)
    .errors({ ...cannotEditList, ...refusing('ASK_AT_COUNTER') }),
  editProfile: acts
    .input(z.strictObject({ ...fullName, phone: phoneNumber.optional(), language: language.optional() }))
    .output(profile)
    .errors(refusing('EDITED_MEANWHILE')),
  /** The order with the nearest upcoming performance is listed first. The rest follow, newest first. */
  purchases: looks
    .input(nothing)
    .output(z.object({ orders: z.array(order.extend({ canBeMailed: z.boolean() })) })),
  /** Emails one of the customer's orders: its tickets, or the code for a reservation. */
  mailOrder: acts
    .input(z.strictObject({ operationId: id, number: z.string().max(40) }))
    .output(z.object({ mailedTo: z.string() }))
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'NO_MAIL_ADDRESS', 'SIGN_IN_PAUSED')),
  favourites: looks.input(nothing).output(z.object({ eventIds: z.array(z.string()) })),
  setFavourite: acts
    .input(z.strictObject({ eventId: id, is: z.boolean() }))
    .output(done)
    .errors(refusing('NOT_FOUND')),
  subscriptions: looks.input(nothing).output(z.object({ subscriptions: z.array(subscription) })),
  /** Subscribes to news about an event. If `limit` is set, the customer is also alerted when that many places or fewer are left. */
  subscribe: acts
    .input(z.strictObject({ eventId: id, limit: z.number().int().min(0).max(1_000_000).optional() }))
    .output(done)
    .errors(refusing('NOT_FOUND')),
  unsubscribe: acts.input(z.strictObject({ eventId: id })).output(done),
  /** Newest first, in the customer's language. */
  inbox: looks.input(nothing).output(z.object({ messages: z.array(message) })),
  markRead: acts.input(z.strictObject({ ids: z.array(z.string().max(300)).max(200) })).output(done),
  /** Everything that the venue has stored about the customer, as the text of a JSON file. */
  exportData: looks
    .input(nothing)
    .output(z.object({ json: z.string() }))
    .errors(refusing('EMAIL_UNCONFIRMED')),
  /** Erases the customer, releases their unpaid reservations, and signs out. */
  erase: acts
    .input(z.strictObject({ password: presentPassword }))
    .output(done)
    .errors(refusing('PASSWORD_WRONG', 'SIGN_IN_PAUSED', 'ASK_AT_COUNTER', 'EMAIL_UNCONFIRMED')),
}
