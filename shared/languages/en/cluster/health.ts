import type { ClusterEvent, ClusterNode } from '../../../cluster/contract'
import { bytes, count, counted, duration, isOne, listOf } from '../format'
import { findingSentence } from './findings'

const nodes = (howMany: number) => counted(howMany, 'node')
const computers = (howMany: number) => counted(howMany, 'computer')
const lasted = (ms: number | undefined) => (ms === undefined ? '' : ` after ${duration(ms)}`)

export const healthText = {
  title: 'Health',
  intro: (howMany: number, on: number) =>
    `${nodes(howMany)} on ${isOne(on) ? 'one computer' : computers(on)}`,
  measured: (ago: string, terminalId: string) => `Measured ${ago} from ${terminalId}`,
  now: 'now',
  ago: (ms: number) => `${duration(ms)} ago`,
  answers: 'At a glance',
  notTold: 'This till’s user is not allowed to see it.',

  drill: {
    title: 'What if a node fails?',
    says: (leader: string) => `Try it: ${leader} stops for ten seconds. Customers may wait a second or two.`,
    alone: 'Selling stops, because there is only one. With three nodes, one may fail.',
    stop: 'Stop the leader',
    confirm: 'Stop it now',
  },

  canSell: {
    question: 'Can we sell?',
    yes: 'Yes',
    no: 'No',
    soon: 'In a moment',
    confirmed: (ms: number, ago: string) => `A test write was confirmed in ${duration(ms)}, ${ago}.`,
    notKnown: 'Not known',
    tooOld: (ago: string) => `The last test write was confirmed ${ago}.`,
    unconfirmed: 'The nodes do not confirm in time. Everything sold so far is safe.',
    noQuorum: (answering: number, all: number, needed: number) =>
      isOne(all)
        ? 'The only node does not answer.'
        : `${count(answering)} of ${nodes(all)} ${isOne(answering) ? 'answers' : 'answer'}; ${needed} are needed.${answering > 0 ? ' Everything sold so far is safe.' : ''}`,
    notReached:
      'No node that this till knows the address of confirms a sale. Other tills may still sell: add the other nodes under Access.',
    'kept-out': 'This till was shut out of its cluster. Other tills may still sell.',
    full: 'The storage is full. Everything sold so far is safe.',
    corrupt: 'A node’s data is damaged. Everything sold so far is safe on the others.',
    refused: 'The cluster does not let this till save. Everything sold so far is safe.',
    recovering: 'The tills are bringing back the latest changes. Selling resumes by itself.',
    makingRoom: 'Room is being made. Selling resumes by itself.',
    electing: 'The nodes are choosing a leader; sales wait for it.',
    unknown: 'The first test write is in progress.',
  },
  mayFail: {
    question: 'Is there a spare?',
    computers: (howMany: number) => computers(howMany),
    nodes: (howMany: number) => nodes(howMany),
    nothing: 'No spare',
    unknown: 'Not known',
    asked: (asked: number, all: number) =>
      `This till knows the address of ${count(asked)} of ${nodes(all)}. Add the others under Access.`,
    nothingMore: 'No spare left',
    spread: (all: number, on: number, needed: number) =>
      `${nodes(all)} on ${computers(on)}; ${needed} must stay up.`,
    together: (all: number) =>
      isOne(all)
        ? 'If the only node stops, selling stops.'
        : `No spare computer: all ${all} nodes run on one. If it stops, selling stops.`,
    withTill: (all: number, terminalId: string) =>
      `${isOne(all) ? '' : 'No spare computer. '}If ${terminalId} stops or is closed, selling stops.`,
    needed: (needed: number, all: number) => `${needed} of ${nodes(all)} must answer for a sale.`,
  },
  confirmation: {
    question: 'How fast is a sale?',
    unknown: 'Not known yet',
    evidence: (slowMs: number) => `Test writes of the last 15 min; the slowest 1 % took ${duration(slowMs)}.`,
    unknownWhy: 'This till has not timed a write lately.',
  },
  space: {
    question: 'How long will space last?',
    unknown: 'Not known',
    silent: 'No node answers.',
    free: (share: number) => `${Math.floor(share * 100)} % free`,
    none: 'None is left',
    steady: 'For years',
    days: (days: number) => (days < 1 ? 'Less than a day' : counted(days, 'day')),
    used: (used: number) => `${bytes(used)} used; the limit is not known.`,
    usedOf: (used: number, quota: number) => `${bytes(used)} of ${bytes(quota)} used.`,
    file: (file: number, quota: number, used: number) =>
      `The database file takes ${bytes(file)} of ${bytes(quota)}; ${bytes(used)} are in use. Making room shrinks it.`,
    roomFor: (orders: number) => `That leaves room for up to ${counted(orders, 'order')}.`,
    growth: (perDay: number) => (perDay <= 0 ? 'It is not growing.' : `It grows by ${bytes(perDay)} a day.`),
  },
  backup: {
    question: 'Last backup?',
    none: 'Never',
    failing: { says: 'The last backup or its check failed', next: 'The page Backups says why.' },
    noneWhy: 'There is no verified backup',
    next: 'Take one now. You can keep selling.',
    soon: 'Not yet',
    soonWhy: (at: string) => `The next one is taken automatically at ${at}.`,
    evidence: (at: string, size: number, onStick: string | undefined) =>
      `${at}, ${bytes(size)}, verified. ${onStick ? `Last one for outside: ${onStick}.` : 'None has left the building.'}`,
    stickDue: {
      says: 'No backup has left the building for a week',
      next: 'One fire would take everything. Write a backup to a stick, and take it home.',
    },
  },

  dataErrors: {
    says: (count: number) => `The last check found ${counted(count, 'error')} in the house’s data`,
    next: {
      proof: 'The proof names each, with what to do. Then check again.',
      backup:
        'So the newest backup does not count as verified. Run the proof: it names each, with what to do.',
    },
  },

  toDo: 'To do now',
  startNext: 'When it is back, it copies what it missed from the others. No sale is lost.',
  startAgain: (node: string) => `Start ${node} again`,
  spaceEnds: {
    says: (days: number) =>
      `At this pace the house’s storage is full in ${counted(Math.max(1, days), 'day')}`,
    little: (share: number) =>
      `${share < 0.01 ? 'Less than 1' : `Only ${Math.floor(share * 100)}`} % of the house’s storage is free`,
    makeRoom:
      'Make room: once more than half is in use, that doubles the limit. No sale is deleted. The house sells meanwhile.',
    makeRoomLater:
      'Make room under Maintenance, at a quiet time: without a spare node, selling pauses meanwhile. No sale is deleted.',
    makeRoomWithAll: 'Make room as soon as all nodes answer. No sale is deleted.',
    freeDisk: 'The disk is the limit: delete or move files on this computer.',
    raiseQuota: 'Ask whoever runs your etcd for a larger quota.',
  },
  disk: {
    says: (free: number) =>
      free < 1e6 ? 'This computer’s disk is full' : `Only ${bytes(free)} are free on this computer’s disk`,
    next: 'Delete or move files now: the nodes stop when the disk is full.',
  },
  clocks: {
    wrong: (terminalId: string, aheadMs: number) =>
      `The clock of ${terminalId} is ${duration(Math.abs(aheadMs))} ${aheadMs < 0 ? 'behind' : 'ahead'}`,
    wrongNext:
      'Its sales are recorded at the wrong time. Turn on automatic time in that computer’s settings.',
    differ: (terminalId: string, aheadMs: number) =>
      `The clocks of this till and ${terminalId} differ by ${duration(Math.abs(aheadMs))}`,
    differNext:
      'Compare both with a phone: the wrong one records its sales at the wrong time. Turn on automatic time in its computer’s settings.',
  },
  ownDisk: {
    'disk-full': {
      says: 'This computer’s disk is full',
      next: 'Delete or move files on this computer; selling then resumes by itself.',
    },
    'disk-failed': {
      says: 'This computer’s disk saves nothing',
      next: 'It is read-only or damaged. Restart the computer, and have its disk checked.',
    },
  },
  notSaving: {
    says: 'The nodes answer, but do not save what is sold',
    next: 'Look at their disks: one may be failing, or something else keeps it busy. Once they save again, selling resumes by itself.',
  },
  missing: {
    says: (n: number) => `${counted(n, 'sale is', 'sales are')} missing from the cluster`,
    next: 'Customers hold these tickets. Their places are kept until you have decided.',
  },
  conflicts: {
    says: (n: number) => `${counted(n, 'change')} did not come back after the restore`,
    next: 'What they concern may be locked until you have decided.',
  },
  notCompared: {
    says: (tills: readonly string[]) => `Places sold at ${listOf(tills)} may look free`,
    next: 'The last sales made there may be missing. The page Backups says how they come back.',
  },
  didNotHelp: 'That did not help.',
  atInviter: 'The nodes run on the till that invited this one: see to it there, under Cluster → Health.',
  onlyRoot: 'Ask whoever runs the cluster: this till is not allowed to.',

  nodes: 'Nodes',
  advanced: 'Advanced',
  roles: { leader: 'leader', follower: 'follower', learner: 'catching up' } satisfies Record<
    NonNullable<ClusterNode['role']>,
    string
  >,
  states: {
    well: 'well',
    silent: 'silent',
    pausing: 'paused',
    look: 'check it',
    full: 'full',
    corrupt: 'damaged',
    unknown: 'not asked',
  },
  thisComputer: 'this computer',
  plannedPause: 'This pause is planned.',
  silentSince: (at: string) => `No answer since ${at}.`,
  notAsked: 'This node belongs to the cluster, but this till does not know its address.',
  roundTrip: 'Answers in',
  fsync: 'Saves in',
  database: 'Database',
  used: (used: number, quota: number | undefined) =>
    quota === undefined ? bytes(used) : `${bytes(used)} of ${bytes(quota)}`,
  advised: (limit: number) => `(best below ${duration(limit)})`,
  unknown: 'not known',
  none: '–',

  /** Etcd's own names for its metrics, for experts. */
  raft: {
    commit: 'Backend commit, p99',
    peers: 'Peer round trip, p99',
    size: 'Database file',
    behind: 'Index behind',
    leaderChanges: 'Leader changes, 15 min',
    proposalsFailed: 'Failed proposals, 15 min',
    proposalsPending: 'Pending proposals',
    slowApplies: 'Slow applies, 15 min',
    alarms: 'Alarms',
    noAlarm: 'none',
    term: 'Term',
    memberId: 'Member',
    endpoint: 'Address',
  },

  events: {
    title: 'What happened',
    list: 'The newest first',
    empty: 'No warnings.',
    all: 'All',
    notifyMe: 'Notify me outside this window',
    warnings: 'Warnings',
  },
  happened: {
    'quorum-lost': ({ closedTill }) =>
      `Selling stopped: ${closedTill ? `${closedTill} was closed` : 'the nodes do not confirm'}`,
    'quorum-back': ({ lastedMs }) => `The nodes confirm again${lasted(lastedMs)}`,
    leader: ({ node = '' }) => `${node} is now the leader`,
    'node-silent': ({ node = '' }) => `${node} does not answer`,
    'node-back': ({ node = '', lastedMs }) => `${node} answers again${lasted(lastedMs)}`,
    joined: ({ node = '' }) => `${node} joined the cluster`,
    left: ({ node = '' }) => `${node} left the cluster`,
    found: ({ node = '', finding }) => (finding ? findingSentence(finding, [node]) : ''),
    mended: ({ node = '', lastedMs }) => `${node} is well again${lasted(lastedMs)}`,
    'computer-joined': ({ node = '' }) => `${node} joined the house`,
    'now-main': ({ node = '' }) => `${node} is now the main computer`,
    'now-voter': ({ node = '' }) => `${node} is now one of the computers with a vote`,
    'now-copy': ({ node = '' }) => `${node} now keeps a copy`,
    'now-till': ({ node = '' }) => `${node} is now a till without a vote or a copy`,
    'node-failed': ({ node = '' }) => `${node} is on, but cannot use its data`,
    drill: ({ node = '' }) => `Drill: the node of ${node} was stopped`,
    'shut-out': ({ node = '' }) => `An admin shut ${node} out of the house`,
    'took-over': ({ node = '', by = '' }) => `${by} took over at ${node}`,
    'till-started': ({ lastedMs }) =>
      `This till started${lastedMs === undefined ? '' : `. It had been off for ${duration(lastedMs)}`}`,
    'till-closed': () => 'This till was closed',
    restored: ({ by = '' }) => `${by} restored a backup`,
    'recovery-began': () => 'Selling waits: the latest changes are coming back',
    'recovery-ended': ({ lastedMs }) => `The recovery ended${lasted(lastedMs)}`,
    'store-full': () => 'Selling stopped: the storage is full',
    'store-has-room': ({ lastedMs }) => `The storage has room again${lasted(lastedMs)}`,
    'making-room': () => 'An admin began to make room',
    'node-pauses': ({ node = '' }) => `${node} pauses as planned`,
    'new-limit': ({ figure = 0 }) => `The storage’s limit is now ${bytes(figure)}`,
    'errors-found': ({ figure = 0 }) => `A check found ${counted(figure, 'error')} in the data`,
    'room-made': () => 'Room was made',
    'room-not-made': () => 'Making room did not succeed. No sale was lost',
    'till-cut-off': () =>
      'In the minute after this, the till stopped without being closed: a power cut or a crash',
  } satisfies Record<ClusterEvent['is'], (event: ClusterEvent) => string>,
}
