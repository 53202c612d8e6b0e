import type { GalleryState } from '../../gallery/state'
import { signedOut } from '../../gallery/troubles'

export const states: Record<string, GalleryState> = {
  'sign-in/full': { ...signedOut, shows: ({ tourText }) => tourText.tours.cashier.title },
  'sign-in/after-midnight': {
    ...signedOut,
    change({ answers }) {
      const { events } = answers['events.feed'].value
      events.splice(1)
      for (const event of events) event.start = '2026-03-11T22:30:00.000Z'
    },
    shows: ({ signInText }) => `${signInText.nothingTonight} ${signInText.ready}`,
  },
  'pin/empty': { path: '/manage/pin', shows: ({ pinText }) => pinText.pinHint },
  'users/full': { path: '/admin/users', shows: () => 'Nora Keane' },
}
