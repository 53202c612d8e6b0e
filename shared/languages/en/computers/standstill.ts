import { isOne, listOf } from '../format'

type Names = readonly string[]
type When = string | undefined

/** What staff read and decide while too few computers are on. */
export const standstillText = {
  stopped: 'Selling is stopped.',
  starting: 'The computers are finding each other. Selling then starts by itself.',
  switchOn: (names: Names) => `Switch on ${listOf(names)}. Selling then starts by itself.`,
  switchOnSome: (names: Names, needed: number) =>
    `Switch on ${names.join(' or ')}. ${isOne(needed) ? 'One is' : `${needed} are`} enough.`,
  ifOn: 'If that computer is on, check its network cable, and open the box office there.',
  onlyCopy: 'The only copy of the data is there.',
  asking: (names: Names, since: When) =>
    `${listOf(names)} ${isOne(names.length) ? 'does' : 'do'} not answer. Has anybody gone on there without this computer${since ? ` since ${since}` : ''}?`,
  askingWhy: 'If you are not sure, wait: a wrong answer sells seats twice.',
  wait: (names: Names) => `Wait for ${listOf(names)}`,
  askAgain: 'Answer again',
  sellHere: 'No: sell here',
  damaged: (names: Names) => `The data on ${listOf(names)} is lost or damaged.`,
  damagedNext: 'A manager must take over, or restore a backup.',
  takingOver: 'This computer is becoming the main one. Leave it on.',
  'shut-out': 'An admin shut this computer out.',
  clone: 'This computer’s disk is a copy of another computer’s.',
  needsCode: 'It needs a new code, which an admin creates at another computer.',
  enterCode: 'Enter a code…',
  broken: (names: Names) => `${listOf(names)} ${isOne(names.length) ? 'is' : 'are'} broken or gone…`,
  stuck: 'A computer is broken or gone…',
  title: 'Get the house selling again',
  back: 'Back',
  unlock: {
    title: 'A manager decides',
    about: 'Taking over, restoring a backup and entering a new code need a manager’s or an admin’s password.',
    submit: 'Show what can be done',
  },
  takeOver: {
    title: 'Take over',
    look: (names: Names) =>
      isOne(names.length)
        ? `Go and look. Is ${listOf(names)} switched off, and its network cable out?`
        : `Go and look. Are ${listOf(names)} switched off, and their network cables out?`,
    twice: (names: Names) =>
      `If ${isOne(names.length) ? 'it still runs' : 'they still run'}, seats will be sold twice.`,
    has: (until: When) => `This computer has everything until ${until ?? 'it last heard the others'}.`,
    missing: (names: Names) =>
      `What ${listOf(names)} sold alone after that is missing until ${isOne(names.length) ? `${listOf(names)} is` : 'they are'} back.`,
    go: (names: Names) => `${listOf(names)} ${isOne(names.length) ? 'is' : 'are'} off: go on here`,
    goOn: 'Go on here',
    there: (name: string) =>
      `Take over at ${name}: it has the newest data. This till then follows by itself.`,
    nobody: 'No computer that is on has a copy of the data. Switch on one that has, or restore a backup.',
  },
  restore: {
    title: 'Restore a backup',
    about:
      'For when no computer has the data any more. This one becomes the main computer. Keep the old one switched off, or seats will be sold twice.',
    go: 'Choose a backup…',
  },
  addressHint: 'That computer shows it on this page. Cluster → Health shows it when you choose the computer.',
  ownAddress: (address: string) => `This computer’s address is ${address}.`,
  found: 'That computer answers.',
}
