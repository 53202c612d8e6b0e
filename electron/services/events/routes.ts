import { found } from '../../terminal/edit-record'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import { eventChoices } from './choices'
import { listEvents } from './listing'
import { houseLists } from './lists/entries'
import type { Events } from './service'

export const eventRoutes = ({
  events,
  replica,
  clock,
}: Uses<'replica' | 'clock'> & { events: Events }): Routes<'events'> => ({
  events: {
    ...events,
    feed: ({ resume }, signal) => replica.events.follow(resume, signal),
    programme: ({ resume }, signal) => replica.events.follow(resume, signal),
    house: ({ eventId, resume }, signal) =>
      found(replica.house(eventId), 'event', eventId).follow(resume, signal),
    search: replica.search,
    list: input => listEvents(replica.state, input, clock.now()),
    choices: () => eventChoices(replica.state, clock.now()),
    lists: () => houseLists(replica.state, clock.now()),
  },
})
