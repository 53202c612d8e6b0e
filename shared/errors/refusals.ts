import { z } from 'zod'
import { notBroughtBack } from '../domain/lost-sale'
import { orderState } from '../domain/order-states'
import { role } from '../domain/roles'
import { runBy } from '../domain/run-by'
import { obstacle } from '../hall/move/obstacles'

/** A slot somebody else has, as far as the transaction's own read could tell. */
export const takenPlace = z.looseObject({
  eventId: z.string(),
  areaId: z.string(),
  slot: z.number(),
  placeLabel: z.string(),
  state: z.enum(['hold', 'reservation', 'sale', 'block']),
  /** The terminal that has it, such as `T02`; absent for a block. */
  terminalId: z.string().optional(),
  sellerName: z.string().optional(),
  /** For a block: the reason that its author gave. */
  reason: z.string().optional(),
  /** Set if this place is the rival of the one that was asked for: the place that its claim has ended. */
  ends: z.looseObject({ slot: z.number(), placeLabel: z.string() }).optional(),
})
export type TakenPlace = z.infer<typeof takenPlace>

/** How a basket left its terminal. */
export const basketEnd = z.enum(['put-aside', 'recalled', 'handed-over', 'taken-over', 'moved', 'freed'])
export type BasketEnd = z.infer<typeof basketEnd>

/** Free places of one area, as the cluster counted them. */
export const placesLeft = z.looseObject({
  eventId: z.string(),
  areaId: z.string(),
  areaName: z.string(),
  left: z.number(),
})
export type PlacesLeft = z.infer<typeof placesLeft>

const placeRef = z.looseObject({ eventId: z.string(), areaId: z.string(), slot: z.number() })
const none = z.looseObject({})

/**
 * Every refusal of the application. The list is closed: a procedure names the refusals that it may return, the page has
 * a sentence for each, and any other error is a bug. `status` is the matching HTTP status.
 */
