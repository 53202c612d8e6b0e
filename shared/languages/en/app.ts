import type { TerminalStatus } from '../../base/system-contract'
import { count, duration, isOne } from './format'

/** Text for the application shell around the screens. */
export const appText = {
  help: 'Help',
  newerVersion: (version: string) => `Version ${version} is available`,
  screens: {
    organiser: 'My events',
    counter: 'Counter',
    seasons: 'Season tickets',
    tonight: 'Front of house',
    orders: 'Orders',
    customers: 'Customers',
    drawer: 'Cash drawer',
    reports: 'Reports',
    manage: 'Manage',
    cluster: 'Cluster',
    admin: 'Admin',
  },
  navigation: 'Screens',
  search: 'Search…',
  keySheet: {
    title: 'Keyboard shortcuts',
    close: 'Close keyboard shortcuts',
    or: 'or',
    map: 'On the seating plan, Shift+click selects a range of seats and Shift+drag selects a block.',
    scanner: 'Scan a barcode on any screen to open its order.',
    help: 'For the manual, choose Help from the user menu.',
  },
  scans: {
    severalOrders: (code: string) =>
      `More than one order matches ${code}. Press Ctrl+K and search for it to choose the right one.`,
    opensNothing: (code: string) =>
      `The code ${code} was not recognised. Scan a ticket, a receipt or a gift card from this venue, or find the order with Ctrl+K.`,
    noCard: (code: string) => `There is no gift card or voucher with the code ${code}.`,
    part: 'The code was not recognised, or was only partly read. Scan it again.',
    several: 'Several codes were scanned at once. Cover the others and scan just one.',
    product: (code: string) =>
      `${code} was not recognised and looks like a product barcode. If it is a ticket, find its order with Ctrl+K.`,
    gift: (sum: string) => `This gift card has ${sum} left. To pay with it, scan it during the sale.`,
    voucher: (code: string) => `${code} is a voucher. To use it, scan it during the sale.`,
    test: 'This is the test ticket. The scanner works.',
    failed: (code: string, what: string) => `The code ${code} could not be looked up. ${what}`,
    tookLong: 'The screen took too long to open.',
    keysForgotten: 'Any keys you pressed in the meantime were ignored.',
    dismiss: 'Dismiss',
  },
  skipToScreen: 'Skip to main content',
  terminal: 'This till',

  phase: {
    starting: 'Starting',
    'kept-out': 'Access revoked',
    selling: 'Ready to sell',
    electing: 'One moment',
    'no-quorum': 'Stopped',
    full: 'Full',
    corrupt: 'Stopped',
    refused: 'Not allowed',
    'disk-full': 'Disk full',
    'disk-failed': 'Disk error',
    recovering: 'Recovering',
    stale: 'Catching up',
  } satisfies Record<TerminalStatus['phase'], string>,
  chip: {
    computers: (answering: number, all: number) => `${answering} of ${all} computers`,
    disconnected: 'Not connected',
    issues: (howMany: number) => (isOne(howMany) ? '1 issue' : `${count(howMany)} issues`),
    tell: 'Tell an admin',
    label: 'Sales status',
  },
  /** What cashiers see instead of the list of nodes. */
  well: {
    title: 'This till',
    well: 'Everything is working.',
    warned: 'You can keep selling, but something needs attention. Tell an admin when you can.',
    stopped:
      'This till cannot sell at the moment. The banner above explains why. Sales will resume automatically.',
  },
  nodes: {
    title: 'Cluster nodes',
    computers: 'Computers that store the data',
    leader: 'leader',
    answers: 'reachable',
    silent: 'unreachable',
    confirmation: 'Write latency',
    milliseconds: (ms: number) => `${milliseconds(ms)}`,
    confirmationNone: 'not measured yet',
    revision: 'Revision',
    synced: 'Last updated',
    warnings: 'Needs an admin’s attention',
    none: 'No nodes found yet.',
  },

  clocks: {
    /** @param aheadMs negative if the clock is slow */
    wrong: (terminalId: string, aheadMs: number) =>
      aheadMs < 0
        ? `The clock on ${terminalId} is ${duration(-aheadMs)} slow, so it releases expired reservations late.`
        : `The clock on ${terminalId} is ${duration(aheadMs)} fast.`,
    differ: (terminalId: string, aheadMs: number) =>
      `The clocks on this till and ${terminalId} differ by ${duration(Math.abs(aheadMs))}`,
    own: (aheadMs: number) =>
      `This till’s clock is ${duration(Math.abs(aheadMs))} ${aheadMs < 0 ? 'slow' : 'fast'}`,
    ownNext:
      'You can keep selling, because this till uses the other computers’ time. Set the time in this computer’s settings, or call an admin.',
    differNext:
      'You can keep selling, but sales may be recorded with the wrong time. Check both clocks against a phone and correct the one that is wrong.',
  },

  alerts: {
    title: 'Box office',
    stopped: 'Sales have stopped.',
    goesOn: 'You can sell again.',
    silent: (node: string, sells: boolean) =>
      `${node} is unreachable.${sells ? ' You can keep selling.' : ''}`,
    back: (node: string) => `${node} is back online.`,
    dismiss: 'Dismiss',
  },

  disconnected: {
    title: 'Not connected to the till',
    body: (since: string) => `Since ${since}. Trying to reconnect. This screen may be out of date.`,
    hint: 'If the application was closed, start it again. If it will not start, you can find offline packs in the “packs” folder inside its data folder.',
  },
  noQuorum: {
    title: (answering: number, all: number) =>
      answering === 0
        ? 'Sales have stopped: no nodes are reachable'
        : `Sales have stopped: only ${count(answering)} of ${count(all)} nodes ${isOne(answering) ? 'is' : 'are'} reachable`,
    unreachable: 'Sales have stopped: the venue’s data cannot be reached',
    /** Enough nodes answer health checks, but no write is confirmed. */
    titleUnconfirmed: 'Sales have stopped: saving is taking too long',
    since: (at: string) => `Since ${at}.`,
    missing: 'Missing:',
    needed: (needed: number) =>
      `${isOne(needed) ? 'One is' : `${numerals[needed] ?? count(needed)} are`} needed.`,
    resumes: 'Sales will then resume automatically.',
    promise: 'Completed sales are safe, and selling will resume automatically.',
    closed: (terminalId: string) => `Sales have stopped: ${terminalId} was closed`,
    startAgain: (terminalId: string) =>
      `All tills depend on the application on ${terminalId}. Restart it on that computer.`,
    runsAt: (terminalId: string) =>
      `All tills depend on the application on ${terminalId}. Check that it is running there and that this computer is connected.`,
  },
  shutOut: {
    title: 'Sales have stopped: this till’s access has been revoked',
    body: (since: string) =>
      `Since ${since}. Completed sales are not affected. An admin can restore access with a new code from the primary computer, under Cluster → Tills and updates.`,
    enter: 'Enter a code',
  },
  /** Shown after the word "since". */
  atLeast: (time: string) => `at least ${time}`,
  'making-room': {
    title: 'One moment: an admin is reclaiming storage space',
    body: (since: string) =>
      `Sales have been paused since ${since} and will resume automatically. Leave the till running.`,
  },
  full: {
    title: 'Sales have stopped: the venue’s storage is full',
    body: (since: string) =>
      `Since ${since}. No sales have been lost. Ask an admin to choose “Reclaim space now” under Cluster → Health. Sales will then resume automatically.`,
  },
  corrupt: {
    title: 'Sales have stopped: stored data is damaged',
    body: (since: string) =>
      `Since ${since}. Completed sales are safe. Ask an admin to repair the data under Cluster → Maintenance.`,
  },
  refused: {
    title: 'Sales have stopped: this till is not allowed to save data',
    body: (since: string) =>
      `Since ${since}. Its account or certificate is no longer accepted. Ask an admin to fix this under Cluster → Cluster connection. Sales will then resume automatically.`,
  },
  'disk-full': {
    title: 'Sales have stopped: this computer’s disk is full',
    body: (since: string) =>
      `Since ${since}. Delete or move some files to free up space. Sales will then resume automatically.`,
  },
  'disk-failed': {
    title: 'Sales have stopped: this computer cannot write to its disk',
    body: (since: string) =>
      `Since ${since}. The disk is read-only or damaged. Restart the computer and have its disk checked.`,
  },
  recovering: {
    title: 'One moment: the system is recovering',
    body: (since: string) =>
      `Since ${since}. The tills are recovering the latest changes. Sales will resume automatically.`,
  },
  stale: {
    title: 'This screen may be out of date',
    body: (at: string) =>
      `Last updated at ${at}. Reloading now. Every sale is still checked before it goes through.`,
    bodyUnknown: 'Reloading now. Every sale is still checked before it goes through.',
  },

  notifications: { title: 'Notifications', markRead: 'Mark as read' },
  cashierChange: {
    title: 'Switch cashier',
    who: 'Cashier (↑ ↓)',
    confirm: 'Take over',
    nobody:
      'No other cashier has a PIN yet. Cashiers can set one under “Your PIN” in the user menu. Managers sign in with their password.',
    pinUse: 'Your PIN lets you take over a till from a colleague without entering your password.',
  },
  menu: {
    label: (name: string) => `${name}: appearance and sign-out`,
    theme: 'Appearance',
    themes: { light: 'Light', dark: 'Dark', system: 'Same as computer' },
    password: 'Change password',
    pin: 'Your PIN',
    training: 'Training',
    demoBar: 'Show the demo bar',
    endDemo: 'End the demo',
    signOut: 'Sign out',
  },

  crash: {
    title: 'This screen has stopped working',
    body: 'The rest of the application still works, and no sale is affected.',
    details: 'Details',
    again: 'Reopen screen',
  },
  noKey: {
    title: 'This page needs its full address',
    body: 'The full address includes an access key, which stops other people from selling on this till.',
  },
  foreignKey: {
    title: 'This address is not valid for this till',
    body: 'The access key is out of date or belongs to another till. If a sale was in progress here, check its status in that till’s own window.',
  },
  rightAddress:
    'Use the window that the application opened, or copy the whole address it printed, including everything after the question mark.',
  noScreens: {
    title: (role: string) => `No screens are available for the ${role} role`,
    body: 'This screen is for staff and promoters. Customers sign in at the kiosk.',
  },
  connecting: { title: 'Connecting to the till' },
}

/** Numbers are spelt out at the start of a sentence. */
const numerals: Record<number, string> = { 2: 'Two', 3: 'Three', 4: 'Four', 5: 'Five' }

function milliseconds(ms: number): string {
  return `${ms < 10 ? Math.max(ms, 0.1).toFixed(ms < 1 ? 1 : 0) : count(Math.round(ms))} ms`
}
