import type { State } from '../../gallery/state'
import { refused, signedOut } from '../../gallery/troubles'

export const states: Record<string, State> = {
  'first-start/empty': {
    ...signedOut,
    change: ({ answers }) => Object.assign(answers['system.welcome'], { empty: true }),
    shows: ({ firstStartText }) => firstStartText.title,
  },
  'settings/full': { path: '/manage/settings', shows: ({ languagesText }) => languagesText.hint },
  'settings/failing': {
    path: '/manage/settings',
    answers: { 'settings.read': refused },
    shows: ({ settingsText }) => settingsText.again,
  },
}
