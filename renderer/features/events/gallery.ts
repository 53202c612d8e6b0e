import type { Production } from '#shared/events/productions'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { layout } from '../../gallery/troubles'

/** Turns the recorded show into a run of 400 nights, plus one standalone event with the same name. */
function longRun({ seated }: Recording): Production {
  const { event, ticketTypes: tickets } = seated.value
  const later = (at: string, days: number) => new Date(Date.parse(at) + days * 86_400_000).toISOString()
  const dates = Array.from({ length: 400 }, (_, n) => ({
    ...event,
    eventId: event.eventId.replace(/\d+$/, String(n + 1)),
    start: later(event.start, n - 8),
    doors: event.doors && later(event.doors, n - 8),
    capacity: 600,
    sold: Math.max(0, 580 - 37 * n),
    left: Math.min(588, 8 + 37 * n),
    access: 12,
    isOpen: n >= 2,
  }))
  const eventIds = dates.filter(date => date.isOpen).map(date => date.eventId)
  const priceLists = [{ eventIds, currency: event.currency, tickets }]
  return {
    productionId: 'run',
    name: event.name,
    dates,
    priceLists,
    namesakes: [{ ...event, eventId: 'gala' }],
  }
}

export const states: Record<string, GalleryState> = {
  'production/long-run': {
    path: '/manage/productions/run',
    change: recording => Object.assign(recording.answers, { 'events.production': longRun(recording) }),
    shows: ({ productionText }) => productionText.times.title,
  },
  'event/in-a-hall': {
    path: `/manage/events/new/${layout}`,
    change: ({ answers, withHall }) => Object.assign(answers, { 'events.choices': withHall.choices }),
    shows: ({ eventsText }) => eventsText.bar.create,
  },
  'lists/full': { path: '/manage/prices', shows: ({ listsText }) => listsText.about.priceTypes },
  'lists/locations': {
    path: '/manage/lists',
    answers: {
      'events.lists': {
        priceTypes: [],
        ticketTypes: [],
        eventTypes: [],
        locations: [
          { name: 'Kammerbühne', where: 'house', address: 'Kai 1, 24103 Kiel', events: 12 },
          { name: 'St. Nikolai', address: 'Nikolaikirchhof 1, 24103 Kiel', events: 1 },
          { name: 'Schrevenpark', address: '', events: 0 },
        ],
      },
    },
    shows: ({ listsText }) => listsText.where.none,
  },
  'events/full': { path: '/manage/events', shows: () => 'Night Freight' },
  'events/empty': {
    path: '/manage/events',
    change: ({ answers }) => answers['events.feed'].value.events.splice(0),
    shows: ({ eventsText }) => eventsText.none.coming,
  },
  'event/full': { path: '/manage/events/:seated', shows: ({ eventsText }) => eventsText.sale.close },
  'event/empty': { path: '/manage/events/new', shows: ({ eventsText }) => eventsText.bar.create },
}
