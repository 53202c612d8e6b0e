import type { TerminalStatus } from '../../base/system-contract'
import { count, duration, isOne } from './format'

/** What the shell around the screens says. */
export const appText = {
  help: 'Help',
  newerVersion: (version: string) => `Version ${version} is available`,
  screens: {
    organiser: 'My events',
    counter: 'Counter',
    seasons: 'Season ticket',
    tonight: 'Tonight',
    orders: 'Orders',
    customers: 'Customers',
    drawer: 'Drawer',
    reports: 'Reports',
    manage: 'Manage',
    cluster: 'Cluster',
    admin: 'Admin',
  },
  navigation: 'Screens',
  findOrDo: 'Find or do…',
  keySheet: {
    title: 'Keys',
    close: 'Close the list of keys',
    or: 'or',
    map: 'On the map, Shift and a click takes all seats from the last one on; Shift and a drag takes a rectangle of seats.',
    scanner: 'A barcode scanner needs no key: a code scanned on any screen opens its order.',
    help: 'The manual is under Help, in the menu with your name.',
  },
  scans: {
    severalOrders: (code: string) =>
      `Several orders have ${code} as their number or barcode. Press Ctrl+K and type it, to choose one.`,
    opensNothing: (code: string) =>
      `The code ${code} is not known here. Scan a ticket, a receipt or a gift card from this venue, or find the order with Ctrl+K.`,
    noCard: (code: string) => `No gift card or voucher here has the code ${code}.`,
    part: 'The code is not known here, or only a part of it arrived. Scan it again.',
    several: 'Several codes arrived at once. Cover the others, and scan one.',
    product: (code: string) =>
      `${code} looks like the barcode of a product, and is not known here. If it is a ticket, find its order with Ctrl+K.`,
    gift: (sum: string) => `This gift card has ${sum} left. To pay with it, scan it during the sale.`,
    voucher: (code: string) => `${code} is a voucher. To use it, scan it during the sale.`,
    test: 'This is the test ticket. The scanner works.',
    failed: (code: string, what: string) => `The code ${code} could not be looked up. ${what}`,
    tookLong: 'The screen took too long to open.',
    keysForgotten: 'Keys pressed since then did nothing.',
    dismiss: 'Dismiss',
  },
  skipToScreen: 'Skip to the screen',
  terminal: 'This till',

  phase: {
    starting: 'Starting',
    'kept-out': 'Shut out',
    selling: 'Ready to sell',
    electing: 'One moment',
    'no-quorum': 'Stopped',
    full: 'Full',
    corrupt: 'Stopped',
    refused: 'Not allowed',
    'disk-full': 'Disk full',
    'disk-failed': 'Disk fails',
    recovering: 'Recovering',
    stale: 'Catching up',
  } satisfies Record<TerminalStatus['phase'], string>,
  chip: {
    computers: (answering: number, all: number) => `${answering} of ${all} computers`,
    disconnected: 'Not connected',
    tell: 'Tell an admin',
    label: 'Whether this house can sell',
  },
  /** What sellers see instead of the list of nodes. */
  well: {
    title: 'This till',
    well: 'Everything works.',
    warned: 'You can go on selling. Something behind the scenes needs an admin: tell them when you can.',
    stopped: 'It cannot sell at the moment. The line above says why, and it goes on by itself.',
  },
  nodes: {
    title: 'Nodes of the cluster',
    computers: 'Computers that keep the data',
    leader: 'leader',
    answers: 'answers',
    silent: 'does not answer',
    confirmation: 'Confirmation of a write',
    milliseconds: (ms: number) => `${milliseconds(ms)}`,
    confirmationNone: 'not measured yet',
    revision: 'Revision',
    synced: 'Last updated',
    warnings: 'An admin should check',
    none: 'No nodes known yet.',
  },

  clocks: {
    /** @param aheadMs below zero: it is behind */
    wrong: (terminalId: string, aheadMs: number) =>
      aheadMs < 0
        ? `The clock of ${terminalId} is ${duration(-aheadMs)} behind. It releases expired reservations that much later.`
        : `The clock of ${terminalId} is ${duration(aheadMs)} ahead.`,
    differ: (terminalId: string, aheadMs: number) =>
      `The clocks of this till and ${terminalId} differ by ${duration(Math.abs(aheadMs))}`,
    own: (aheadMs: number) =>
      `This till’s clock is ${duration(Math.abs(aheadMs))} ${aheadMs < 0 ? 'behind' : 'ahead'}`,
    ownNext:
      'You can keep selling, but its sales are recorded at the wrong time. Set the time in this computer’s settings, or call an admin.',
    differNext:
      'You can keep selling, but one of the two records its sales at the wrong time. Compare both with a phone, and set the wrong one right.',
  },

  alerts: {
    title: 'Box office',
    stopped: 'Selling has stopped.',
    goesOn: 'You can sell again.',
    silent: (node: string, sells: boolean) =>
      `${node} does not answer.${sells ? ' You can keep selling.' : ''}`,
    back: (node: string) => `${node} answers again.`,
    dismiss: 'Dismiss',
  },

  disconnected: {
    title: 'Not connected to the till',
    body: (since: string) => `Since ${since}. Reconnecting; what you see may be out of date.`,
    hint: 'If the application was closed, start it again. If it does not start, look for emergency packs in its data folder, under “packs”.',
  },
  noQuorum: {
    title: (answering: number, all: number) =>
      answering === 0
        ? 'Selling is stopped: no node answers'
        : `Selling is stopped: only ${count(answering)} of ${count(all)} nodes ${isOne(answering) ? 'answers' : 'answer'}`,
    unreachable: 'Selling is stopped: the house’s data cannot be reached',
    /** Enough nodes answer health checks, but no write is confirmed. */
    titleUnconfirmed: 'Selling is stopped: sales are not confirmed in time',
    since: (at: string) => `Since ${at}.`,
    missing: 'Missing:',
    needed: (needed: number) =>
      `${isOne(needed) ? 'One is' : `${numerals[needed] ?? count(needed)} are`} needed.`,
    resumes: 'Selling then resumes by itself.',
    promise: 'Nothing sold is lost, and selling resumes by itself.',
    closed: (terminalId: string) => `Selling is stopped: ${terminalId} was closed`,
    startAgain: (terminalId: string) =>
      `All tills sell through the application on ${terminalId}: start it there again.`,
    runsAt: (terminalId: string) =>
      `All tills sell through the application on ${terminalId}: check that it is open there, and that this computer is connected.`,
  },
  shutOut: {
    title: 'Selling is stopped: an admin shut this till out',
    body: (since: string) =>
      `Since ${since}. What it sold stays sold. An admin can let it in again with a new code from the main computer, under Cluster → Tills.`,
    enter: 'Enter a code',
  },
  /** Follows "since". */
  atLeast: (time: string) => `at least ${time}`,
  'making-room': {
    title: 'One moment: an admin is making room in the storage',
    body: (since: string) =>
      `Selling has waited since ${since}, and resumes by itself. Leave the till running.`,
  },
  full: {
    title: 'Selling is stopped: the house’s storage is full',
    body: (since: string) =>
      `Since ${since}. No sale was lost. An admin presses “Make room now” under Cluster → Health. Once there is room, selling resumes by itself.`,
  },
  corrupt: {
    title: 'Selling is stopped: stored data is damaged',
    body: (since: string) =>
      `Since ${since}. Everything sold is safe. An admin replaces the damaged part under Cluster → Maintenance.`,
  },
  refused: {
    title: 'Selling is stopped: this till is not allowed to save',
    body: (since: string) =>
      `Since ${since}. Its account or certificate is no longer accepted. An admin fixes that under Cluster → Access; selling then resumes by itself.`,
  },
  'disk-full': {
    title: 'Selling is stopped: this computer’s disk is full',
    body: (since: string) =>
      `Since ${since}. Delete or move files on this computer; selling then resumes by itself.`,
  },
  'disk-failed': {
    title: 'Selling is stopped: this computer’s disk saves nothing',
    body: (since: string) =>
      `Since ${since}. It is read-only or damaged. Restart the computer, and have its disk checked.`,
  },
  recovering: {
    title: 'One moment: the house is recovering',
    body: (since: string) =>
      `Since ${since}. The tills are bringing back the latest changes. Selling resumes by itself.`,
  },
  stale: {
    title: 'What you see may be out of date',
    body: (at: string) =>
      `Last updated at ${at}, reloading now. Every sale is still checked before it goes through.`,
    bodyUnknown: 'Reloading now. Every sale is still checked before it goes through.',
  },

  notifications: { title: 'Notifications', markRead: 'Mark as read' },
  cashierChange: {
    title: 'Change cashier',
    who: 'Cashier (↑ ↓)',
    confirm: 'Take over',
    nobody:
      'No other cashier has a PIN yet. Each sets one under her name, at “Your PIN”. Managers sign in with their password.',
    pinUse: 'With it you take a till over from a colleague, without your password.',
  },
  menu: {
    label: (name: string) => `${name}: appearance and sign-out`,
    theme: 'Appearance',
    themes: { light: 'Light', dark: 'Dark', system: 'Same as computer' },
    password: 'Change password',
    pin: 'Your PIN',
    training: 'Training',
    demoBar: 'Show the demonstration’s bar',
    endDemo: 'End the demo',
    signOut: 'Sign out',
  },

  crash: {
    title: 'This screen has stopped working',
    body: 'The rest of the application still works, and no sale is affected.',
    details: 'Details',
    again: 'Open it again',
  },
  noKey: {
    title: 'This page needs its full address',
    body: 'The address contains a key, so that nobody else can sell on this till.',
  },
  foreignKey: {
    title: 'This address does not open this till',
    body: 'Its key is an old one, or another till’s. If a sale was under way on this page, its till’s own window says what became of it.',
  },
  rightAddress:
    'Use the window that the application opened, or copy the whole address it printed, including everything after the question mark.',
  noScreens: {
    title: (role: string) => `There is nothing here for the role ${role}`,
    body: 'This screen is for staff and promoters. Customers sign in at the audience’s window.',
  },
  connecting: { title: 'Connecting to the till' },
}

/** A sentence does not begin with a figure. */
const numerals: Record<number, string> = { 2: 'Two', 3: 'Three', 4: 'Four', 5: 'Five' }

function milliseconds(ms: number): string {
  return `${ms < 10 ? Math.max(ms, 0.1).toFixed(ms < 1 ? 1 : 0) : count(Math.round(ms))} ms`
}
