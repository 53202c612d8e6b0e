import type { State } from '../../gallery/state'
import { layout } from '../../gallery/troubles'

export const states: Record<string, State> = {
  'event/in-a-hall': {
    path: `/manage/events/new/${layout}`,
    change: ({ answers, withHall }) => Object.assign(answers, { 'events.choices': withHall.choices }),
    shows: ({ eventsText }) => eventsText.bar.create,
  },
  'lists/full': { path: '/manage/prices', shows: ({ listsText }) => listsText.about.priceTypes },
  'events/full': { path: '/manage/events', shows: () => 'Night Freight' },
  'events/empty': {
    path: '/manage/events',
    change: ({ answers }) => answers['events.feed'].value.events.splice(0),
    shows: ({ eventsText }) => eventsText.none.coming,
  },
  'event/full': { path: '/manage/events/:seated', shows: ({ eventsText }) => eventsText.sale.close },
  'event/empty': { path: '/manage/events/new', shows: ({ eventsText }) => eventsText.bar.create },
}
