import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { aggregate } from './aggregate'

/** Somebody has reached a guest of a called-off performance. `partyId` is the order's id, or names a turn on the waiting list. */
export const rung = aggregate(
  'rung',
  ['eventId', 'partyId'],
  z.looseObject({
    eventId: id,
    partyId: id,
    /** What the guest has heard: `cancelled`, or the new start. */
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
