import { Refusal } from '#shared/errors/refusals'
import { eventChoices, listEvents } from '../services/events/listing'
import type { Base, Routes } from './base'
import { passOn } from './pass-on'
import { type RouterOptions, running } from './services'

export const eventsRoutes = (base: Base, options: RouterOptions): Routes<'events'> =>
  passOn(base, 'events', () => running(options).events, {
    feed: base.events.feed.handler(({ input, signal }) =>
      running(options).replica.events.follow(input.resume, signal),
    ),
    house: base.events.house.handler(({ input, signal }) => {
      const feed = running(options).replica.house(input.eventId)
      if (!feed) throw new Refusal('NOT_FOUND', { what: 'event', id: input.eventId })
      return feed.follow(input.resume, signal)
    }),
    search: base.events.search.handler(({ input }) => running(options).replica.search(input)),
    list: base.events.list.handler(({ input }) => {
      const { replica, clock } = running(options)
      return listEvents(replica.state, input, clock.now())
    }),
    choices: base.events.choices.handler(() => eventChoices(running(options).replica.state)),
  })
