import type { State } from '../../gallery/state'

export const states: Record<string, State> = {
  'tonight/full': { path: '/tonight/:seated', shows: ({ tonightText }) => tonightText.sold },
  'tonight/empty': {
    path: '/tonight',
    change: ({ answers }) => Object.assign(answers['events.feed'].value, { events: [] }),
    shows: ({ tonightText }) => tonightText.nothing,
  },
}
