import { z } from 'zod'
import { id, nameId } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { callOutcome, wished } from '#shared/waiting/entry'
import { aggregate } from './aggregate'

/** A customer on a performance's waiting list. */
export const wish = aggregate(
  'wish',
  ['username', 'eventId'],
  z.looseObject({
    username: nameId,
    eventId: id,
    /** The entry with the lowest number is served first. */
    turn: z.number().int().min(1),
    at: instant,
    ...wished.shape,
    phone: z.string().max(40).optional(),
    /** The start time that the customer is waiting for in the foyer. The wait lapses if the performance is postponed. */
    hereFor: instant.optional(),
    /**
     * The reservation made as the offer or, if there was no offer, the sale that fulfilled the entry. The order's state
     * shows the outcome.
     */
    orderId: id.optional(),
    /** The overdue reservations that were to be released for an offer. */
    needed: z.array(id).optional(),
    call: callOutcome.optional(),
    /** The offer's original expiry time, before it was accepted. */
    offeredUntil: instant.optional(),
  }),
  {
    kept: true,
    person: 'in-key',
    secrets: [],
    repeats: ['username', 'eventId'],
    training: 'none',
    comesBack: 'alone',
    since: '0.11.0',
  },
)
export type WaitingListEntry = ReturnType<typeof wish.read>

/** A supervisor's approval for one till to sell ahead of a performance's waiting list. */
export const bypass = aggregate(
  'bypass',
  ['eventId'],
  z.looseObject({ eventId: id, terminalId: id, until: instant }),
  {
    kept: true,
    person: 'nobody',
    secrets: [],
    repeats: ['eventId'],
    training: 'none',
    comesBack: 'newest',
    since: '0.11.0',
  },
)
