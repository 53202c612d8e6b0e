import type { GalleryState } from '../../gallery/state'

export const states: Record<string, GalleryState> = {
  'tonight/full': { path: '/tonight/:seated', shows: ({ tonightText }) => tonightText.sold },
  'tonight/postponed': {
    path: '/tonight',
    change({ answers, seated }) {
      const concerned = { event: seated.value.event, parties: [], waiting: [] }
      Object.assign(answers, { 'cancelling.concerned': concerned })
      const feed = answers['events.feed'].value
      const postponedFrom = `${answers['readiness.look'].at.slice(0, 10)}T19:30:00Z`
      Object.assign(feed, {
        events: feed.events
          .slice(0, 1)
          .map(one => ({ ...one, start: '2031-05-09T18:30:00Z', end: undefined, postponedFrom })),
      })
    },
    shows: ({ tonightText }) => tonightText.postponedTo('').trim(),
  },
  'tonight/empty': {
    path: '/tonight',
    change: ({ answers }) => Object.assign(answers['events.feed'].value, { events: [] }),
    shows: ({ tonightText }) => tonightText.nothing,
  },
}
