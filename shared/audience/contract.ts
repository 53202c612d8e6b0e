import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { mailedCode } from '../accounts/code'
import { id } from '../base/ids'
import { language } from '../base/language'
import { mailAddress } from '../base/mail-address'
import { amountMinor } from '../base/money'
import { venueLanguages } from '../base/venue-languages'
import { cardProblem, cardStatus } from '../cards/card-terminal'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { phoneNumber } from '../customers/phone-number'
import { eventSummary, inventory, inventoryChange } from '../events/contract'
import { ticketLine } from '../orders/order'
import { orderState } from '../orders/order-states'
import { charges } from '../selling/charges'
import { wanted } from '../selling/contract'
import { newPassword, presentPassword } from '../users/session-contract'
import { wished } from '../waiting/entry'
import { audienceRules } from './audience'

const welcome = z.object({
  version: z.string(),
  venueName: z.string().optional(),
  /** The venue's colour, such as `#1f4fd6`. */
  accent: z.string().optional(),
  /** The till that serves the page, for the staff when something fails. */
  deviceName: z.string(),
  timeZone: z.string(),
  businessDayStartsAt: z.string().optional(),
  languages: venueLanguages.optional(),
  charges,
  rules: audienceRules,
  /** `foyer`: the machine's own screen. `network`: a guest's browser, which has no devices. */
  at: z.enum(['foyer', 'network']),
  /** The card terminal that takes the money. Without one, guests only reserve. */
  pays: z.enum(['driven', 'simulated']).optional(),
  /** Whether tickets come out here. */
  prints: z.boolean(),
  /** Whether the venue confirms addresses by email. New passwords, new addresses and waiting lists need that. */
  sendsCodes: z.boolean().optional(),
})
export type KioskWelcome = z.infer<typeof welcome>

/** A row of the programme. `fromMinor` is the lowest full price that a guest can pay. */
const listedEvent = z.object(
  eventSummary.omit({ capacity: true, sold: true, reserved: true, held: true, blocked: true }).shape,
)
export type KioskEvent = z.infer<typeof listedEvent>

/** A ticket as its guest sees it. `priceMinor` is the full price, with the fee. */
const ticket = z.object(
  ticketLine.omit({ repriced: true, offMinor: true, isComp: true, issue: true, partyMinor: true }).shape,
)
export type CustomerTicket = z.infer<typeof ticket>

/** `deadlineInMs` is the time left at the moment of sending. `feeMinor` is in the prices already. */
const basket = z.object({
  orderId: z.string(),
  currency: z.string(),
  lines: z.array(ticket),
  feeMinor: z.number(),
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
  /** The start for which the tickets were bought, if it has changed since. */
  movedFrom: z.string().optional(),
  /** Why it was cancelled or postponed, in the manager's words. */
  reason: z.string().optional(),
  /** A counter takes the tickets back, because the guest may be unable to come on the new date. */
  mayGiveUp: z.boolean(),
})
export type CustomerPerformance = z.infer<typeof performance>

/** `code` collects and cancels the order, so only its owner ever gets it. */
const order = z.object({
  number: z.string(),
  code: z.string(),
  status: orderState,
  at: z.string(),
  reservedUntil: z.string().optional(),
  currency: z.string(),
  hasRunOut: z.boolean(),
  performances: z.array(performance),
  /** The tickets that it still has. `doorCode` admits, so only the buyer's own phone gets it. */
  lines: z.array(ticket.extend({ doorCode: z.string().optional(), hasMoved: z.boolean().optional() })),
  /** The tickets that were refunded, cancelled or let go. */
  goneLines: z.array(ticket),
  totalMinor: z.number(),
  /** What a reservation has paid so far. */
  depositMinor: z.number().optional(),
  /** What has paid for the order of another date. It is not given back. */
  otherDateMinor: z.number().optional(),
  donatedMinor: z.number().optional(),
  givenBackMinor: z.number(),
  /** The part of it for which the counter made gift cards. */
  newGiftMinor: z.number().optional(),
  /** The money that the venue still owes, by the way on which it comes. */
  dueBack: z.array(z.object({ way: z.enum(['counter', 'bank', 'shop']), amountMinor: z.number() })),
  mayCancel: z.boolean(),
})
export type CustomerOrder = z.infer<typeof order>

const profile = z.object({
  name: z.string(),
  email: z.string().optional(),
  isUnconfirmed: z.boolean().optional(),
  phone: z.string().optional(),
  language: z.string().optional(),
})
export type CustomerProfile = z.infer<typeof profile>

/** What goes on at one page. Without `customer`, nobody is signed in (any more). */
const visit = z.object({
  basket: basket.optional(),
  customer: profile.optional(),
  /** The card terminal is asked for this amount. */
  paying: z.object({ amountMinor, currency: z.string(), status: cardStatus }).optional(),
  isPrinting: z.boolean().optional(),
})
export type KioskVisit = z.infer<typeof visit>

