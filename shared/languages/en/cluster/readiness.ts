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
    ? `${counted(names.length, 'copy', 'copies')} of the house’s data`
    : names.length > 3
      ? `${names.slice(0, 3).join(', ')} and ${count(names.length - 3)} more`
      : names.join(', ')
const gigabytes = ({ figure = 0 }: ReadinessFinding) =>
  `${(figure / 1_000_000_000).toFixed(figure < 1e10 ? 1 : 0)} GB`
const namesOne = ({ names = [] }: ReadinessFinding) => names.length === 1

const printerStates: Record<string, string> = {
  off: 'The printer is off, or its cable is out',
  'no-printer': 'What answers at the printer’s address is not a receipt printer',
  'out-of-paper': 'The printer has no paper',
  'cover-open': 'The printer’s cover is open',
  gone: 'The computer no longer lists the printer',
  stopped: 'The printer is paused in the computer’s settings',
  refused: 'The printer takes no jobs',
  'needs-desktop': 'Only the desktop application prints on this till’s printer',
  'paper-low': 'The printer is almost out of paper',
}

const diskStates: Record<string, { says: string; next: string }> = healthText.ownDisk

const stoppedStates: Record<string, { says: string; next: string }> = {
  'kept-out': {
    says: 'Nothing can be sold here: this till was shut out',
    next: 'An admin creates a new code on the main computer.',
  },
  'no-quorum': {
    says: 'Nothing can be sold: sales are not confirmed',
    next: 'An admin finds out what is wrong, and what helps, under Cluster → Health.',
  },
  full: {
    says: 'Nothing can be sold: the house’s storage is full',
    next: 'An admin presses “Make room now” under Cluster → Health.',
  },
  corrupt: {
    says: 'Nothing can be sold: stored data is damaged',
    next: 'An admin replaces it under Cluster → Maintenance.',
  },
  'disk-full': {
    says: 'Nothing can be sold here: this computer’s disk is full',
    next: healthText.ownDisk['disk-full'].next,
  },
  'disk-failed': {
    says: 'Nothing can be sold here: this computer’s disk saves nothing',
    next: healthText.ownDisk['disk-failed'].next,
  },
  recovering: {
    says: 'Nothing can be sold for a moment: the house is recovering',
    next: healthText.canSell.recovering,
  },
  refused: {
    says: 'Nothing can be sold: this till is not allowed to save',
    next: 'An admin checks its account and certificate under Cluster → Access.',
  },
}

