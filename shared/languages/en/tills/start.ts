/** Start-up progress messages and errors. */
export const start = {
  begun: 'Starting',
  backingUp: (version: string) => `Taking a backup before starting version ${version} for the first time`,
  lookingForEtcd: 'Preparing this computer',
  startingNodes: 'Opening the venue’s data',
  reading: 'Loading events',
  full: 'The venue’s storage is full. This till will join once an admin has reclaimed space from another till',
  waiting: 'Waiting for the venue’s data',
  movingIn: (venue: string, share: string) => `Loading ${venue}: ${share}`,
  decideOrRestore: (command: string) =>
    `Start the application without --headless to see the recovery options, or restore a backup with: ${command} restore FILE.`,
  noDisplay:
    'This computer has no display. To open the desktop window, start the application from a graphical desktop.',
  browserFailed:
    'The browser did not start. Open the till’s address in another browser, or specify one in TICKETCD_BROWSER.',
  noBrowser: 'No browser was found on this computer. Install Chromium, Chrome or Edge, then try again.',
  opensInBrowser:
    'The application cannot open its own window on this computer, so it will open in a browser.',
  folderUnsupported: (path: string) =>
    `The data folder ${path} is on an unsupported file system. Choose another folder with --data-dir.`,
  folderDenied: (path: string, user: string) =>
    `${user} does not have permission to write to the data folder ${path}. Choose another folder with --data-dir.`,
  fileInUse: (path: string) =>
    `Another program, such as a virus scanner or backup tool, is using ${path}. Close it or wait for it to finish, then try again.`,
  folderReadOnly: (path: string) =>
    `The data folder ${path} is on a read-only disk. Choose another folder with --data-dir.`,
  notAFolder: (path: string) => `${path} is not a folder. Choose another data folder with --data-dir.`,
  diskFull: (path: string) =>
    `The disk containing the data folder ${path} is full. Free up some space, then try again.`,
  folderUnusable: (path: string, why: string) => `The data folder ${path} cannot be used: ${why}.`,
  identityUnreadable: (path: string) =>
    `${path} cannot be read. Restore the file, or move it elsewhere to register this computer as a new till.`,
  noHome: 'This user has no home folder. Set HOME, or set both TICKETCD_DATA_DIR and TICKETCD_CACHE_DIR.',
  writtenByNewer: (path: string) =>
    `${path} was written by a newer version of this application. Install that version or a later one. The data folder is not damaged, so do not delete or move anything in it.`,
  recovering: 'Recovering the latest changes',
  venueIsNewer:
    'This venue needs a newer version of the application. Install the same version as the other tills, and do not change the data folder.',
  runsTwice: (till: string, folder: string) =>
    `Till ${till} is already running from ${folder}. Two tills cannot use copies of the same data folder. Close the other till, or start this one with an empty data folder.`,
  /** Several sentences, one after another. */
  inTurn: (...sentences: string[]) => sentences.join(' '),
}
