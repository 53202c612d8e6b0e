import { actorOf } from '#shared/api/api-keys'
import type { programmeOperations } from '#shared/api/http/programme'
import { calendarOf } from '#shared/events/calendar'
import { venueOf } from '../../../data/replica'
import { instantOf } from '../../../platform/clock'
import { salesFeed } from '../../../services/api/feeds/sales'
import { structuredDataOf } from '../../../services/api/feeds/structured-data'
import type { ApiHandlers } from './serving'

const file = (text: string, name: string, type: string) =>
  new File([text], name, { type: `${type}; charset=utf-8` })

export const programme: ApiHandlers<typeof programmeOperations> = (
  { replica, clock, events, warehouse },
  { programme, channels },
) => {
  const venue = () => venueOf(replica.state) ?? { name: 'TickETCD', timeZone: 'UTC' }
  return {
    listEvents: query => programme.list(query),
    getEvent: ({ eventId }) => programme.event(eventId),
    createEvent: (event, { key, callId }) =>
      events.create(actorOf(key), { ...event, slug: '', operationId: callId, eventId: callId }),
    getPlan: ({ eventId }) => programme.plan(eventId),
    getAvailability: ({ eventId }) => channels.of(eventId).availability(),
    getChanges: ({ eventId, after, waitSeconds }) => channels.next(eventId, after, waitSeconds * 1_000),

    getCalendar: () =>
      file(calendarOf(programme.all(), instantOf(clock), venue().name), 'events.ics', 'text/calendar'),
    getStructuredData: () =>
      file(structuredDataOf(programme.all(), venue().name), 'events.jsonld', 'application/ld+json'),
    getSales: async query =>
      file(
        await salesFeed(warehouse, { revision: replica.state.revision, timeZone: venue().timeZone }, query),
        'sales.csv',
        'text/csv',
      ),
  }
}
