import { counted, duration, isOne, listOf } from '../format'

type ComputerNames = readonly string[]

/** Text about the venue’s computers on the Health and Tills pages. */
export const computersText = {
  title: 'Computers',
  way: {
    one: (main: string) =>
      `All data is stored on ${main}. If that computer fails, all tills stop until you restore a backup.`,
    copy: (main: string, copy: string) =>
      `${main} is the primary and must stay on. If it fails, a manager can fail over to the standby, ${copy}.`,
    copyOff: (main: string, copy: string) =>
      `The standby, ${copy}, is unreachable. New sales are saved only on the primary, ${main}.`,
    three: 'Three computers are voting nodes. Any one of them can fail without data loss.',
    stopped: 'Sales require a quorum of two voting nodes that can reach each other.',
    short: 'Sales require a quorum of two voting nodes. One more failure will stop sales.',
  },
  safer: {
    second: 'To protect your data, invite a second computer as a standby.',
    third: 'For automatic failover, invite a third computer. A small one without a screen is enough.',
    two: 'Both must stay on until a third joins. If you are not adding a third, select one below and press “Make primary”.',
    votes: 'For automatic failover, make three computers voting nodes.',
    switchOn: (names: ComputerNames) =>
      `Switch on ${listOf(names)}, or replace any computer that has failed.`,
    spare: (silent: string, spare: string) =>
      `Switch on ${silent}, or select it below and press “Stop storing data” so that ${spare} takes its place.`,
    fire: 'A fire could destroy all three, so keep a backup off site.',
    changing: 'The computers are changing roles. Leave them switched on.',
  },
  invite: 'Invite a computer',
  throughFirst: (names: ComputerNames) =>
    `Update ${listOf(names)}. Until then, ${isOne(names.length) ? 'it' : 'they'} can only sell while the first computer is on.`,
  mayFail: {
    aCopy: 'Standby',
    one: (main: string) => `All the data is on ${main}. Sales stop if it fails.`,
    copy: (main: string) => `If ${main} fails, sales stop until you fail over to the standby.`,
    three: (on: number, all: number) => `${on} of ${all} voting nodes running. A quorum needs two.`,
  },
  backupThere: (names: ComputerNames) => `It may be stored only on ${listOf(names)}.`,
  roles: {
    main: 'primary',
    voter: 'voting node',
    copy: 'standby',
    till: 'till',
    spare: 'spare',
  },
  isThis: 'this computer',
  node: {
    leads: 'Leader',
    follows: 'In sync',
    copying: 'Copying data',
    waiting: 'Waiting for the others',
    asking: 'Waiting for an offline peer',
    stopped: 'Node stopped',
    lost: 'Needs a full resync',
    failing: 'Node cannot start',
  },
  behind: (n: number) => `${counted(n, 'change')} behind`,
  on: 'Online',
  silent: 'Unreachable',
  heard: (when: string) => `Last seen ${when}`,
  noLink: (names: ComputerNames) => `Cannot reach ${listOf(names)}`,
  choose: 'Select a computer to run a failure drill or replace it.',
  elsewhere: 'To replace this computer, open this page on another one.',
  needed: 'Sales depend on this computer, so it cannot be stopped or replaced right now.',
  stopsSelling: 'Sales will stop until the third computer is switched on or a manager performs a failover.',
  acts: {
    drill: {
      name: 'Run a failure drill',
      asks: (name: string) =>
        `The node on ${name} will stop for ten seconds. Sales may pause for a few seconds.`,
      yes: 'Start drill',
    },
    main: {
      name: 'Make primary',
      asks: (name: string) =>
        `${name} will become the only voting node, so it must be on whenever you sell tickets.`,
      yes: 'Change primary',
    },
    keep: {
      name: 'Store data here',
      asks: (name: string) =>
        `Does ${name} stay at the venue on a wired connection? If so, it can store a copy of all data.`,
      yes: 'Yes, store data',
    },
    release: {
      name: 'Stop storing data',
      asks: (name: string) =>
        `${name} will still work as a till, but can no longer take over from another computer. A spare computer will take its place.`,
      yes: 'Use as till only',
    },
    replace: {
      name: 'Replace computer',
      asks: (name: string) =>
        `Access for ${name} will be revoked immediately, and you will get an invitation code for the new computer. Existing sales are not affected.`,
      yes: 'Revoke and replace',
    },
    stolen: {
      name: 'Report as stolen',
      asks: (name: string) =>
        `Access and ticket keys for ${name} will be revoked immediately. Unless its disk was encrypted, the thief can still read all your data, including customer details. Change all passwords and turn on disk encryption on every computer.`,
      yes: 'Revoke access',
    },
  },
  shutOut: (name: string) => `Access for ${name} has been revoked.`,
  drilling: 'The drill is running. You can follow it in the diagram.',
  drilled: (name: string, pauseMs: number) =>
    `During the drill on ${name}, the longest pause in sales was ${duration(pauseMs)}.`,
  cancel: 'Cancel',
  votes: {
    change: 'Change setup…',
    title: 'Three computers store your data',
    question: 'Will at least two of them be on whenever you sell tickets?',
    about:
      'If so, any one of them can fail, but none can sell on its own. If not, the primary can sell on its own, but must always be on for sales.',
    yes: 'Yes, use three voting nodes',
    no: 'No, use one primary',
  },
  maintenance:
    'Each computer runs its own node. To run a failure drill or replace a computer, go to Cluster → Health.',
}
