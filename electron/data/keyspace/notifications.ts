import { z } from 'zod'
import { id } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { circular as circularShape } from '#shared/notifications/circular'
import { aggregate } from './aggregate'

/** A subscription to an event. While it is `active`, the user is waiting to hear that at most `limit` places are left. */
export const notification = aggregate(
  'notification',
  ['username', 'eventId'],
  z.looseObject({
    limit: z.number().int().min(0),
    active: z.boolean(),
    /** The user has not set a limit. In that case `limit` is 0 and `active` is false. */
    hasNoLimit: z.boolean().optional(),
    /**
     * Whether reaching the limit triggers a notification. If this is unset, the limit might have been reached long before
     * any till checked.
     */
    isArmed: z.boolean().optional(),
    /** The user last saw the event as sold out, so they are notified when places become available. */
    waitsForPlaces: z.boolean().optional(),
  }),
  { kept: false, person: 'in-key', secrets: [], repeats: [], training: 'none', comesBack: 'alone' },
)
export type StoredSubscription = ReturnType<typeof notification.read>

/** The `eventId` of a notification or purchase that does not relate to an event. */
export const noEvent = '-'
export const textAtMost = 500

/** A delivered notification. Its id is derived from its cause, and the key is created only if it does not exist. */
export const inbox = aggregate(
  'inbox',
  ['username', 'id'],
  z.looseObject({
    eventId: id,
    at: instant,
    text: z.string().max(textAtMost),
    read: z.boolean().default(false),
    /** The `News` from which the text is generated in any language. A later release may add other kinds. */
    news: z.unknown().optional(),
  }),
  { kept: false, person: 'in-key', secrets: [], repeats: [], training: 'none', comesBack: 'alone' },
)

/**
 * Records that all of an event's customers have been notified about one cause, so that no till goes through them again.
 * This kind also marks a reply that opted out of emails, so that no till processes the reply twice.
 */
export const told = aggregate(
  'told',
  ['cause'],
  z.looseObject({
    at: instant,
    people: z.number().int().min(0),
    /** Release 0.10.0 only notifies people with a customer record, and does not set this. */
    withTyped: z.boolean().optional(),
  }),
  {
    kept: false,
    person: 'nobody',
    secrets: [],
    repeats: [],
    training: 'none',
    comesBack: 'alone',
    since: '0.10.0',
  },
)

/** A manager's email to the customers of a performance. */
export const circular = aggregate('circular', ['eventId', 'circularId'], circularShape, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['eventId', 'circularId'],
  training: 'none',
  comesBack: 'alone',
  since: '0.11.0',
})
