import { counted, duration, isOne, listOf } from '../format'

type Names = readonly string[]

/** The house’s computers, on the pages of health and of the tills. */
export const computersText = {
  title: 'Computers',
  way: {
    one: (main: string) =>
      `All data is on one computer, ${main}: if it fails, every till stops until a backup is restored.`,
    copy: (main: string, copy: string) =>
      `${main} is the main computer and must be on: if it dies, a manager takes over at ${copy}, which keeps a copy.`,
    copyOff: (main: string, copy: string) =>
      `${main} is the main computer, and new sales are only there: its copy, ${copy}, does not answer.`,
    three: 'Three computers have a vote each: any one of them may fail, and nothing is lost.',
    stopped: 'The house sells only while two computers with a vote work together.',
    short: 'The house sells while two computers with a vote are on, and now it has none to spare.',
  },
  safer: {
    second: 'Safer: invite a second computer that keeps a copy.',
    third: 'Safer: invite a third computer. A small one without a screen is enough.',
    two: 'Both must stay on until a third joins. If none will come, choose one below and press “Make it the main computer”.',
    votes: 'Safer: give three computers a vote each.',
    switchOn: (names: Names) => `Switch on ${listOf(names)}, or replace what is broken.`,
    spare: (silent: string, spare: string) =>
      `Switch on ${silent}. Or choose it below and press “Stop keeping the data”: ${spare} then takes its place.`,
    fire: 'One fire takes all three, so keep a backup outside the building.',
    changing: 'The computers are changing their roles. Leave them on.',
  },
  invite: 'Invite a computer',
  throughFirst: (names: Names) =>
    `Update ${listOf(names)}: until then ${isOne(names.length) ? 'it sells' : 'they sell'} only while the first computer is on.`,
  mayFail: {
    aCopy: 'A copy',
    one: (main: string) => `If ${main} stops, selling stops. Only it has the data.`,
    copy: (main: string) => `If ${main} stops, selling waits until the copy takes over.`,
    three: (on: number, all: number) => `Computers with a vote: ${on} of ${all} running. Two are needed.`,
  },
  backupThere: (names: Names) => `It may lie only on ${listOf(names)}.`,
  roles: {
    main: 'main computer',
    voter: 'has a vote',
    copy: 'copy',
    till: 'till',
    spare: 'till, in reserve',
  },
  isThis: 'this one',
  node: {
    leads: 'Its node leads',
    follows: 'Has everything',
    copying: 'Is copying the data',
    waiting: 'Waits for the others',
    asking: 'Waits for a silent computer',
    stopped: 'Its node is stopped',
    lost: 'Must copy everything again',
    failing: 'Its node does not start',
  },
  behind: (n: number) => `${counted(n, 'change')} behind`,
  on: 'Is on',
  silent: 'Does not answer',
  heard: (when: string) => `Last heard ${when}`,
  noLink: (names: Names) => `No link to ${listOf(names)}`,
  choose: 'Choose a computer to practise a failure, or to replace it.',
  elsewhere: 'To replace this computer, open this page at another one.',
  needed: 'Selling would stop without it, so it cannot be stopped or replaced now.',
  stopsSelling: 'Selling stops until the third computer is on, or a manager takes over.',
  acts: {
    drill: {
      name: 'Practise a failure',
      asks: (name: string) => `The node of ${name} stops for ten seconds. Customers may wait a few seconds.`,
      yes: 'Stop it now',
    },
    main: {
      name: 'Make it the main computer',
      asks: (name: string) => `${name} gets the only vote, and must then be on whenever anybody sells.`,
      yes: 'Move the vote',
    },
    keep: {
      name: 'Let it keep the data',
      asks: (name: string) =>
        `Does ${name} stay in the house, on a cable? Then it may keep a copy of everything.`,
      yes: 'Yes, it stays',
    },
    release: {
      name: 'Stop keeping the data',
      asks: (name: string) =>
        `${name} stays a till, but can no longer stand in for another computer. A computer in reserve takes its place.`,
      yes: 'Make it only a till',
    },
    replace: {
      name: 'Replace a computer',
      asks: (name: string) =>
        `${name} is shut out at once, and you get a code for the new computer. What it sold stays sold.`,
      yes: 'Replace it',
    },
    stolen: {
      name: 'This computer was stolen',
      asks: (name: string) =>
        `${name} is shut out at once, and its ticket keys are revoked. The thief still has all data, including your customers’, unless the disk was encrypted. Change all passwords, and switch on disk encryption at every computer.`,
      yes: 'Shut it out',
    },
  },
  shutOut: (name: string) => `${name} is shut out.`,
  drilling: 'The drill is running. Watch the picture.',
  drilled: (name: string, pauseMs: number) =>
    `During the drill at ${name}, the longest pause in selling was ${duration(pauseMs)}.`,
  cancel: 'Cancel',
  votes: {
    change: 'Change the way…',
    title: 'Three computers keep the data',
    question: 'Will two of them be on whenever anybody sells?',
    about:
      'If so, any one may fail, but none can sell alone. If not, the main computer sells alone, and must be on.',
    yes: 'Yes: a vote each',
    no: 'No: one main computer',
  },
  maintenance:
    'Each computer runs its own node. Practise a failure, or replace a computer, under Cluster → Health.',
}