const checks: Record<ReadinessCheck, CheckText> = {
  selling: {
    // There is no measurement until the first heartbeat has returned.
    ready: ({ figure = 0 }) =>
      figure === 0 ? 'Sales are confirmed' : `A sale is confirmed in ${count(figure)} ms`,
    wrong: ({ figure = 0, state = '' }) =>
      stoppedStates[state]?.says ?? `It takes ${count(figure)} ms to confirm a sale`,
    next: ({ state = '' }) =>
      stoppedStates[state]?.next ?? 'An admin finds out what slows it down under Cluster → Health.',
    unanswered: 'The house’s data cannot be reached: nothing can be sold',
  },
  nodes: {
    ready: ({ figure = 0 }) =>
      isOne(figure) ? 'The house’s data can be reached' : `Every sale is saved ${count(figure)} times`,
    wrong: finding =>
      finding.state === 'two'
        ? 'Only two computers have a vote, and both must be on'
        : finding.state === 'no-address'
          ? `This till has no address for ${listed(finding)}`
          : `${listed(finding)} ${namesOne(finding) ? 'does' : 'do'} not answer`,
    next: ({ state }) =>
      ({
        'no-address': 'An admin adds it under Cluster → Access. Until then, this till depends on the others.',
        copy: 'Switch it on. Until then, new sales are only on the main computer.',
        two: 'An admin invites a third under Cluster → Health, or makes one of them the main computer.',
      })[state ?? ''] ??
      'If its computer is off, switch it on. Otherwise let an admin look under Cluster → Health: the next failure may stop selling.',
    unanswered: 'Whether the house’s data can be reached is not known',
  },
  disks: {
    ready: ({ figure = 0, state }) =>
      state === 'unknown'
        ? 'How fast the disks are is not known to this till'
        : `The disks save a change in ${duration(figure)} or less`,
    wrong: finding =>
      `The ${namesOne(finding) ? 'disk' : 'disks'} of ${listed(finding)} took up to ${duration(finding.figure ?? 0)} to save a change`,
    next: 'Sales wait for it. Stop whatever else writes to that disk, such as an update or a copy.',
    unanswered: 'The disks could not be checked',
  },
  space: {
    ready: ({ figure = 0, state }) =>
      state === 'unknown'
        ? 'How much storage the house has left is not known to this till'
        : `${Math.floor((1 - figure) * 100)} % of the house’s storage is free`,
    wrong: ({ figure = 0, state }) =>
      state === 'disk'
        ? 'This computer’s disk leaves too little space for sales'
        : state === 'ends'
          ? healthText.spaceEnds.says(figure)
          : figure >= 1
            ? 'The house’s storage is full'
            : healthText.spaceEnds.little(1 - figure),
    next: ({ figure = 0, state }) =>
      state === 'disk'
        ? healthText.disk.next
        : state === 'ends' || figure >= 1
          ? 'An admin sees what to do under Cluster → Health.'
          : 'An admin makes room under Cluster → Maintenance. Selling stops when it is full.',
    unanswered: 'The house’s storage could not be checked',
  },
  picture: {
    ready: () => 'This till shows every change at once',
    wrong: () => 'What this till shows is out of date',
    next: ({ is }) =>
      is === 'unanswered'
        ? 'It catches up by itself when the connection is back.'
        : 'Check its network cable. If this lasts longer than a minute, restart the till.',
    unanswered: 'What this till shows may be out of date',
  },
  clocks: {
    ready: () => 'The clocks of all tills agree',
    wrong: finding =>
      `The ${namesOne(finding) ? 'clock of' : 'clocks of'} ${listed(finding)} ${namesOne(finding) ? 'differs' : 'differ'} from the others`,
    next: 'Turn on automatic time in the computers’ system settings.',
    unanswered: 'The clocks could not be compared',
  },
  backups: {
    ready: ({ figure = 0 }) => `The last verified backup is ${duration(figure)} old`,
    wrong: ({ figure = 0, state }) =>
      state === 'failing'
        ? 'The last backup or its check failed'
        : state === 'none'
          ? 'There is no verified backup'
          : `The last verified backup is ${duration(figure)} old`,
    next: 'An admin takes one under Cluster → Backups. This does not stop selling.',
    unanswered: 'The backups could not be checked',
  },
  missing: {
    ready: () => 'No sale that the tills know of is missing',
    wrong: finding =>
      [
        finding.names?.length && `${listed(finding)} ${namesOne(finding) ? 'is' : 'are'} missing`,
        finding.figure && healthText.conflicts.says(finding.figure),
      ]
        .filter(Boolean)
        .join('. '),
    next: ({ figure }) =>
      figure
        ? 'An admin decides under Cluster → Backups.'
        : 'The customers keep their places. An admin recovers the sales under Cluster → Backups.',
    unanswered: 'Whether sales are missing could not be checked',
  },
  tills: {
    ready: () => 'No till is awaited after a restore',
    wrong: finding => `Places sold at ${listed(finding)} may look free`,
    next: finding =>
      finding.state === 'given-up'
        ? 'Enter those sales again from paper. Cluster → Backups has the steps.'
        : `Sales may be missing. Only ${namesOne(finding) ? 'that till knows' : 'those tills know'} what was sold. Cluster → Backups says how they come back.`,
    unanswered: 'Whether other tills lost sales could not be checked',
  },
  events: {
    ready: ({ figure = 0 }) =>
      figure === 0
        ? 'No event begins within 24 hours'
        : `Sales are open for ${isOne(figure) ? 'the event' : `all ${count(figure)} events`} of the next 24 hours`,
    wrong: finding => `${listed(finding)} ${namesOne(finding) ? 'begins' : 'begin'} soon and cannot be sold`,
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
          ? 'This till has no open shift, and takes no cash'
          : `The shift of drawer ${figure} is over`,
    next: ({ state }) => (state === 'numbers' ? paperNumbersText.due.next : 'Open a shift under Drawer.'),
    unanswered: 'This till’s shift could not be checked',
  },
  unclosed: {
    ready: () => 'Every shift of earlier days is closed',
    wrong: finding => `An earlier day’s shift is not closed: drawer ${listed(finding)}`,
    next: 'Count and close it under Drawer. This does not stop selling.',
    unanswered: 'The earlier shifts could not be checked',
  },
  printer: {
    ready: ({ state }) =>
      state === 'none' ? 'This till has no printer: tickets open as documents' : 'The printer is ready',
    wrong: ({ state = '' }) => printerStates[state] ?? 'The printer does not print',
    next: 'Fix it, then print a test page under Manage → This till.',
    unanswered: 'The printer does not answer',
  },
  cards: {
    ready: () => 'Card payments are taken on the card terminal',
    wrong: () => 'Card payments are only simulated: no money moves',
    next: 'Choose the real card terminal under Manage → This till before you take the first card.',
    unanswered: 'The card terminal could not be checked',
  },
  disk: {
    ready: finding => `${gigabytes(finding)} are free on this computer`,
    wrong: finding =>
      diskStates[finding.state ?? '']?.says ?? `Only ${gigabytes(finding)} are free on this computer`,
    next: ({ state = '' }) => diskStates[state]?.next ?? 'Delete or move files: a full disk stops the till.',
    unanswered: 'This computer’s disk does not answer',
  },
  values: {
    ready: () => 'Everything that is stored can be read',
    wrong: ({ figure = 0, state }) =>
      state === 'errors' ? healthText.dataErrors.says(figure) : `${counted(figure, 'value')} cannot be read`,
    next: ({ state }) =>
      `An admin finds them under ${state === 'errors' ? 'Cluster → Proof' : 'Admin → Unreadable values'}.`,
    unanswered: 'The values could not be checked',
  },
  mail: {
    ready: ({ state }) => (state === 'none' ? 'The house sends no e-mail' : 'E-mails go out'),
    wrong: ({ state }) =>
      state === 'no-till' ? 'No till that sends e-mail is running' : 'E-mails have to wait',
    next: 'Manage → Outbox says what helps. This does not stop selling.',
    unanswered: 'The outbox could not be checked',
  },
  reports: {
    ready: () => 'The reports are available',
    wrong: () => 'The reports cannot be read',
    next: 'Open Reports and rebuild them there. Selling does not depend on them.',
    unanswered: 'The reports do not answer',
  },
}

export const readinessText = {
  ask: 'Ready to open the doors?',
  looking: 'Checking everything',
  yes: 'Yes, the doors can open',
  mind: 'Yes, but check this',
  no: 'Not yet',
  again: 'Check again',
  checks,
}
