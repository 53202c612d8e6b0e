import type { SessionEnd } from '../../contract/session'
import { count } from './format'

export const signInText = {
  tonight: (venue: string) => `${venue} tonight`,
  nothingTonight: 'Nothing is on today.',
  nextEvents: 'Coming up',
  more: (more: number) => `and ${count(more)} more today`,
  cancelled: 'Cancelled',
  notOnSale: 'Not on sale',

  who: 'Who is at this till?',
  demo: 'Demonstration house: click a name to sign in.',
  /** For a demonstration user whose password was changed. */
  typeIt: (name: string) => `${name}’s password was changed.`,
  typeItNext: 'Type it on the right.',
  signInAs: (name: string, role: string) => `Sign in as ${name}, ${role}`,

  title: 'Sign in',
  till: (terminalId: string) => `Till ${terminalId}`,
  username: 'Username',
  password: 'Password',
  capsLock: 'Caps Lock is on.',
  submit: 'Sign in',
  paused: (seconds: number) => `Try again in ${count(seconds)} s`,
  usernameMissing: 'Type your username.',
  passwordMissing: 'Type your password.',
  forgotten: 'Forgotten your password?',
  forgottenHelp: 'An admin can give you a new one, under Admin → Users.',
  /** Before and after the command. */
  forgottenByAll: [
    'If no admin can sign in, the owner of this computer runs',
    'in the application’s folder.',
  ],

  /** Why the terminal ended the last session. */
  over: {
    disabled: {
      title: 'You were signed out: this account is disabled.',
      next: 'Ask an admin to enable it. A basket that was open stays at this till.',
    },
    'password-changed': {
      title: 'You were signed out: your password was changed.',
      next: 'Sign in with the new one. A basket that was open stays at this till.',
    },
  } satisfies Record<Exclude<SessionEnd, 'signed-out'>, { title: string; next: string }>,

  ready: 'This till is ready to sell.',
  notReady: 'This till cannot sell at the moment.',
  version: (version: string) => `Version ${version}`,
}
