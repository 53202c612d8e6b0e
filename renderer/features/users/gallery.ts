import type { State } from '../../gallery/state'
import { signedOut } from '../../gallery/troubles'

export const states: Record<string, State> = {
  'sign-in/full': { ...signedOut, shows: ({ signInText }) => signInText.tours.cashier.title },
  'pin/empty': { path: '/manage/pin', shows: ({ pinText }) => pinText.pinHint },
  'users/full': { path: '/admin/users', shows: () => 'Nora Keane' },
}
