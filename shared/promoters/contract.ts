import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor } from '../base/money'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { draft } from '../drawers/settlement'
import { eventStatus } from '../events/event'
import { invoiceBuyer } from '../orders/invoice'
import { invoiceTo } from '../orders/invoices'
import { orderState } from '../orders/order-states'
import { availability } from '../selling/availability'
import { blockedAtOnce } from '../selling/block'
import { newPassword } from '../users/session-contract'

const promoter = z.looseObject({
  username: z.string(),
  name: z.string(),
  email: z.string().optional(),
  presenter: z.string(),
  hasPassword: z.boolean(),
})
export type Promoter = z.infer<typeof promoter>

/** Tickets sold, how many of them were comps, and the net takings. */
const sales = z.looseObject({ tickets: z.number(), comps: z.number(), keptMinor: z.number() })
export type PromoterSales = z.infer<typeof sales>

/** An event with its total sales, its sales on one business day, and its sales on the day before. */
const ownEvent = z.looseObject({
  eventId: z.string(),
  name: z.string(),
  start: z.string(),
  status: eventStatus,
  currency: z.string(),
  capacity: z.number(),
  ...availability.shape,
  total: sales,
  onDay: sales,
  dayBefore: sales,
})
export type OwnEvent = z.infer<typeof ownEvent>

/** The quota's places for one ticket type in one area, in the order in which they are sold. */
const quotaPart = z.looseObject({
  areaId: z.string(),
  areaName: z.string(),
  ticketType: z.string(),
  ticketName: z.string(),
  places: z.array(z.looseObject({ slot: z.number(), placeLabel: z.string() })),
  prices: z.array(z.looseObject({ priceType: z.string(), name: z.string(), priceMinor: z.number() })),
})
export type QuotaPart = z.infer<typeof quotaPart>

/** An order invoiced to the promoter. */
const quotaOrder = z.looseObject({
  number: z.string(),
  status: orderState,
  invoice: z.looseObject({ number: z.string(), dueAt: z.string(), buyer: invoiceBuyer }),
  places: z.array(z.string()),
  totalMinor: z.number(),
})
export type QuotaOrder = z.infer<typeof quotaOrder>

const eventInDetail = z.looseObject({
  event: ownEvent,
  /** Rows of the `settlement` and `pace` reports. */
  prices: z.array(z.record(z.string(), z.union([z.string(), z.number(), z.null()]))),
  pace: z.array(z.object({ days: z.number(), sold: z.number() })),
  /** The closed settlements that include this event and no other promoter's events. */
  settlements: z.array(draft.extend({ at: z.string() })),
  quota: z.array(quotaPart),
  /** Newest first. */
  orders: z.array(quotaOrder),
})
export type EventInDetail = z.infer<typeof eventInDetail>

/** The maximum number of quota places in one order. */
export const quotaPlacesAtOnce = 40

/** A ticket type for a promoter's upcoming event, with the number of places in the quota and the number available. */
const quotaRow = z.looseObject({
  eventId: z.string(),
  eventName: z.string(),
  start: z.string(),
  ticketType: z.string(),
  ticketName: z.string(),
  places: z.number(),
  free: z.number(),
})
export type QuotaRow = z.infer<typeof quotaRow>

/** Lets managers appoint promoters and give them quotas. */
export const promotersContract = {
  /** `presenters` lists every name entered under *Promoter*. */
  list: reads('manager').output(
    z.looseObject({ organisers: z.array(promoter), presenters: z.array(z.string()) }),
  ),
  /**
   * Makes a customer the promoter for the events of `presenter`, replacing any previous assignment. `password`, if given,
   * replaces the customer's password.
   */
  appoint: writes('manager')
    .input(
      z.strictObject({
        username: nameId,
        presenter: z.string().trim().min(1).max(160),
        password: newPassword.optional(),
      }),
    )
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  dismiss: writes('manager')
    .input(z.strictObject({ username: nameId }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** Earliest event first. */
  quotas: reads('manager')
    .input(z.strictObject({ presenter: z.string().max(160) }))
    .output(z.array(quotaRow)),
  /** Growing the quota blocks the ticket type's last available places, and shrinking it releases the quota's first places. */
  setQuota: writes('manager')
    .input(
      z.strictObject({
        operationId: id,
        eventId: id,
        ticketType: id,
        places: z.number().int().min(0).max(blockedAtOnce),
      }),
    )
    .output(z.looseObject({}))
    .errors(
      refusing('NOT_FOUND', 'SOLD_OUT', 'SEAT_TAKEN', 'NOT_BLOCKED', 'LIMIT_EXCEEDED', 'EDITED_MEANWHILE'),
    ),
}

/**
 * The calls available to promoters. Each call checks the caller's permissions in the cluster and fails with `FORBIDDEN`
 * if they are insufficient. Another promoter's event gives `NOT_FOUND`, as if it did not exist.
 */
export const ownEventsContract = {
  /** The promoter's events with today's sales, earliest first. */
  list: reads('signed-in').output(z.array(ownEvent)).errors(refusing('REPORTS_NOT_READY')),
  read: reads('signed-in')
    .input(z.strictObject({ eventId: id }))
    .output(eventInDetail)
    .errors(refusing('NOT_FOUND', 'REPORTS_NOT_READY')),
  /** Sells places from the quota on an invoice to the promoter. Resending the same `orderId` retries the same sale. */
  sell: writes('signed-in')
    .input(
      z.strictObject({
        orderId: id,
        eventId: id,
        areaId: id,
        ticketType: id,
        priceType: id,
        /** The price that the promoter saw. */
        priceMinor: amountMinor,
        slots: z.array(z.number().int().min(0)).min(1).max(quotaPlacesAtOnce),
        to: invoiceTo,
      }),
    )
    .output(quotaOrder)
    .errors({
      ...refusing('NOT_FOUND', 'NOT_BLOCKED', 'NOT_ON_SALE', 'PRICE_CHANGED', 'LIMIT_EXCEEDED', 'SEAT_TAKEN'),
      ...refusing('EDITED_MEANWHILE', 'HOLD_EXPIRED', 'ORDER_ABANDONED', 'ORDER_EXISTS', 'DISK_FAILED'),
    }),
}
