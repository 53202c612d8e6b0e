/** Why a backup or a restore failed. */
export const backup = {
  missing: (path: string) => `${path} does not exist.`,
  isFolder: (path: string) => `${path} is a folder.`,
  denied: (path: string) => `The application does not have permission to access ${path}.`,
  readOnly: (path: string) => `${path} is on a read-only disk.`,
  diskFull: (path: string) => `${path} cannot be saved because the disk is full.`,
  unusable: (path: string, code: string) => `${path} cannot be used (${code}).`,
  closedEarly: 'The application was closed before the operation finished.',
  noTool: (tool: string, version: string, path: string) =>
    `${tool} is not installed on this computer. Copy it from the etcd ${version} release to the same folder as ${path}, or add it to the PATH.`,
  venueIsRunning: (computers: string) =>
    `This venue is still running on ${computers}, and a second cluster could sell the same seats. To try out the backup safely, use “Test this backup” instead.`,
  notRestored: (why: string) => `The backup cannot be restored: ${why}`,
  noRoom: (neededMb: number, folder: string, freeMb: number) =>
    `This needs ${neededMb} MB in ${folder}, but only ${freeMb} MB are free.`,
  connectionBroke: 'The connection to the cluster was lost before the backup finished.',
  notABackup: (path: string) => `${path} is not a cluster backup.`,
  empty: (path: string) => `${path} is empty.`,
  damaged: (path: string) => `${path} is damaged. Use another backup.`,
  needsRoot:
    'The cluster in this backup uses authentication, and only the “root” user can read all of its data. Sign in as root with the password that was in use when the backup was taken.',
  noStick: (path: string) =>
    `${path} is on this computer’s internal disk. Plug in a USB drive and enter its path.`,
  holdsBackupFolder: (folder: string) =>
    `This drive holds the automatic backups (${folder}), which are not encrypted. Leave it connected and use another USB drive for off-site backups.`,
  holdsPlainBackups: (folder: string) =>
    `${folder} contains unencrypted backups (files ending in .db). Move or delete them, or use another USB drive.`,
  disconnected: (path: string) => `The drive at ${path} was disconnected. Reconnect it and try again.`,
  driveFailed: (path: string) =>
    `The drive containing ${path} was disconnected or is faulty. Reconnect it or use another drive.`,
  wrongKey: () => 'This key does not match the backup. Check all 30 digits.',
  tooSlow: (path: string) => `Reading ${path} timed out.`,
  noUsers: 'This backup contains no users, so no one could sign in. Choose another backup.',
  testIsOpen: 'A backup is already being tested in another window. End that test first.',
  allNodesDamaged: 'Every node on this computer has corrupt data. Restore a backup instead.',
}
