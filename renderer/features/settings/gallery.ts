import type { TerminalStatus } from '#shared/base/system-contract'
import { Refusal } from '#shared/contract/refusals'
import { recordedAt } from '../../gallery/recording'
import type { State } from '../../gallery/state'
import { loseQuorum } from '../../gallery/troubles'
import { withStatus, signedOut, notUp } from '../../gallery/troubles'
import { longTitle, refused } from '../../gallery/troubles'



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
