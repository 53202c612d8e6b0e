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
  now: 'just now',
  ago: (ms: number) => `${duration(ms)} ago`,
  answers: 'At a glance',
  notTold: 'This till’s etcd user does not have permission to see this.',

  drill: {
    title: 'What if a node fails?',
    says: (leader: string) =>
      `Find out by stopping ${leader} for ten seconds. Sales may pause for a second or two.`,
    alone: 'Sales stop, because this is the only node. A three-node cluster can tolerate one failure.',
    stop: 'Stop the leader',
    confirm: 'Stop it now',
  },

  canSell: {
    question: 'Can we sell?',
    yes: 'Yes',
    no: 'No',
    soon: 'In a moment',
    confirmed: (ms: number, ago: string) => `A test write took ${duration(ms)} (${ago}).`,
    notKnown: 'Unknown',
    tooOld: (ago: string) => `The last successful test write was ${ago}.`,
    unconfirmed: 'Writes are timing out. All completed sales are safe.',
    noQuorum: (answering: number, all: number, needed: number) =>
      isOne(all)
        ? 'The only node is unreachable.'
        : `${count(answering)} of ${nodes(all)} ${isOne(answering) ? 'is' : 'are'} reachable, but a quorum needs ${needed}.${answering > 0 ? ' All completed sales are safe.' : ''}`,
    notReached:
      'None of the nodes that this till is configured to use can confirm a sale. Other tills may still be selling. Add the other nodes under Cluster connection.',
    'kept-out': 'This till’s access has been revoked. Other tills may still be selling.',
    full: 'The database is full. All completed sales are safe.',
    corrupt: 'One node’s data is corrupt. All completed sales are safe on the other nodes.',
    refused: 'The cluster is rejecting writes from this till. All completed sales are safe.',
    recovering: 'The tills are recovering recent changes. Sales will resume automatically.',
    makingRoom: 'Space is being reclaimed. Sales will resume automatically.',
    electing: 'Sales are paused while the nodes elect a leader.',
    unknown: 'The first test write is in progress.',
  },
  mayFail: {
    question: 'Is there a spare?',
    computers: (howMany: number) => computers(howMany),
    nodes: (howMany: number) => nodes(howMany),
    nothing: 'Not set up',
    down: (howMany: number) => `${nodes(howMany)} down`,
    unknown: 'Unknown',
    asked: (asked: number, all: number) =>
      `This till only has addresses for ${count(asked)} of ${nodes(all)}. Add the others under Cluster connection.`,
    nothingMore: 'No spare left',
    spread: (all: number, on: number, needed: number) =>
      `${nodes(all)} on ${computers(on)}. A quorum needs ${needed}.`,
    together: (all: number) =>
      isOne(all)
        ? 'No fault tolerance. Sales stop if the only node fails.'
        : `All ${all} nodes run on one computer. Sales stop if it fails.`,
    withTill: (all: number, terminalId: string) =>
      `${isOne(all) ? '' : 'No spare computer. '}Sales stop if ${terminalId} fails or is closed.`,
    needed: (needed: number, all: number) => `A quorum needs ${needed} of ${nodes(all)}.`,
  },
  confirmation: {
    question: 'How fast is a sale?',
    unknown: 'No data yet',
    evidence: (slowMs: number) => `Median write latency over the last 15 min (p99: ${duration(slowMs)}).`,
    unknownWhy: 'This till has no recent latency measurements.',
    stopped: 'Stopped',
    stoppedWhy: 'No sales are being confirmed.',
  },
  space: {
    question: 'How long will space last?',
    unknown: 'Unknown',
    silent: 'No nodes are reachable.',
    free: (share: number) => `${Math.floor(share * 100)}% free`,
    none: 'None left',
    steady: 'For years',
    days: (days: number) => (days < 1 ? 'Less than a day' : counted(days, 'day')),
    used: (used: number) => `${bytes(used)} used. The quota is unknown.`,
    usedOf: (used: number, quota: number) => `${bytes(used)} of ${bytes(quota)} used.`,
    file: (file: number, quota: number, used: number) =>
      `The database size is ${bytes(file)} of ${bytes(quota)}, with ${bytes(used)} in use. Reclaim space to shrink it.`,
    roomFor: (orders: number) => `That leaves room for up to ${counted(orders, 'order')}.`,
    growth: (perDay: number) =>
      perDay <= 0 ? 'Usage is stable.' : `Usage is growing by ${bytes(perDay)} a day.`,
  },
  backup: {
    question: 'Last backup?',
    none: 'Never',
    failing: {
      says: 'The last backup failed or could not be verified',
      next: 'See the Backups page for details.',
    },
    noneWhy: 'There is no verified backup',
    old: 'The last verified backup is more than a day old',
    next: 'Take a backup now. You can keep selling.',
    soon: 'Not yet',
    soonWhy: (at: string) => `The next automatic backup is at ${at}.`,
    evidence: (at: string, size: number, onStick: string | undefined) =>
      `${at}, ${bytes(size)}, verified. ${onStick ? `Last off-site backup: ${onStick}.` : 'No off-site backup yet.'}`,
    stickDue: {
      says: 'There has been no off-site backup for a week',
      next: 'A fire could destroy all your data. Save a backup to a USB drive and keep it off site.',
    },
  },

  dataErrors: {
    says: (count: number) => `The last check found ${counted(count, 'error')} in the venue’s data`,
    next: {
      proof: 'The integrity check lists each error and how to fix it. Run it again afterwards.',
      backup:
        'As a result, the latest backup is not verified. Run the integrity check to see each error and how to fix it.',
    },
  },

  toDo: 'Action needed',
  startNext: 'Once restarted, it will catch up with the other nodes. No sales will be lost.',
  startAgain: (node: string) => `Restart ${node}`,
  spaceEnds: {
    says: (days: number) =>
      `At this rate, the venue’s storage will be full in ${counted(Math.max(1, days), 'day')}`,
    little: (share: number) =>
      `${share < 0.01 ? 'Less than 1' : `Only ${Math.floor(share * 100)}`}% of the venue’s storage is free`,
    makeRoom:
      'Reclaim space. If more than half is in use, this also doubles the quota. No sales are deleted, and you can keep selling.',
    makeRoomLater:
      'Reclaim space under Maintenance at a quiet time, because sales will pause without a spare node. No sales are deleted.',
    makeRoomWithAll: 'Reclaim space as soon as all nodes are reachable. No sales are deleted.',
    freeDisk: 'The disk is running out of space. Delete or move files on this computer.',
    raiseQuota: 'Ask your etcd administrator to raise the quota.',
  },
  disk: {
    says: (free: number) =>
      free < 1e6 ? 'This computer’s disk is full' : `Only ${bytes(free)} is free on this computer’s disk`,
    next: 'Delete or move files now. Sales can stop when the disk is full.',
  },
  clocks: {
    wrong: (terminalId: string, aheadMs: number) =>
      `The clock on ${terminalId} is ${duration(Math.abs(aheadMs))} ${aheadMs < 0 ? 'slow' : 'fast'}`,
    wrongNext:
      'Its logs show the wrong time, and so do its sales if it runs version 0.11.0 or older. Set that computer to update its clock automatically.',
    differ: (terminalId: string, aheadMs: number) =>
      `The clocks on this till and ${terminalId} differ by ${duration(Math.abs(aheadMs))}`,
    differNext:
      'Sales may be recorded with the wrong time. Check both against a phone, and set the incorrect clock to update automatically.',
  },
  date: {
    says: 'The date is in doubt',
    toDo: 'Nothing is erased or expires by date until the clock is corrected or an admin confirms the date below the top bar.',
    question: (moment: string) => `Is it really ${moment}?`,
    jumped: 'The computer’s clock has jumped.',
    lastUsed: (day: string) => `The last known date is ${day}.`,
    next: 'If the date is wrong, correct the computer’s clock. If it is right, ask an admin to confirm it.',
    adminNext: 'If the date is wrong, correct the computer’s clock. If it is right, confirm it.',
    uses: (moment: string) => `For this till, it is ${moment}.`,
    inUse: 'Check it before you sell, because sales keep this date.',
    correctThat: 'Correct that clock in the computer’s settings, or call an admin.',
    correctEither: 'Check both clocks against a phone and correct the one that is wrong.',
    paused: 'You can keep selling, but automatic deletion is paused.',
    confirm: 'Confirm date',
    consequence:
      'Check the date, including the year, against a phone. Once you confirm it, customer data, backups and reservations that are too old by this date are removed for good.',
    confirmDay: (day: string) => `Confirm ${day}`,
    cancel: 'Cancel',
  },
  ownDisk: {
    'disk-full': {
      says: 'This computer’s disk is full',
      next: 'Delete or move files on this computer. Sales will then resume automatically.',
    },
    'disk-failed': {
      says: 'This computer cannot write to its disk',
      next: 'The disk is read-only or damaged. Restart the computer and have the disk checked.',
    },
  },
  computers: {
    down: (names: readonly string[]) =>
      `${listOf(names)} ${isOne(names.length) ? 'is' : 'are'} not storing new sales`,
    downNext: 'Check the power and the network connection. The diagram below shows each computer’s state.',
    twoVoters: {
      says: 'Only two voting nodes are left',
      next: 'Keep both computers on, and invite a third.',
    },
  },
  notSaving: {
    says: 'The nodes are reachable but are not saving sales',
    next: 'Check their disks, as one may be failing or overloaded. Sales will resume automatically once writes succeed.',
  },
  missing: {
    says: (n: number) => `${counted(n, 'sale is', 'sales are')} missing from the cluster`,
    next: 'Customers already have these tickets. Their seats are blocked until you decide what to do.',
  },
  conflicts: {
    says: (n: number) => `${counted(n, 'change')} could not be recovered after the restore`,
    next: 'The affected records may be locked until you resolve the conflicts.',
  },
  secondCluster: {
    says: 'A second cluster of this venue is running',
    next: 'Click “Choose which to keep…” above. The one that you do not keep will stop selling and rejoin.',
  },
  notCompared: {
    says: (tills: readonly string[]) => `Seats sold at ${listOf(tills)} may appear to be available`,
    next: 'The most recent sales made there may be missing. See the Backups page for how to recover them.',
  },
  didNotHelp: 'That did not fix the problem.',
  atInviter:
    'The nodes run on the till that invited this one. Open Cluster → Health on that till to fix this.',
  onlyRoot: 'This till does not have permission to do this. Ask your cluster administrator.',

  nodes: 'Nodes',
  columns: {
    node: 'Node',
    role: 'Role',
    health: 'Health',
    index: 'Raft index',
    lag: 'Lag',
    database: 'Database',
    roundTripMs: 'Round trip',
    fsyncMs: 'Disk sync',
    version: 'Version',
  },
  explained: (limitMs: number) =>
    `Lag is the number of changes that a node has yet to apply. A disk sync (p99) above ${duration(limitMs)} triggers a warning.`,
  roles: { leader: 'leader', follower: 'follower', learner: 'learner' } satisfies Record<
    NonNullable<ClusterNode['role']>,
    string
  >,
  states: {
    well: 'healthy',
    silent: 'unreachable',
    pausing: 'paused',
    look: 'warning',
    copying: 'copying',
    waiting: 'waiting',
    stopped: 'stopped',
    full: 'full',
    corrupt: 'corrupt',
    unknown: 'unknown',
  },
  term: (term: number) => `term ${count(term)}`,
  since: (at: string) => `since ${at}`,
  notAsked: 'This till cannot measure nodes that are not listed under Cluster connection.',
  notReported: 'Figures are unknown if a node does not report them to this till.',
  ofQuota: (quota: number) => `of ${bytes(quota)}`,
  unknown: 'unknown',
  none: '–',

  history: {
    title: 'Latency and sales',
    ranges: { 10: '10 min', 60: '1 hour' },
    latency: 'Slowest write',
    sales: 'Sales',
    salesPer: { 10: 'Sales per 10 seconds, all tills', 60: 'Sales per minute, all tills' },
    noWrite: 'none confirmed',
    leaderChange: 'Leader change',
    newLeader: (node: string) => `New leader: ${node}`,
    outage: 'Outage',
    time: 'Time',
    events: 'Events',
    now: 'now',
  },

  events: {
    title: 'Event history',
    list: 'Events, newest first',
    empty: 'No warnings.',
    all: 'All',
    notifyMe: 'Enable desktop notifications',
    warnings: 'Warnings',
  },
  happened: {
    'quorum-lost': ({ closedTill }) =>
      `Sales stopped: ${closedTill ? `${closedTill} was closed` : 'quorum lost'}`,
    'quorum-back': ({ lastedMs }) => `Quorum was restored${lasted(lastedMs)}`,
    leader: ({ node = '' }) => `${node} is now the leader`,
    'node-silent': ({ node = '' }) => `${node} is unreachable`,
    'node-back': ({ node = '', lastedMs }) => `${node} is reachable again${lasted(lastedMs)}`,
    joined: ({ node = '' }) => `${node} joined the cluster`,
    left: ({ node = '' }) => `${node} left the cluster`,
    found: ({ node = '', finding }) => (finding ? findingSentence(finding, [node]) : ''),
    mended: ({ node = '', lastedMs }) => `${node} is healthy again${lasted(lastedMs)}`,
    'computer-joined': ({ node = '' }) => `Computer ${node} was added`,
    'now-main': ({ node = '' }) => `${node} is now the primary`,
    'now-voter': ({ node = '' }) => `${node} is now a voting node`,
    'now-copy': ({ node = '' }) => `${node} is now the standby`,
    'now-till': ({ node = '' }) => `${node} is now a till only`,
    'node-failed': ({ node = '' }) => `${node} is running but cannot use its data`,
    drill: ({ node = '' }) => `The node on ${node} was stopped for a drill`,
    'shut-out': ({ node = '' }) => `An admin revoked access for ${node}`,
    'took-over': ({ node = '', by }) =>
      by ? `${by} started a failover to ${node}` : `A failover to ${node} was started`,
    'till-started': ({ lastedMs }) =>
      `This till started${lastedMs === undefined ? '' : ` after being off for ${duration(lastedMs)}`}`,
    'till-closed': () => 'This till was closed',
    restored: ({ by = '' }) => `${by} restored a backup`,
    'recovery-began': () => 'Sales were paused to recover recent changes',
    'recovery-ended': ({ lastedMs }) => `Recovery finished${lasted(lastedMs)}`,
    'store-full': () => 'Sales stopped: the database is full',
    'store-has-room': ({ lastedMs }) => `Space is available again${lasted(lastedMs)}`,
    'making-room': () => 'An admin started reclaiming space',
    'node-pauses': ({ node = '' }) => `${node} paused as planned`,
    'new-limit': ({ figure = 0 }) => `The database quota is now ${bytes(figure)}`,
    'errors-found': ({ figure = 0 }) => `A check found ${counted(figure, 'error')} in the data`,
    'room-made': () => 'Space was reclaimed',
    'room-not-made': () => 'Space could not be reclaimed. No sales were lost',
    'till-cut-off': () => 'This till crashed or lost power within a minute of this time',
  } satisfies Record<ClusterEvent['is'], (event: ClusterEvent) => string>,
}
