import { z } from 'zod'
import { purposes } from '../customers/profile'

const count = z.coerce.number().int().min(1)

/** Selects the customers for a list. All conditions must be met. */
export const customerFilter = z
  .strictObject({
    /** The customer's latest answer for this consent purpose is yes. */
    consent: z.enum(purposes),
    leastSpentMinor: count,
    leastVisits: count,
    mostVisits: z.coerce.number().int().min(0),
    /** The customer's last visit was within this many months. */
    withinMonths: count.max(1_200),
    /** The customer's last visit was more than this many months ago, and they have no tickets for upcoming performances. */
    awayMonths: count.max(1_200),
    /** The customer's first visit was to one of the chosen performances. */
    visit: z.literal('first'),
  })
  .partial()
export type CustomerFilter = z.infer<typeof customerFilter>

/** The audience reports. They contain no contact details, which appear only in mailing files. */
export const audienceReports = {
  customers: {
    customerId: { heading: 'customerId', kind: 'text', isId: true },
    name: { heading: 'customer', kind: 'text' },
    firstVisit: { heading: 'firstVisit', kind: 'day' },
    lastVisit: { heading: 'lastVisit', kind: 'day' },
    visits: { heading: 'visits', kind: 'count', isSummed: true },
    tickets: { heading: 'tickets', kind: 'count', isSummed: true },
    spent: { heading: 'spent', kind: 'money', isSummed: true },
  },
  /** The totals for `customers`, including any that are not listed. */
  audience: {
    customers: { heading: 'customers', kind: 'count' },
    once: { heading: 'cameOnce', kind: 'count' },
    returned: { heading: 'cameAgain', kind: 'count' },
    spent: { heading: 'spent', kind: 'money' },
    /** Customers who gave the consent named in the filter, which defaults to the newsletter. */
    saidYes: { heading: 'saidYes', kind: 'count' },
  },
  'first-visits': {
    productionId: { heading: 'productionId', kind: 'text', isId: true },
    production: { heading: 'production', kind: 'text' },
    opened: { heading: 'playedFrom', kind: 'day' },
    customers: { heading: 'customers', kind: 'count' },
    first: { heading: 'firstVisits', kind: 'count', isSummed: true },
    share: { heading: 'shareNew', kind: 'share' },
    returned: { heading: 'cameAgain', kind: 'count', isSummed: true },
  },
} as const
