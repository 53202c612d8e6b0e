import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { businessDay } from '../drawers/shift-mark'
import { instant } from '../events/event'

const event = { eventId: id, name: z.string(), start: instant }
const order = { ...event, orderId: id, number: z.string() }
const till = { terminalId: id }

/** What a notification is about. Each language has a sentence for it. It never has a person's name. */
export const news = z.discriminatedUnion('is', [
  z.looseObject({ is: z.literal('few-left'), ...event, left: z.number().int().min(0) }),
  z.looseObject({ is: z.literal('soon'), ...event }),
  /** With `ticketName`, only the sale of that ticket ends. */
  z.looseObject({ is: z.literal('sale-ends'), ...event, until: instant, ticketName: z.string().optional() }),
  z.looseObject({ is: z.literal('rescheduled'), ...event, from: instant }),
  z.looseObject({ is: z.literal('reseated'), ...event }),
  z.looseObject({ is: z.literal('cancelled'), ...event }),
  z.looseObject({ is: z.literal('reservation-ends'), ...order, until: instant }),
  z.looseObject({ is: z.literal('card-pending'), ...order }),
  z.looseObject({ is: z.literal('invoice-due'), ...order, dueAt: instant, amountMinor, currency }),
  z.looseObject({ is: z.literal('paper-out'), ...till }),
  z.looseObject({ is: z.literal('till-offline'), ...till, since: instant }),
  z.looseObject({ is: z.literal('shift-open'), drawer: z.number().int(), day: businessDay }),
  z.looseObject({ is: z.literal('backup-old'), takenAt: instant.optional() }),
])
export type News = z.infer<typeof news>
export type NewsOf<Is extends News['is']> = Extract<News, { is: Is }>
