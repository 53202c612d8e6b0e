/** What a till does while it starts, and why it does not start. */
export const start = {
  begun: 'Starting',
  backingUp: (version: string) => `Backing up before the first start of version ${version}`,
  lookingForEtcd: 'Preparing this computer',
  startingNodes: 'Opening the house’s data',
  reading: 'Reading what is on sale',
  full: 'The house’s storage is full. This new till joins once an admin has made room at another till',
  waiting: 'Waiting for the house’s data',
  movingIn: (venue: string, share: string) => `Moving into ${venue}: ${share}`,
  decideOrRestore: (command: string) =>
    `Start the application without --headless to decide what is done, or restore a backup: ${command} restore FILE.`,
  noDisplay:
    'This computer has no display. For the desktop window, start the application from a graphical desktop.',
  browserFailed:
    'The browser did not start. Open the till’s address in another browser, or name one in TICKETCD_BROWSER.',
  noBrowser: 'No browser was found on this computer. Install Chromium, Chrome or Edge, then start again.',
  opensInBrowser: 'The application cannot open its own window on this computer, so it opens in a browser.',
  folderUnsupported: (path: string) =>
    `The data folder ${path} is on a file system that is not supported: choose another one with --data-dir.`,
  folderDenied: (path: string, user: string) =>
    `The data folder ${path} cannot be written by ${user}: choose another one with --data-dir.`,
  fileInUse: (path: string) =>
    `Another program, such as a virus scanner or a backup, is holding ${path} open. Close it or wait, then start again.`,
  folderReadOnly: (path: string) =>
    `The data folder ${path} is on a read-only disk: choose another one with --data-dir.`,
  notAFolder: (path: string) =>
    `The data folder ${path} is not a folder: choose another one with --data-dir.`,
  diskFull: (path: string) =>
    `The disk with the data folder ${path} is full: free some space, then start again.`,
  folderUnusable: (path: string, why: string) => `The data folder ${path} cannot be used: ${why}.`,
  identityUnreadable: (path: string) =>
    `${path} cannot be read: restore it, or move it away to enrol this computer as a new terminal.`,
  noHome:
    'This user has no home folder: set HOME, or name folders in TICKETCD_DATA_DIR and TICKETCD_CACHE_DIR.',
  writtenByNewer: (path: string) =>
    `${path} was written by a newer version of this application. Install that version or a later one. Do not delete or move anything in the data folder: it is not damaged.`,
  recovering: 'Bringing back the latest changes',
  venueIsNewer:
    'This house needs a newer version of the application. Install the version that its other tills have. Keep the data folder as it is.',
  runsTwice: (till: string, folder: string) =>
    `Terminal ${till} is already running from ${folder}. A data folder must not be copied: close the other one, or start this one with an empty data folder.`,
  /** Several sentences, one after another. */
  inTurn: (...sentences: string[]) => sentences.join(' '),
}
