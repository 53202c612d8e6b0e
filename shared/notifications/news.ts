import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { businessDay } from '../drawers/shift-mark'
import { instant } from '../events/event'

const places = z.number().int().min(0)
const event = { eventId: id, name: z.string(), start: instant }
const order = { ...event, orderId: id, number: z.string() }
/** `orderIds` lists the recipient's orders for the event. A subscriber has none. */
const forGuests = { ...event, orderIds: z.array(id).optional() }
const till = { terminalId: id }

/** What a notification is about. Each language has a sentence for every kind. The data never contains a person's name. */
export const news = z.discriminatedUnion('is', [
  z.looseObject({ is: z.literal('few-left'), ...event, left: places, limit: places.optional() }),
  z.looseObject({ is: z.literal('places-back'), ...event }),
  z.looseObject({ is: z.literal('soon'), ...forGuests }),
  /** If `ticketName` is set, sales end only for that ticket. */
  z.looseObject({ is: z.literal('sale-ends'), ...event, until: instant, ticketName: z.string().optional() }),
  z.looseObject({ is: z.literal('rescheduled'), ...forGuests, from: instant }),
  z.looseObject({ is: z.literal('reseated'), ...forGuests }),
  z.looseObject({ is: z.literal('cancelled'), ...forGuests }),
  z.looseObject({ is: z.literal('circular'), ...forGuests, circularId: id }),
  /** If `isDue` is set, the refund has not been paid out yet. */
  z.looseObject({
    is: z.literal('refunded'),
    orderId: id,
    number: z.string(),
    refundIds: z.array(id),
    amountMinor,
    currency,
    isDue: z.boolean(),
    /** The customer donated the whole refund to the venue. */
    isDonated: z.boolean().optional(),
  }),
  z.looseObject({
    is: z.literal('reservation-ends'),
    ...order,
    until: instant,
    packageName: z.string().optional(),
  }),
  z.looseObject({ is: z.literal('card-pending'), ...order }),
  z.looseObject({ is: z.literal('invoice-due'), ...order, dueAt: instant, amountMinor, currency }),
  z.looseObject({ is: z.literal('paper-out'), ...till }),
  z.looseObject({ is: z.literal('till-offline'), ...till, since: instant }),
  z.looseObject({ is: z.literal('shift-open'), drawer: z.number().int(), day: businessDay }),
  z.looseObject({ is: z.literal('backup-old'), takenAt: instant.optional() }),
])
export type NotificationContent = z.infer<typeof news>
export type NewsOf<Is extends NotificationContent['is']> = Extract<NotificationContent, { is: Is }>

const guestKinds = ['soon', 'rescheduled', 'reseated', 'cancelled', 'circular'] as const

/** News for all ticket holders of an event. */
export type CustomerNotification = NewsOf<(typeof guestKinds)[number]>
export const isForGuests = (told: NotificationContent): told is CustomerNotification =>
  guestKinds.some(is => is === told.is)

/** The kinds of email that are not about an order. Recipients can unsubscribe from each kind. */
export const mailing = z.enum(['subscriptions', 'staff', 'sales'])
export type Mailing = z.infer<typeof mailing>
