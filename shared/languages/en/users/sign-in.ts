import type { SessionEnd } from '../../../users/session-contract'
import { count } from '../format'

export const signInText = {
  tonight: (venue: string) => `${venue} tonight`,
  postponedTo: (day: string) => `Postponed to ${day}`,
  nothingTonight: 'Nothing is on today.',
  nextEvents: 'Coming up',
  more: (more: number) => `and ${count(more)} more today`,
  cancelled: 'Cancelled',
  notOnSale: 'Not on sale',

  who: 'What would you like to try?',
  demo: 'This is a demo venue. Nothing here is real.',

  title: 'Sign in',
  till: (terminalId: string) => `Till ${terminalId}`,
  username: 'Username',
  password: 'Password',
  capsLock: 'Caps Lock is on.',
  submit: 'Sign in',
  paused: (seconds: number) => `Try again in ${count(seconds)} s`,
  usernameMissing: 'Enter your username.',
  passwordMissing: 'Enter your password.',
  forgotten: 'Forgotten your password?',
  forgottenHelp: 'An admin can reset it under Admin → Users.',
  /** The text shown before and after the command. */
  forgottenByAll: [
    'If no admin can sign in, the owner of this computer can run',
    'in the application’s folder.',
  ],

  /** Why the terminal ended the last session. */
  over: {
    disabled: {
      title: 'You were signed out because this account has been disabled.',
      next: 'Ask an admin to enable it. Any open basket is kept at this till.',
    },
    'password-changed': {
      title: 'You were signed out because your password was changed.',
      next: 'Sign in with the new password. Any open basket is kept at this till.',
    },
  } satisfies Record<Exclude<SessionEnd, 'signed-out'>, { title: string; next: string }>,

  ready: 'This till is ready to sell.',
  notReady: 'This till cannot sell at the moment.',
  version: (version: string) => `Version ${version}`,
}
