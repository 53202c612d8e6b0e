import { z } from 'zod'
import { purposes } from '../customers/profile'

const count = z.coerce.number().int().min(1)

/** Which customers a list has. All conditions must hold. */
export const customerFilter = z
  .strictObject({
    /** Their last answer to this is yes. */
    consent: z.enum(purposes),
    leastSpentMinor: count,
    leastVisits: count,
    mostVisits: z.coerce.number().int().min(0),
    /** Their last visit was within so many months. */
    withinMonths: count.max(1_200),
    /** Their last visit was longer ago, and they have no ticket for a coming performance. */
    awayMonths: count.max(1_200),
    /** Their first visit was to one of the chosen performances. */
    visit: z.literal('first'),
  })
  .partial()
export type CustomerFilter = z.infer<typeof customerFilter>

/** The reports about who comes. They have no means to reach anybody: only a mailing's file has those. */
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
  /** The sums of `customers`, however few of them are listed. */
  audience: {
    customers: { heading: 'customers', kind: 'count' },
    once: { heading: 'cameOnce', kind: 'count' },
    returned: { heading: 'cameAgain', kind: 'count' },
    spent: { heading: 'spent', kind: 'money' },
    /** To the filter's consent, or else to the newsletter. */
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
