import type { TerminalStatus } from '#shared/base/system-contract'
import { Refusal } from '#shared/contract/refusals'
import { recordedAt } from '../../gallery/recording'
import type { State } from '../../gallery/state'
import { loseQuorum } from '../../gallery/troubles'
import { withStatus, signedOut, notUp } from '../../gallery/troubles'
import { longTitle, refused } from '../../gallery/troubles'



export const states: Record<string, State> = {
  'sign-in/full': { ...signedOut, shows: ({ signInText }) => signInText.tours.cashier.title },
  'pin/empty': { path: '/manage/pin', shows: ({ pinText }) => pinText.pinHint },
  'users/full': { path: '/admin/users', shows: () => 'Nora Keane' },
}