/**
 * How buying or collecting ended. `at-counter`: the order is paid, and its tickets wait at the counter. `unknown`: the
 * card terminal's answer is lost; the order keeps its places, and the counter finds out.
 */
const served = z.discriminatedUnion('is', [
  z.object({ is: z.literal('printed'), order }),
  z.object({ is: z.literal('at-counter'), order }),
  z.object({ is: z.literal('not-paid'), why: cardProblem }),
  z.object({ is: z.literal('unknown'), order }),
])
export type KioskSaleResult = z.infer<typeof served>

/** A turn on a waiting list. `position` counts from 1. */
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
  /** Of a letter from the venue, with the performance that it is about. */
  subject: z.string().optional(),
  text: z.string(),
  read: z.boolean(),
})
export type CustomerMessage = z.infer<typeof message>

const nothing = z.strictObject({})
const done = z.object({})
const personName = z.string().trim().min(1).max(120)
/** What was typed or scanned, in each of its readings: a scanner may be set to another keyboard layout. */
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
 * All that a page of the audience can reach; no other page can. A connection belongs to one visit, which has at most one
 * basket and one customer. Every call may be repeated.
 */
export const audienceContract = {
  welcome: looks.output(welcome),
  /** Every published event that has not ended, live. */
  events: looks
    .input(z.strictObject({ resume }))
    .output(
      feedOf(
        z.object({ events: z.array(listedEvent) }),
        z.object({ changed: z.array(listedEvent), removed: z.array(z.string()) }),
      ),
    ),
  /** Ids of the events that match words or beginnings of words, best first. */
  search: looks
    .input(z.strictObject({ text: z.string().max(200) }))
    .output(z.object({ eventIds: z.array(z.string()) })),
  /**
   * One event's venue as the counter's map takes it, live. Every place that is not free is `sold`, also those in the
   * guest's own basket. The ticket types have only the prices that a guest can pay, with the fee in them.
   */
  inventory: looks
    .input(z.strictObject({ eventId: id, resume }))
    .output(feedOf(inventory, inventoryChange))
    .errors(refusing('NOT_FOUND')),

  /**
   * Goes on with the visit that has this key, if it has not ended. Answers with the key for the next connection. The
   * foyer gets none: its visit ends with its connection.
   */
  rejoin: acts
    .input(z.strictObject({ key: z.string().optional() }))
    .output(z.object({ key: z.string().optional() })),
  /** This visit, whole, at each change. */
  visit: looks.output(eventIterator(visit)),
  /** The guest is still there: their basket's time (as often as the venue allows) and their session begin again. */
  stay: acts.input(nothing).output(done).errors(refusing('HELD_LONG_ENOUGH')),
  /** The guest has gone: frees the basket and signs out. */
  leave: acts.input(nothing).output(done),

  /** Makes the basket hold exactly these places, all or none. With nothing wanted, the basket goes. */
  choose: acts
    .input(z.strictObject({ wanted: z.array(wanted).max(100) }))
    .output(z.object({ basket: basket.optional() }))
    .errors({ ...cannotOrder, ...refusing('SEAT_TAKEN', 'SOLD_OUT', 'NOT_FOUND', 'ONE_CURRENCY') })
    .errors(refusing('TOO_MANY_PLACES', 'WINDOW_CANNOT')),
  /**
   * Checks the paper, has the card terminal take the basket's total, and prints. Answers when all that is over, and
   * `visit` tells the progress. After `not-paid` the same places are in a new basket, if they are still free.
   */
  buy: acts
    .input(z.strictObject({ orderId: id, language: language.optional() }))
    .output(served)
    .errors({ ...cannotOrder, ...refusing('WINDOW_CANNOT') }),
  /** Asks the card terminal to stop. It may be too late, which the answer of `buy` or `collect` then shows. */
  stopPaying: acts.input(nothing).output(done),
  /** Keeps the basket's places until `reservedUntilMs`. `hasSlip`: the foyer's printer has printed the code. */
  reserve: acts
    .input(z.strictObject({ orderId: id, language: language.optional() }))
    .output(order.extend({ hasSlip: z.boolean(), mailedTo: z.string().optional() }))
    .errors({ ...cannotOrder, ...refusing('TOO_MANY_PLACES', 'WINDOW_CANNOT') }),

  /** The order that a code belongs to. A device in the network that guesses is slowed. */
  find: looks.input(z.strictObject({ codes })).output(order).errors(cannotFind),
  /** Prints an order's tickets, once. A reservation is paid first, as in `buy`. */
  collect: acts.input(z.strictObject({ codes })).output(served).errors(cannotCollect),
  /** Collects an order that was paid by card: its number, and the last four digits of that card. */
  collectByCard: acts
    .input(z.strictObject({ number: z.string().trim().max(40), cardLastFour: z.string().regex(/^\d{4}$/) }))
    .output(served)
    .errors(cannotCollect),
  /** Lets a reservation go, if `mayCancel`. */
  cancel: acts
    .input(z.strictObject({ codes }))
    .output(order)
    .errors({ ...cannotFind, ...refusing('ASK_AT_COUNTER') }),

  /** Makes an account and signs in; if it `isUnconfirmed`, a code is on its way. The page generates `operationId`. */
  register: acts
    .input(
      z.strictObject({
        operationId: id,
        name: personName,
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
  /** Mails a code for `resetPassword`, if a customer has the address. The answer does not say whether one has. */
  sendPasswordCode: acts
    .input(z.strictObject({ email: mailAddress, language: language.optional() }))
    .output(done)
    .errors(cannotSendCode),
  /** Gives the address's customer this password, also as their first, and signs in. All other sessions end. */
  resetPassword: acts
    .input(
      z.strictObject({
        email: mailAddress,
        code: mailedCode,
        password: newPassword,
        name: personName.optional(),
      }),
    )
    .output(profile)
    .errors(cannotUseCode),

  // The rest is for the customer who is signed in, and refuses others with `NOT_SIGNED_IN`.
  /** Mails a code for `confirmAddress`. The first one for a new address needs the password. */
  sendAddressCode: acts
    .input(z.strictObject({ email: mailAddress, password: presentPassword.optional() }))
    .output(done)
    .errors({ ...cannotSendCode, ...refusing('PASSWORD_WRONG', 'EMAIL_UNCONFIRMED') }),
  confirmAddress: acts
    .input(z.strictObject({ email: mailAddress, code: mailedCode }))
    .output(profile)
    .errors({ ...cannotUseCode, ...refusing('EMAIL_UNCONFIRMED') }),
  /** This session goes on, and all others end. */
  changePassword: acts
    .input(z.strictObject({ present: presentPassword, password: newPassword }))
    .output(done)
    .errors(refusing('PASSWORD_WRONG', 'SIGN_IN_PAUSED', 'EDITED_MEANWHILE')),
  wishes: looks.input(nothing).output(z.object({ wishes: z.array(entry) })),
  /** For an event that has fewer places left than `count`, until its doors open. */
  joinWaitingList: acts
    .input(z.strictObject({ eventId: id, count: wished.shape.count }))
    .output(done)
    .errors({ ...cannotEditList, ...refusing('EMAIL_UNCONFIRMED', 'NO_MAIL_CODES', 'TOO_MANY_PLACES') }),
  /** The guest is coming, so the offer's reservation lasts until shortly before the start. */
  acceptOffer: acts
    .input(z.strictObject({ eventId: id }))
    .output(done)
    .errors({ ...cannotEditList, ...refusing('ORDER_IS', 'IN_THE_PAST', 'DISK_FAILED') }),
  /** An open offer goes to the next in line. */
  leaveWaitingList: acts
    .input(z.strictObject({ eventId: id }))
    .output(done)
    .errors({ ...cannotEditList, ...refusing('ASK_AT_COUNTER') }),
  editProfile: acts
    .input(z.strictObject({ name: personName, phone: phoneNumber.optional(), language: language.optional() }))
    .output(profile)
    .errors(refusing('EDITED_MEANWHILE')),
  /** The next performance first, and then the rest, the newest first. */
  purchases: looks
    .input(nothing)
    .output(z.object({ orders: z.array(order.extend({ canBeMailed: z.boolean() })) })),
  /** Mails one of them: its tickets, or a reservation's code. */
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
  /** Asks for news of an event; with `limit`, also when at most so many places are left. */
  subscribe: acts
    .input(z.strictObject({ eventId: id, limit: z.number().int().min(0).max(1_000_000).optional() }))
    .output(done)
    .errors(refusing('NOT_FOUND')),
  unsubscribe: acts.input(z.strictObject({ eventId: id })).output(done),
  /** The newest first, in the customer's language. */
  inbox: looks.input(nothing).output(z.object({ messages: z.array(message) })),
  markRead: acts.input(z.strictObject({ ids: z.array(z.string().max(300)).max(200) })).output(done),
  /** Everything that the venue has stored about the customer, as the text of a JSON file. */
  exportData: looks
    .input(nothing)
    .output(z.object({ json: z.string() }))
    .errors(refusing('EMAIL_UNCONFIRMED')),
  /** Erases the customer, lets their unpaid reservations go, and signs out. */
  erase: acts
    .input(z.strictObject({ password: presentPassword }))
    .output(done)
    .errors(refusing('PASSWORD_WRONG', 'SIGN_IN_PAUSED', 'ASK_AT_COUNTER', 'EMAIL_UNCONFIRMED')),
}