export const refusals = {
  // Who may do it
  NOT_SIGNED_IN: { status: 401, data: none },
  SIGN_IN_FAILED: { status: 401, data: none },
  SIGN_IN_PAUSED: { status: 429, data: z.looseObject({ retryAfterMs: z.number() }) },
  /** Returned only to a caller who gave the account's correct password. */
  ACCOUNT_DISABLED: { status: 403, data: none },
  /** The current password, which is asked for again before a change, is wrong. */
  PASSWORD_WRONG: { status: 403, data: none },
  /** Admins cannot take away their own rights, so one admin always remains. */
  OWN_ACCOUNT: { status: 409, data: none },
  FORBIDDEN: { status: 403, data: z.looseObject({ needs: role }) },
  ALREADY_SET_UP: { status: 409, data: none },
  EDITED_MEANWHILE: { status: 409, data: z.looseObject({ what: z.string() }) },
  /** `usedBy`: whose address it is, where that is known. */
  EMAIL_TAKEN: {
    status: 409,
    data: z.looseObject({
      email: z.string(),
      usedBy: z.looseObject({ username: z.string(), name: z.string() }).optional(),
    }),
  },
  USERNAME_TAKEN: { status: 409, data: z.looseObject({ username: z.string() }) },
  /** The step needs a supervisor's approval. */
  APPROVAL_NEEDED: { status: 403, data: none },
  PIN_WRONG: { status: 403, data: z.looseObject({ left: z.number() }) },
  PIN_LOCKED: { status: 403, data: z.looseObject({ name: z.string() }) },
  PIN_NOT_SET: { status: 403, data: z.looseObject({ name: z.string() }) },

  // What was asked
  BAD_REQUEST: {
    status: 400,
    data: z.looseObject({ issues: z.array(z.looseObject({ path: z.string(), message: z.string() })) }),
  },
  NOT_FOUND: { status: 404, data: z.looseObject({ what: z.string(), id: z.string() }) },

  // Selling
  SEAT_TAKEN: { status: 409, data: z.looseObject({ taken: z.array(takenPlace) }) },
  SOLD_OUT: {
    status: 409,
    data: z.looseObject({
      areaName: z.string(),
      left: z.number(),
      /** By area, where several sell it. */
      where: z.array(placesLeft).optional(),
      /** The shortage is of wheelchair places. */
      wheelchairPlaces: z.boolean().optional(),
    }),
  },
  NOT_ON_SALE: {
    status: 409,
    data: z.looseObject({ name: z.string(), reason: z.enum(['cancelled', 'closed', 'not-yet', 'ended']) }),
  },
  PRICE_CHANGED: {
    status: 409,
    data: z.looseObject({ expectedMinor: z.number(), actualMinor: z.number(), currency: z.string() }),
  },
  /** `why: 'gone'`: the basket disappeared before its deadline, and this till does not know who ended it. */
  HOLD_EXPIRED: {
    status: 409,
    data: z.looseObject({
      why: z.enum(['ran-out', 'gone']).optional(),
      stillFree: z.array(placeRef),
      gone: z.array(takenPlace),
    }),
  },
  BASKET_CHANGED: { status: 409, data: none },
  /** Somebody moved or freed the basket: `terminalId` is where it is now, or who freed it. */
  BASKET_TAKEN: {
    status: 409,
    data: z.looseObject({ how: basketEnd, byName: z.string(), terminalId: z.string() }),
  },
  /** The basket has been extended as often as the house allows. */
  HELD_LONG_ENOUGH: { status: 409, data: z.looseObject({ limit: z.number() }) },
  TERMINAL_GONE: { status: 409, data: z.looseObject({ terminalId: z.string() }) },
  /** `held`: how many of the group's places are in the basket anyway. `left`: the event's free places, by area. */
  GROUP_NOT_HELD: {
    status: 409,
    data: z.looseObject({
      asked: z.number(),
      held: z.number(),
      left: z.array(placesLeft),
      taken: z.array(takenPlace),
    }),
  },
  PAYMENT_WRONG: {
    status: 409,
    data: z.looseObject({ dueMinor: z.number(), paidMinor: z.number(), currency: z.string() }),
  },
  LIMIT_EXCEEDED: { status: 409, data: z.looseObject({ name: z.string(), limit: z.number() }) },
  ONE_CURRENCY: { status: 409, data: none },

  // After the sale
  /** The order's state does not allow this step: it is not sold, not reserved, void… */
  ORDER_IS: { status: 409, data: z.looseObject({ number: z.string(), status: orderState }) },
  /** An invoiced order ends by being paid or cancelled; it cannot be treated as a reservation. */
  INVOICED: { status: 409, data: z.looseObject({ number: z.string(), invoice: z.string() }) },
  /** Tickets that are not the order's, or not any more. */
  NOT_ITS_TICKETS: { status: 409, data: z.looseObject({ number: z.string(), places: z.array(placeRef) }) },
  REFUND_TOO_HIGH: {
    status: 409,
    data: z.looseObject({ askedMinor: z.number(), atMostMinor: z.number(), currency: z.string() }),
  },
  /** The time in which this may be done is over. */
  TOO_LATE: { status: 409, data: z.looseObject({ limitMs: z.number() }) },
  IN_THE_PAST: { status: 409, data: none },
  /** The gift card does not exist, or its balance is too low. */
  GIFT_TOO_LOW: { status: 409, data: z.looseObject({ code: z.string(), balanceMinor: z.number() }) },
  VOUCHER_UNUSABLE: {
    status: 409,
    data: z.looseObject({
      code: z.string(),
      reason: z.enum(['unknown', 'used-up', 'not-yet', 'ended', 'other-event']),
    }),
  },
  /** A gift card that is to be refunded has paid for something. */
  GIFT_SPENT: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** A gift card that was paid for is not cancelled, but refunded. */
  GIFT_IS_SOLD: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** An article has another price by now. Without a `name`, it is no longer sold. */
  ARTICLE_CHANGED: { status: 409, data: z.looseObject({ name: z.string().optional() }) },
  DEPOSIT_TOO_HIGH: { status: 409, data: z.looseObject({ restMinor: z.number(), currency: z.string() }) },
  /** Another gift card has this code. */
  CODE_TAKEN: { status: 409, data: z.looseObject({ code: z.string() }) },
  /** Another sale already has this id. */
  ORDER_EXISTS: { status: 409, data: z.looseObject({ orderId: z.string(), number: z.string() }) },
  ORDER_ABANDONED: { status: 409, data: z.looseObject({ orderId: z.string() }) },

  // Drawers
  /** Cash needs a tray in this till. `day-over`: the tray's shift belongs to an earlier business day. */
  NO_SHIFT: { status: 409, data: z.looseObject({ why: z.enum(['none', 'day-over']) }) },
  /** `over`: its business day has ended. `terminalId`: the till that the tray is in. */
  SHIFT_IS: {
    status: 409,
    data: z.looseObject({
      drawer: z.number(),
      state: z.enum(['open', 'paused', 'counting', 'closed', 'over']),
      terminalId: z.string().optional(),
    }),
  },
  WITNESS_NEEDED: { status: 403, data: none },

  // Paper
  NO_PRINTER: { status: 409, data: none },
  /** This till signs no tickets until an admin generates a new key for it. */
  TICKET_KEY_REVOKED: { status: 409, data: none },
  /** This issue of the ticket has been printed, or may have been. Another copy needs a reprint. */
  ALREADY_PRINTED: { status: 409, data: z.looseObject({ number: z.string() }) },

  /** This till could not write the record that must be on its disk before a sale is sent. */
  DISK_FAILED: { status: 507, data: none },

  // What is on sale
  /** These places are not blocked, or their block cannot be lifted on its own. */
  NOT_BLOCKED: {
    status: 409,
    data: z.looseObject({
      places: z.array(placeRef),
      /**
       * If a step in several parts stopped midway: the places already done, and those not reached and still blocked.
       */
      done: z.array(placeRef).optional(),
      left: z.array(placeRef).optional(),
    }),
  },
  /** An area cannot shrink below the number of its claimed places. */
  CAPACITY_CLAIMED: { status: 409, data: z.looseObject({ areaName: z.string(), claimed: z.number() }) },
  /** An event, area or ticket type with claimed places cannot be removed, and the event's currency cannot change. */
  STILL_CLAIMED: { status: 409, data: z.looseObject({ name: z.string(), claimed: z.number() }) },
  /** An area that a ticket type sells is not removed. */
  STILL_SOLD_BY: { status: 409, data: z.looseObject({ name: z.string(), ticketNames: z.array(z.string()) }) },
  /** A price for a party is sold in multiples of `needs`; a price from a number of tickets, from `needs` on. */
  PRICE_NOT_MET: {
    status: 409,
    data: z.looseObject({
      name: z.string(),
      rule: z.enum(['party', 'from']),
      needs: z.number(),
      has: z.number(),
    }),
  },

  // Halls
  /** Another window edits the hall. `name` is its user's; it is absent if that window has closed the hall again. */
  HALL_TAKEN: { status: 409, data: z.looseObject({ name: z.string().optional() }) },
  HALL_IN_USE: { status: 409, data: z.looseObject({ name: z.string(), performances: z.number() }) },
  /** The plan has problems that keep it from being published. */
  PLAN_UNFIT: { status: 409, data: z.looseObject({ problems: z.array(z.string()) }) },
  /** The performance stays on its plan. */
  NOT_MOVED: { status: 409, data: obstacle },

  // The cluster
  /** This way of recovering the nodes has failed. */
  RESCUE_FAILED: { status: 500, data: z.looseObject({ detail: z.string() }) },
  /** Only the operator of the cluster can restore it and maintain its nodes. */
  NOT_OWN_CLUSTER: { status: 409, data: z.looseObject({ runBy }) },
  /** `places`: the sale's places that somebody else has by now. */
  NOT_BROUGHT_BACK: {
    status: 409,
    data: z.looseObject({ why: notBroughtBack, places: z.array(z.string()) }),
  },
  STARTING: { status: 503, data: none },
  /** The reporting copy is being built, or cannot be built: see its state. */
  REPORTS_NOT_READY: { status: 503, data: none },
  /** An SQL query was refused, stopped or invalid. */
  QUERY_FAILED: { status: 400, data: z.looseObject({ detail: z.string() }) },
  NO_QUORUM: { status: 503, data: none },
  OUTCOME_UNKNOWN: { status: 504, data: none },
  STORAGE_FULL: { status: 507, data: none },
  /** Etcd rejected the account or the request itself; a retry would fail too. */
  CLUSTER_REFUSED: { status: 502, data: z.looseObject({ why: z.enum(['not-allowed', 'not-accepted']) }) },
  /** Another cluster task is running: at this till, unless `other` names the user and the terminal. */
  CLUSTER_BUSY: {
    status: 409,
    data: z.looseObject({
      other: z.looseObject({ username: z.string(), terminalId: z.string(), task: z.string() }).optional(),
    }),
  },
  /** A node does not answer, and is needed while the others are defragmented in turn. */
  NODE_SILENT: { status: 409, data: z.looseObject({ node: z.string() }) },
  /** A voting node already has this address. */
  NODE_EXISTS: { status: 409, data: z.looseObject({ node: z.string(), peerUrl: z.string() }) },
  /** This computer cannot listen for other tills at this address. */
  ADDRESS_UNUSABLE: { status: 409, data: z.looseObject({ address: z.string() }) },
  /**
   * `stranger`: the computer that answers is not the one that made the code. `revoked`: the till's access was revoked.
   */
  INVITATION_UNUSABLE: {
    status: 409,
    data: z.looseObject({ reason: z.enum(['mistyped', 'own', 'silent', 'over', 'stranger', 'revoked']) }),
  },
  /** With one node less, too few would answer for a sale. */
  QUORUM_AT_RISK: { status: 409, data: z.looseObject({ answering: z.number(), needed: z.number() }) },
  UPDATE_NEEDED: { status: 409, data: z.looseObject({ key: z.string() }) },
  /** The value to be stored needs a higher level of the house. */
  HOUSE_NOT_RAISED: { status: 409, data: z.looseObject({}) },
  OLDER_TILLS: { status: 409, data: z.looseObject({ terminalIds: z.array(z.string()) }) },
  UNREADABLE: { status: 500, data: z.looseObject({ key: z.string() }) },
} as const

export type RefusalCode = keyof typeof refusals
export type RefusalData<C extends RefusalCode> = z.infer<(typeof refusals)[C]['data']>

/** The only way for a service to refuse; the router passes code and data on unchanged. */
export class Refusal<C extends RefusalCode = RefusalCode> extends Error {
  override readonly name = 'Refusal'
  constructor(
    readonly code: C,
    readonly data: RefusalData<C>,
    options?: ErrorOptions,
  ) {
    super(code, options)
  }
}

/** Whether `error` is a refusal, and of this code where one is given. */
export function isRefusal<C extends RefusalCode>(error: unknown, code?: C): error is Refusal<C> {
  return error instanceof Refusal && (code === undefined || error.code === code)
}

/** The entries of `codes`, as a contract's error map. */
export function refusing<const C extends RefusalCode>(...codes: C[]): Pick<typeof refusals, C> {
  return Object.fromEntries(codes.map(code => [code, refusals[code]])) as Pick<typeof refusals, C>
}
