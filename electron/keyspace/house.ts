import { z } from 'zod'
import * as domain from '#shared/events/event'
import * as place from '#shared/halls/venue'
import * as halls from '#shared/halls/halls'
import { aggregate, type Format } from './aggregate'
import { levels } from './level'

/** For a kind whose values older tills sell correctly, unless `needsLevel` says otherwise. */
const ofOwnHalls = <Value>(needsLevel: (value: Value) => boolean): Format<Value> => ({
  version: levels.ownHalls,
  downgrade: stored => (needsLevel(stored as Value) ? undefined : stored),
})

export const venue = aggregate('venue', ['venueId'], place.venue)
export const section = aggregate(
  'section',
  ['venueId', 'sectionId'],
  place.section,
  ofOwnHalls<place.Section>(({ rows }) => rows.some(row => row.seats.some(seat => seat.insteadOf))),
)
export const event = aggregate('event', ['eventId'], domain.event)
export const area = aggregate('area', ['eventId', 'areaId'], domain.area)
export const ticketType = aggregate(
  'ticket',
  ['eventId', 'type'],
  domain.ticketType,
  ofOwnHalls<domain.TicketType>(({ prices }) => domain.needsNewerTills(prices)),
)

export const hall = aggregate('hall', ['hallId'], halls.hall)
export const plan = aggregate('plan', ['hallId', 'layoutId', 'version'], halls.planVersion)
/** One piece of a packed plan. Only the editor reads it. */
export const planText = aggregate('plan-text', ['hallId', 'textId', 'n'], z.looseObject({ text: z.string() }))

export const planKey = ({ hallId, layoutId, version }: domain.PlanVersionId): string =>
  plan.key(hallId, layoutId, String(version))
