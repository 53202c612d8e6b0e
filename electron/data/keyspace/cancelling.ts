import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

/**
 * Records that a customer of a cancelled or postponed performance has been contacted. `partyId` is the order's id, or
 * identifies a waiting-list entry.
 */
export const rung = aggregate(
  'rung',
  ['eventId', 'partyId'],
  z.looseObject({
    eventId: id,
    partyId: id,
    /** What the customer was told: `cancelled`, or the new start time. */
    news: z.string(),
    at: instant,
    by: nameId,
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: ['eventId', 'partyId'],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  },
)
