import { z } from 'zod'
import { id } from '#shared/base/ids'
import { instant } from '#shared/events/event'
import { circular as circularShape } from '#shared/notifications/circular'
import { aggregate } from './aggregate'

/** A user's subscription to an event. While it is `active`, they wait to hear that at most `limit` places are left. */
export const notification = aggregate(
  'notification',
  ['username', 'eventId'],
  z.looseObject({
    limit: z.number().int().min(0),
    active: z.boolean(),
    /** The user has named no limit. `limit` is 0 then, and `active` false. */
    hasNoLimit: z.boolean().optional(),
    /** Reaching the limit is news. Without this, the limit may have been reached long before any till looked. */
    isArmed: z.boolean().optional(),
    /** The user knows the event as sold out, so places that come back are news. */
    waitsForPlaces: z.boolean().optional(),
  }),
  { kept: false, person: 'in-key', secrets: [], repeats: [], training: 'none', comesBack: 'alone' },
)
export type StoredSubscription = ReturnType<typeof notification.read>

/** The `eventId` of a notification or a purchase that is about no event. */
export const noEvent = '-'
export const textAtMost = 500

/** A notification that was delivered. Its id follows from its cause, and it is created only if absent. */
export const inbox = aggregate(
  'inbox',
  ['username', 'id'],
  z.looseObject({
    eventId: id,
    at: instant,
    text: z.string().max(textAtMost),
    read: z.boolean().default(false),
    /** Its `News`, from which any language makes the text. A later release may have other kinds. */
    news: z.unknown().optional(),
  }),
  { kept: false, person: 'in-key', secrets: [], repeats: [], training: 'none', comesBack: 'alone' },
)

/**
 * Says that everybody has heard of a cause about an event, so that no till goes through its guests again. It also marks a
 * reply that has stopped emails, so that no till obeys it twice.
 */
export const told = aggregate(
  'told',
  ['cause'],
  z.looseObject({
    at: instant,
    people: z.number().int().min(0),
    /** Release 0.10.0 tells only those who have a customer record, and does not set this. */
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

/** A manager's letter to the guests of a performance. */
export const circular = aggregate('circular', ['eventId', 'circularId'], circularShape, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['eventId', 'circularId'],
  training: 'none',
  comesBack: 'alone',
  since: '0.11.0',
})
