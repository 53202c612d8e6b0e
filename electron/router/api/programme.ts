import { actorOf } from '#shared/api/api-keys'
import type { programmeOperations } from '#shared/api/http/programme'
import { venueOf } from '../../replica'
import { calendarOf } from '../../services/api/feeds/calendar'
import { salesFeed } from '../../services/api/feeds/sales'
import { structuredDataOf } from '../../services/api/feeds/structured-data'
import { instantOf } from '../../terminal/clock'
import type { Serving } from './serving'

const file = (text: string, name: string, type: string) =>
  new File([text], name, { type: `${type}; charset=utf-8` })

export const programme: Serving<typeof programmeOperations> = (
  { replica, clock, events, warehouse },
  { programme, channels },
) => {
  const venue = () => venueOf(replica.state) ?? { venueId: 'house', name: 'TickETCD', city: '' }
  return {
    listEvents: query => ({ events: programme.list(query) }),
    getEvent: ({ eventId }) => programme.event(eventId),
    createEvent: (event, { key, callId }) =>
      events.create(actorOf(key), { ...event, slug: '', operationId: callId, eventId: callId }),
    getPlan: ({ eventId }) => programme.plan(eventId),
    getAvailability: ({ eventId }) => channels.of(eventId).availability(),
    getChanges: ({ eventId, after, waitSeconds }) => channels.next(eventId, after, waitSeconds * 1_000),

    getCalendar: () =>
      file(calendarOf(programme.all(), venue(), instantOf(clock)), 'events.ics', 'text/calendar'),
    getStructuredData: () =>
      file(structuredDataOf(programme.all(), venue()), 'events.jsonld', 'application/ld+json'),
    getSales: async query =>
      file(await salesFeed(warehouse, replica.state.revision, query), 'sales.csv', 'text/csv'),
  }
}
