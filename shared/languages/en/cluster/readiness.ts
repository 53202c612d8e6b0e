import type { ReadinessCheck, ReadinessFinding } from '../../../cluster/readiness-contract'
import { paperNumbersText } from '../backups/left-open'
import { count, counted, duration, isOne } from '../format'
import { healthText } from './health'

/** The sentences for one check: its results, and what to do. */
export interface CheckText {
  ready(finding: ReadinessFinding): string
  wrong(finding: ReadinessFinding): string
  next: string | ((finding: ReadinessFinding) => string)
  /** Shown when the check timed out. */
  unanswered: string
}

const listed = ({ names = [], isNameless }: ReadinessFinding) =>
  isNameless
    ? `${counted(names.length, 'copy', 'copies')} of the venue’s data`
    : names.length > 3
      ? `${names.slice(0, 3).join(', ')} and ${count(names.length - 3)} more`
      : names.join(', ')
const gigabytes = ({ figure = 0 }: ReadinessFinding) =>
  `${(figure / 1_000_000_000).toFixed(figure < 1e10 ? 1 : 0)} GB`
const namesOne = ({ names = [] }: ReadinessFinding) => names.length === 1

const printerStates: Record<string, string> = {
  off: 'The printer is switched off or unplugged',
  'no-printer': 'The device at the printer’s address is not a receipt printer',
  'out-of-paper': 'The printer is out of paper',
  'cover-open': 'The printer cover is open',
  gone: 'The printer is no longer installed on this computer',
  stopped: 'The printer is paused in the computer’s settings',
  refused: 'The printer is not accepting jobs',
  'needs-desktop': 'This till’s printer only works with the desktop application',
  'paper-low': 'The printer is almost out of paper',
}

const diskStates: Record<string, { says: string; next: string }> = healthText.ownDisk

const stoppedStates: Record<string, { says: string; next: string }> = {
  'kept-out': {
    says: 'This till cannot sell because its access has been revoked',
    next: 'An admin can create a new invitation code on the primary computer.',
  },
  'no-quorum': {
    says: 'Sales have stopped because they cannot be confirmed',
    next: 'An admin can check Cluster → Health.',
  },
  full: {
    says: 'Sales have stopped because the venue’s storage is full',
    next: 'An admin can press “Reclaim space now” under Cluster → Health.',
  },
  corrupt: {
    says: 'Sales have stopped because stored data is damaged',
    next: 'An admin can replace the damaged copy under Cluster → Maintenance.',
  },
  'disk-full': {
    says: 'This till cannot sell because its disk is full',
    next: healthText.ownDisk['disk-full'].next,
  },
  'disk-failed': {
    says: 'This till cannot sell because it cannot write to its disk',
    next: healthText.ownDisk['disk-failed'].next,
  },
  recovering: {
    says: 'Sales are paused while the system recovers',
    next: healthText.canSell.recovering,
  },
  refused: {
    says: 'This till cannot sell because it does not have permission to save sales',
    next: 'An admin can check the till’s account and certificate under Cluster connection.',
  },
}

