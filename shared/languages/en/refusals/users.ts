import { readableAddress } from '../../../base/readable-address'
import type { accessRefusals } from '../../../users/refusals'
import type { RefusalTexts } from '../../sentence'
import { commonText } from '../common'
import { count, isOne } from '../format'

const setOwnPin = 'Sign in with your password and choose “Your PIN” from the user menu.'

export const accessSentences: RefusalTexts<typeof accessRefusals> = {
  NOT_SIGNED_IN: () => ({ what: 'You are no longer signed in.', next: 'Sign in and try again.' }),
  SIGN_IN_FAILED: () => ({
    what: 'The username or password is incorrect.',
    next: 'Check the spelling and whether Caps Lock is on.',
  }),
  SIGN_IN_PAUSED: ({ retryAfterMs }) => ({
    what: 'There have been too many failed sign-in attempts for this user.',
    next: `Try again in ${seconds(retryAfterMs)}.`,
  }),
  ACCOUNT_DISABLED: () => ({ what: 'This account is disabled.', next: 'Ask an admin to enable it.' }),
  ACCOUNT_MERGED: () => ({
    what: 'This account was merged into another.',
    next: 'Sign in with the other account, or ask at the counter.',
  }),
  PASSWORD_WRONG: () => ({
    what: 'Your current password is incorrect.',
    next: 'Check whether Caps Lock is on, and type it again.',
  }),
  OWN_ACCOUNT: () => ({
    what: 'This is your own account.',
    next: 'Only another admin can change your role or disable your account. This ensures there is always at least one admin.',
  }),
  FORBIDDEN: ({ needs }) => ({
    what: 'You do not have permission to do this.',
    next: `Ask someone with the ${commonText.roles[needs]} role.`,
  }),
  DEMO_IS_SHARED: () => ({
    what: 'This demo is shared with other tills, so it cannot be ended here.',
    next: 'To start afresh, close the till, rename its data folder and restart the computer. See Help for the folder’s location.',
  }),
  DEMONSTRATION_ONLY: () => ({
    what: 'This is only available in the demo venue.',
    next: 'Nothing was changed.',
  }),
  ALREADY_SET_UP: () => ({
    what: 'This venue has already been set up, perhaps at another till.',
    next: 'Sign in as one of its users.',
  }),
  EMAIL_TAKEN: ({ email, usedBy }) => ({
    what: `${usedBy ? usedBy.name : 'Another customer'} already has the email address “${readableAddress(email)}”.`,
    next: 'Choose that customer, or leave out the address.',
  }),
  USERNAME_TAKEN: ({ username }) => ({
    what: `The username “${username}” is already taken.`,
    next: 'Choose another username.',
  }),
  APPROVAL_NEEDED: () => ({
    what: 'A supervisor must approve this.',
    next: 'Ask a supervisor to enter their PIN.',
  }),
  PIN_WRONG: ({ left }) => ({
    what: 'The PIN is incorrect.',
    next: isOne(left)
      ? 'You have one more attempt before it is locked.'
      : `You have ${count(left)} more attempts before it is locked.`,
  }),
  PIN_LOCKED: ({ name, isOwn }) => ({
    what: `${name}’s PIN is locked after too many failed attempts.`,
    next: isOwn ? setOwnPin : 'Ask another supervisor. Setting a new PIN will unlock it.',
  }),
  PIN_NOT_SET: ({ name, isOwn }) => ({
    what: `${name} has not set a PIN yet.`,
    next: isOwn ? setOwnPin : 'Ask another supervisor, or ask them to sign in and set one.',
  }),
}

function seconds(ms: number): string {
  const whole = Math.max(1, Math.ceil(ms / 1_000))
  return isOne(whole) ? 'one second' : `${count(whole)} seconds`
}
