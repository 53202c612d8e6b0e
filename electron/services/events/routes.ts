import { productionOf } from '#shared/events/production-of'
import { caughtUp } from '../../terminal/caught-up'
import { found } from '../../terminal/edit-record'
import type { Routes } from '../../terminal/routes'
import type { Uses } from '../../terminal/uses'
import { onceSwitchedOn, type SettingsService } from '../settings'
import { eventChoices } from './choices'
import { listEvents } from './listing'
import { venueLists } from './lists/entries'
import { readProduction } from './read-production'
import type { EventService } from './service'

export const eventRoutes = ({
  events,
  settings,
  connection,
  replica,
  clock,
}: Uses<'connection' | 'replica' | 'clock'> & {
  events: EventService
  settings: SettingsService
}): Routes<'events'> => ({
  events: {
    ...events,
    // An older till would omit the reason from the customers' emails.
    cancel: (by, step) => (step.reason ? onceSwitchedOn(settings, events.cancel) : events.cancel)(by, step),
    feed: ({ resume }, signal) => replica.events.follow(resume, signal),
    programme: ({ resume }, signal) => replica.events.follow(resume, signal),
    inventory: ({ eventId, resume }, signal) =>
      found(replica.inventory(eventId), 'event', eventId).follow(resume, signal),
    search: replica.search,
    list: input => listEvents(replica, input, clock.now()),
    choices: () => eventChoices(replica.state, clock.now()),
    async production({ productionId }) {
      const { inventories } = await caughtUp({ connection, replica })
      await replica.open(
        [...inventories].flatMap(([eventId, { event }]) =>
          event && productionOf(event.value) === productionId ? eventId : [],
        ),
      )
      return readProduction(replica.state, productionId, clock.now())
    },
    lists: () => venueLists(replica.state, clock.now()),
  },
})
