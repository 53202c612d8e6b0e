import { z } from 'zod'
import * as domain from '#shared/events/event'
import * as halls from '#shared/halls/halls'
import * as place from '#shared/halls/venue'
import { aggregate, type Format } from './aggregate'
import { formatVersions } from './format-versions'

/** The format of a kind whose values older tills handle correctly unless `needsFormatVersion` returns true. */
const ofOwnHalls = <Value>(needsFormatVersion: (value: Value) => boolean): Format<Value> => ({
  version: formatVersions.ownHalls,
  downgrade: stored => (needsFormatVersion(stored as Value) ? undefined : stored),
})

export const venue = aggregate('venue', ['venueId'], place.venue, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['venueId'],
  training: 'all',
  comesBack: 'alone',
})
export const section = aggregate('section', ['venueId', 'sectionId'], place.section, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['venueId', 'sectionId'],
  training: 'all',
  comesBack: 'alone',
  ...ofOwnHalls<place.Section>(({ rows }) => rows.some(row => row.seats.some(seat => seat.insteadOf))),
})
export const event = aggregate('event', ['eventId'], domain.event, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['eventId'],
  training: 'by-own-rule',
  comesBack: 'alone',
  version: formatVersions.entries,
  downgrade: stored => (stored.onlineFrom || stored.onlineUntil ? undefined : stored),
})
export const area = aggregate('area', ['eventId', 'areaId'], domain.area, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['eventId', 'areaId'],
  training: 'of-its-events',
  comesBack: 'alone',
})
export const ticketType = aggregate('ticket', ['eventId', 'type'], domain.ticketType, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['eventId', 'type'],
  training: 'of-its-events',
  comesBack: 'alone',
  ...ofOwnHalls<domain.TicketType>(({ prices }) => domain.needsNewerTills(prices)),
})

export const hall = aggregate('hall', ['hallId'], halls.hall, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['hallId'],
  training: 'all',
  comesBack: 'alone',
})
export const plan = aggregate('plan', ['hallId', 'layoutId', 'version'], halls.planVersion, {
  kept: true,
  person: 'nobody',
  secrets: [],
  repeats: ['hallId', 'layoutId', 'version'],
  training: 'all',
  comesBack: 'alone',
})
/** One piece of a packed plan. Only the editor reads it. */
export const planText = aggregate(
  'plan-text',
  ['hallId', 'textId', 'n'],
  z.looseObject({ text: z.string() }),
  { kept: false, person: 'nobody', secrets: [], repeats: [], training: 'none', comesBack: 'alone' },
)

export const planKey = ({ hallId, layoutId, version }: domain.PlanVersionId): string =>
  plan.key(hallId, layoutId, String(version))
