import { isOne, listOf } from '../format'

type StandstillNames = readonly string[]
type OptionalTime = string | undefined

/** Text shown to staff when sales have stopped because too few computers are running. */
export const standstillText = {
  stopped: 'Sales have stopped.',
  starting: 'The computers are connecting to each other. Sales will start automatically.',
  switchOn: (names: StandstillNames) => `Switch on ${listOf(names)}. Sales will then start automatically.`,
  switchOnSome: (names: StandstillNames, needed: number) =>
    `Switch on ${names.join(' or ')}. Only ${isOne(needed) ? 'one is' : `${needed} are`} needed.`,
  ifOn: 'If that computer is already on, check its network cable and open the box office application on it.',
  onlyCopy: 'It has the only copy of the data.',
  asking: (names: StandstillNames, since: OptionalTime) =>
    `${listOf(names)} ${isOne(names.length) ? 'is' : 'are'} not responding. Has anyone failed over or restored a backup there${since ? ` since ${since}` : ''}?`,
  askingWhy: 'If you are not sure, wait. A wrong answer could lead to seats being sold twice.',
  wait: (names: StandstillNames) => `Wait for ${listOf(names)}`,
  askAgain: 'Change answer',
  sellHere: 'No, sell here',
  damaged: (names: StandstillNames) => `The data on ${listOf(names)} is missing or damaged.`,
  damagedNext: 'A manager needs to fail over to another computer or restore a backup.',
  takingOver: 'This computer is becoming the primary. Leave it switched on.',
  'shut-out': 'An admin has revoked this computer’s access.',
  clone: 'This computer’s disk is a copy of another computer’s.',
  needsCode: 'Ask an admin to create a new invitation code on another computer.',
  enterCode: 'Enter a code…',
  broken: (names: StandstillNames) =>
    `${listOf(names)} ${isOne(names.length) ? 'is' : 'are'} broken or missing…`,
  stuck: 'A computer is broken or missing…',
  title: 'Get sales running again',
  back: 'Back',
  unlock: {
    title: 'Manager sign-in required',
    about: 'You need a manager or admin password to fail over, restore a backup or enter a new code.',
    submit: 'Show options',
  },
  takeOver: {
    title: 'Fail over to this computer',
    look: (names: StandstillNames) =>
      isOne(names.length)
        ? `Check in person that ${listOf(names)} is switched off and its network cable is unplugged.`
        : `Check in person that ${listOf(names)} are switched off and their network cables are unplugged.`,
    twice: (names: StandstillNames) =>
      `If ${isOne(names.length) ? 'it is' : 'they are'} still running, seats will be sold twice.`,
    has: (until: OptionalTime) =>
      `This computer has all data up to ${until ?? 'its last contact with the others'}.`,
    missing: (names: StandstillNames) =>
      `Any later sales saved only on ${listOf(names)} will be missing until ${isOne(names.length) ? `${listOf(names)} is` : 'they are'} reconnected.`,
    go: (names: StandstillNames) => `${listOf(names)} ${isOne(names.length) ? 'is' : 'are'} off – fail over`,
    goOn: 'Fail over',
    there: (name: string) =>
      `${name} has the most recent data, so start the failover on that computer. This till will then reconnect automatically.`,
    nobody:
      'None of the running computers has a copy of the data. Switch on one that does, or restore a backup.',
  },
  restore: {
    title: 'Restore a backup',
    about:
      'Use this if none of your computers has the data any more. This computer will become the primary. Keep the old one switched off, or seats will be sold twice.',
    go: 'Choose a backup…',
  },
  addressHint:
    'You can find the address on this page on the other computer, or by selecting that computer under Cluster → Health.',
  ownAddress: (address: string) => `This computer’s address is ${address}.`,
  found: 'The computer was found.',
}
