import type { BackupProblem } from '../../../backups/backups'
import type { BackupTask } from '../../../backups/contract'
import { count, counted, bytes as size } from '../format'

/** Text for the Backups page. */
export const backupsText = {
  title: 'Backups',
  intro: 'Each backup contains all events, sales, customers and settings.',
  size,

  last: {
    hasErrors: (n: number) => `The data in the latest backup has ${counted(n, 'error')}`,
    whichErrors:
      'This backup does not count as verified. Fix the errors listed under Integrity check, then back up again.',
    title: 'Last verified backup',
    never: 'None yet',
    neverMore: 'Take a backup now. It will be verified by restoring it to a temporary cluster.',
    now: 'Just now',
    ago: (minutes: number) =>
      minutes < 120
        ? `${count(minutes)} min ago`
        : minutes < 48 * 60
          ? `${count(Math.floor(minutes / 60))} hours ago`
          : `${count(Math.floor(minutes / (24 * 60)))} days ago`,
    more: (taken: string, bytes: number, keys: number, terminalId: string) =>
      `Created ${taken} by ${terminalId} (${size(bytes)}, ${counted(keys, 'key')}). A test restore found no errors.`,
    next: (at: string) => `The next backup is scheduled for ${at}.`,
    notHere: 'This till does not take automatic backups. Choose a folder to turn them on.',
    backUp: 'Back up and verify now',
  },

  steps: {
    saving: 'Writing the backup',
    checking: 'Restoring it to a temporary cluster and checking it',
    preparing: 'Preparing the data for each node',
    replacing: 'Replacing the cluster. The tills will reconnect automatically',
  } satisfies Record<BackupTask['step'], string>,

  problems: {
    missing: {
      what: 'The backup folder does not exist',
      next: 'Connect the disk or network share, or choose another folder.',
    },
    silent: {
      what: 'The backup folder is not responding',
      next: 'You can keep selling. Check that the disk or network share is connected, or choose another folder.',
    },
    denied: {
      what: 'This till does not have permission to write to the backup folder',
      next: 'Change the folder’s permissions, or choose another folder.',
    },
    'not-root': {
      what: 'Only the “root” user can back up this cluster',
      next: 'Take the backup on the computer that runs the nodes, or have this till sign in as root under Cluster → Cluster connection.',
    },
    full: {
      what: 'There is not enough disk space',
      next: 'Free up some space, or choose a folder on another disk.',
    },
    damaged: {
      what: 'A backup is damaged',
      next: 'Use another backup, and have the disk checked.',
    },
    'no-backup': { what: 'This file is not a backup', next: 'Choose another file.' },
    'no-tool': {
      what: 'The backup was saved, but cannot be verified here',
      next: 'Install etcdutl in the same folder as etcd, then try again.',
    },
    undone: {
      what: 'The restore failed. Nothing has been changed',
      next: 'You can keep selling. Try again at a quiet time, or use another backup.',
    },
    stopped: {
      what: 'The cluster will not start, so no till can sell',
      next: 'Restart the application on this till.',
    },
    'store-full': {
      what: 'The database is too full to take the first backup',
      next: 'Reclaim space under Cluster → Health. Until then, you can take a backup with the “backup” command.',
    },
    'no-answer': {
      what: 'The nodes stopped responding partway through',
      next: 'Try again when Cluster → Health shows that they are reachable.',
    },
    failed: { what: 'The backup failed', next: 'Selling is not affected. Try again.' },
  } satisfies Record<BackupProblem, { what: string; next: string }>,

  list: {
    title: 'Backups in this folder',
    caption: 'Backups, newest first',
    taken: 'Created',
    by: 'By',
    till: (terminalId: string, isForeign: boolean) =>
      isForeign ? `${terminalId}, another venue` : terminalId,
    size: 'Size',
    orders: 'Orders',
    state: 'Verified',
    verified: 'no errors',
    violations: (n: number) => counted(n, 'error'),
    untried: 'not checked',
    test: 'Test',
    testThis: 'Test this backup',
    testOf: (taken: string) => `Test the backup from ${taken}`,
    restore: 'Restore…',
    restoreOf: (taken: string) => `Restore the backup from ${taken}`,
    empty: 'There are no backups in this folder yet.',
    underWay: 'The backup will appear here once it has been saved and checked.',
  },

  stick: {
    title: 'Off-site backup',
    about:
      'A fire could destroy all your computers. Once a week, take an encrypted backup off site on a USB drive.',
    last: (at: string) => `Last saved to a USB drive ${at}.`,
    field: 'USB drive path',
    hint: 'You can also choose a folder on any other disk.',
    drives: {
      title: 'Removable drives',
      none: 'No USB drive is connected. Plug one in and it will appear here.',
      unknown: 'This computer’s drives cannot be listed. Enter the path of your USB drive.',
      unnamed: 'USB drive',
      free: (size: string) => `${size} free`,
    },
    write: 'Save to USB drive',
    written: 'Backup saved. Eject the USB drive and take it off site.',
    key: 'Encryption key',
    keepKey:
      'Write this key down and keep it off site, separately from the USB drive. You cannot restore from the drive without it.',
    isEncrypted: 'This backup is encrypted',
    whereKey: 'Enter the 30 digits shown on the Backups page when this backup was saved.',
    open: 'Open the backup',
  },
  folder: {
    title: 'Automatic backups',
    field: 'Folder',
    hint: 'Enter the full path, or leave blank to use this till’s data folder.',
    own: 'This till runs the cluster and backs it up every hour and at the end of each business day.',
    named: 'This till backs up the cluster every hour and at the end of each business day.',
    none: 'Another computer runs the cluster. Choose a folder if you want this till to take hourly backups too.',
    restoredThere:
      'To restore a backup, go to the till that invited this one. If that computer is broken or lost, you can restore from this till once selling has stopped.',
    kept: 'The last 24 backups are kept, plus one per day for 14 days and one per week for 8 weeks.',
    onOwnDisk: 'This folder is on this computer’s internal disk',
    onOwnDiskNext:
      'If the computer is lost, the backups will be lost too. If you meant to use another drive, connect it and check the path.',
    onOtherDisk: 'This folder is on a different drive from the till’s data.',
    elsewhere: 'Use another disk if you can, so that the backups survive if this computer fails.',
    save: 'Save',
  },

  byHand: {
    title: (taken: string) => `Manually restore the backup from ${taken}`,
    why: 'This till does not run the cluster, so you need to restore each node on its own computer.',
    first: 'Copy the backup file to each computer, and stop etcd on all of them.',
    second: 'Run the command for each node:',
    last: 'Start each etcd node with its restored data folder. The tills will reconnect automatically and list any later sales here. Start all existing tills before you add a new one, so that they keep their numbers.',
    copy: (node: string) => `Copy the command for ${node}`,
    copied: 'Copied',
    close: 'Close',
  },

  restored: {
    what: (at: string, taken: string) => `Restored ${at} from the backup taken ${taken}`,
    takenOver: (at: string, terminalId: string, until: string) =>
      `Failed over to ${terminalId} ${at}, with all data up to ${until}`,
    aside: (path: string, terminalId: string) =>
      `The data that was on ${terminalId} before the restore is saved in ${path}. Delete it when you no longer need it.`,
  },

  awaited: {
    title: 'Tills with possible missing sales',
    about: 'Until these tills report their sales, seats they sold may show as available.',
    next: {
      'this-till': 'Start each one, and its sales will be recovered.',
      others: 'Start each one, and its sales will be recovered.',
      computers:
        'Connect each one to the network and switch it on while the primary is running. It will rejoin the cluster and its sales will be recovered.',
      'inviting-till':
        'Before you switch any of them on, open this page on the computer that stores the venue’s data. It shows which ones need a new invitation code.',
    },
    on: (computer: string) => `on the computer “${computer}”`,
    old: {
      title: 'Computers that need a new invitation code',
      warning: 'Do not sell on these computers until they have rejoined, or seats could be sold twice.',
      steps: [
        'Click “Create a code”. Each computer needs its own.',
        'Connect the old computer to this network, then switch it on. If it reports a second cluster, keep the restored one, and it will rejoin without a code.',
        'Otherwise, enter the code there under Cluster → Cluster connection and restart it. If it cannot sell, click “… is broken or missing…” to enter the code. It keeps its number, and its sales are recovered.',
      ],
      unheard:
        'On another network, or with version 0.11.0 or older, an old computer cannot detect this one and may sell without any warning. Keep it switched off until you can enter the code, and tell your staff not to use it.',
    },
    giveUp: 'Stop waiting',
  },
}