const checks: Record<ReadinessCheck, CheckText> = {
  selling: {
    // There is no measurement until the first heartbeat has returned.
    ready: ({ figure = 0 }) =>
      figure === 0 ? 'Sales are going through' : `Sales are confirmed in ${count(figure)} ms`,
    wrong: ({ figure = 0, state = '' }) =>
      stoppedStates[state]?.says ?? `It takes ${count(figure)} ms to confirm a sale`,
    next: ({ state = '' }) =>
      stoppedStates[state]?.next ?? 'An admin can look for the cause under Cluster → Health.',
    unanswered: 'Sales have stopped because the venue’s data cannot be reached',
  },
  nodes: {
    ready: ({ figure = 0, state }) =>
      isOne(figure)
        ? 'The venue’s data is accessible'
        : `${count(figure)} copies of every sale are saved${state === 'together' ? ', all on one computer' : ''}`,
    wrong: finding =>
      finding.state === 'two'
        ? 'Sales depend on two computers, and both must stay on'
        : finding.state === 'no-address'
          ? `This till has no address for ${listed(finding)}`
          : `${listed(finding)} ${namesOne(finding) ? 'is' : 'are'} not responding`,
    next: ({ state }) =>
      ({
        'no-address':
          'An admin can add the address under Cluster connection. Until then, this till relies on the other copies of the data.',
        copy: 'Switch that computer on. Until then, new sales are saved only on the primary computer.',
        two: 'An admin can invite a third computer under Cluster → Health, or make one of the two the primary.',
      })[state ?? ''] ??
      'If that computer is off, switch it on. Otherwise, an admin can check Cluster → Health. Another failure could stop sales.',
    unanswered: 'The connection to the venue’s data could not be checked',
  },
  disks: {
    ready: ({ figure = 0, state }) =>
      state === 'unknown'
        ? 'This till cannot measure disk speed'
        : `Changes are saved to disk in ${duration(figure)} or less`,
    wrong: finding =>
      `The ${namesOne(finding) ? 'disk' : 'disks'} for ${listed(finding)} took up to ${duration(finding.figure ?? 0)} to save a change`,
    next: 'This slows down sales. Stop anything else that is using the disk, such as an update or a file transfer.',
    unanswered: 'The disks could not be checked',
  },
  space: {
    ready: ({ figure = 0, state }) =>
      state === 'unknown'
        ? 'This till cannot see how much storage is left'
        : `${Math.floor((1 - figure) * 100)}% of the venue’s storage is free`,
    wrong: ({ figure = 0, state }) =>
      state === 'disk'
        ? 'This computer is running out of disk space for sales'
        : state === 'ends'
          ? healthText.spaceEnds.says(figure)
          : figure >= 1
            ? 'The venue’s storage is full'
            : healthText.spaceEnds.little(1 - figure),
    next: ({ figure = 0, state }) =>
      state === 'disk'
        ? healthText.disk.next
        : state === 'ends' || figure >= 1
          ? 'An admin can check Cluster → Health.'
          : 'An admin can reclaim space under Cluster → Maintenance. Sales will stop if the storage fills up.',
    unanswered: 'The venue’s storage could not be checked',
  },
  picture: {
    ready: () => 'This till is up to date',
    wrong: () => 'This till is showing out-of-date information',
    next: ({ is }) =>
      is === 'unanswered'
        ? 'It will update automatically when the connection is restored.'
        : 'Check its network cable. If this lasts longer than a minute, restart the till.',
    unanswered: 'This till may be showing out-of-date information',
  },
  clocks: {
    ready: () => 'All tills have the same time',
    wrong: finding =>
      `The ${namesOne(finding) ? 'clock on' : 'clocks on'} ${listed(finding)} ${namesOne(finding) ? 'differs' : 'differ'} from the others`,
    next: 'Set each computer to update its clock automatically.',
    unanswered: 'The clocks could not be compared',
  },
  backups: {
    ready: ({ figure = 0 }) => `The last verified backup is ${duration(figure)} old`,
    wrong: ({ figure = 0, state }) =>
      state === 'failing'
        ? 'The last backup failed or could not be verified'
        : state === 'none'
          ? 'There is no verified backup'
          : `The last verified backup is ${duration(figure)} old`,
    next: 'An admin can take a backup under Cluster → Backups. You can keep selling.',
    unanswered: 'The backups could not be checked',
  },
  missing: {
    ready: () => 'No sales are known to be missing',
    wrong: finding =>
      [
        finding.names?.length && `${listed(finding)} ${namesOne(finding) ? 'is' : 'are'} missing`,
        finding.figure && healthText.conflicts.says(finding.figure),
      ]
        .filter(Boolean)
        .join('. '),
    next: ({ figure }) =>
      figure
        ? 'An admin can resolve this under Cluster → Backups.'
        : 'The customers keep their seats. An admin can recover the sales under Cluster → Backups.',
    unanswered: 'The check for missing sales could not be completed',
  },
  tills: {
    ready: () => 'No tills are waiting to be reconnected after a restore',
    wrong: finding => `Seats sold at ${listed(finding)} may appear to be available`,
    next: finding =>
      finding.state === 'given-up'
        ? 'Re-enter those sales from your paper records. The steps are under Cluster → Backups.'
        : `Some sales may be recorded only on ${namesOne(finding) ? 'that till' : 'those tills'}. See Cluster → Backups for how to recover them.`,
    unanswered: 'The other tills could not be checked for lost sales',
  },
  events: {
    ready: ({ figure = 0 }) =>
      figure === 0
        ? 'There are no events in the next 24 hours'
        : `Sales are open for ${isOne(figure) ? 'the event' : `all ${count(figure)} events`} in the next 24 hours`,
    wrong: finding =>
      `${listed(finding)} ${namesOne(finding) ? 'starts soon but is' : 'start soon but are'} not on sale`,
    next: 'Open sales under Manage → Events.',
    unanswered: 'The events could not be checked',
  },
  shift: {
    ready: ({ state, figure }) =>
      state === 'none' ? 'This till takes cash without a shift' : `Drawer ${figure} is in this till`,
    wrong: ({ state, figure }) =>
      state === 'numbers'
        ? paperNumbersText.due.says
        : state === 'none'
          ? 'This till cannot take cash because no shift is open'
          : `The shift for drawer ${figure} has ended`,
    next: ({ state }) =>
      state === 'numbers' ? paperNumbersText.due.next : 'Start a shift under Cash drawer.',
    unanswered: 'This till’s shift could not be checked',
  },
  unclosed: {
    ready: () => 'All shifts from previous days are closed',
    wrong: finding => `A shift from a previous day has not been closed (drawer ${listed(finding)})`,
    next: 'Count and close it under Cash drawer. You can keep selling.',
    unanswered: 'Previous shifts could not be checked',
  },
  printer: {
    ready: ({ state }) =>
      state === 'none' ? 'This till has no printer, so tickets open on screen' : 'The printer is ready',
    wrong: ({ state = '' }) => printerStates[state] ?? 'The printer is not working',
    next: 'Fix the problem, then print a test page under Manage → This till.',
    unanswered: 'The printer is not responding',
  },
  cards: {
    ready: () => 'Card payments are taken on the card terminal',
    wrong: () => 'Card payments are simulated, so no cards will be charged',
    next: 'Select your real card terminal under Manage → This till before taking any card payments.',
    unanswered: 'The card terminal could not be checked',
  },
  disk: {
    ready: finding => `${gigabytes(finding)} is free on this computer`,
    wrong: finding =>
      diskStates[finding.state ?? '']?.says ?? `Only ${gigabytes(finding)} is free on this computer`,
    next: ({ state = '' }) =>
      diskStates[state]?.next ?? 'Delete or move some files. The till will stop if the disk fills up.',
    unanswered: 'This computer’s disk is not responding',
  },
  values: {
    ready: () => 'All stored data is readable',
    wrong: ({ figure = 0, state }) =>
      state === 'errors'
        ? healthText.dataErrors.says(figure)
        : `${counted(figure, 'stored value')} cannot be read`,
    next: ({ state }) =>
      `An admin can see the details under ${state === 'errors' ? 'Cluster → Integrity check' : 'Admin → Unreadable values'}.`,
    unanswered: 'The stored data could not be checked',
  },
  mail: {
    ready: ({ state }) => (state === 'none' ? 'Email is not set up' : 'No emails are delayed'),
    wrong: ({ state }) =>
      state === 'no-till' ? 'None of the tills that send email are running' : 'Emails are delayed',
    next: 'See Manage → Outbox for details. You can keep selling.',
    unanswered: 'The outbox could not be checked',
  },
  reports: {
    ready: () => 'Reports are available',
    wrong: () => 'Reports cannot be loaded',
    next: 'Open Reports to rebuild them. Sales are not affected.',
    unanswered: 'Reports are not responding',
  },
}

export const readinessText = {
  ask: 'Ready to open the doors?',
  looking: 'Running checks',
  yes: 'Yes, you can open the doors',
  mind: 'Yes, but check this',
  no: 'Not yet',
  again: 'Check again',
  checks,
}
