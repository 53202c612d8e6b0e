import type { LackedKind } from '../../../backups/restoring'
import { count, counted, formatMoney, listOf } from '../format'

/** Text for the restore wizard. */
export const restoreText = {
  title: 'Restore a backup',
  open: 'Restore a backup…',
  stages: { choose: 'Choose', preview: 'Preview', progress: 'Restore', result: 'Result' },
  keep: 'Cancel restore',
  hide: 'Run in the background',
  another: 'Choose another backup',

  choose: {
    title: 'Choose a backup',
    about:
      'The latest backup is usually the best choice, even if it has not been verified yet. Choosing a backup checks it without changing anything. You can then test it or restore it.',
    path: 'Folder or file',
    hint: 'If the backup is on another disk or a USB drive, enter its full path.',
    look: 'Show',
    none: 'There are no backups in this folder.',
    from: 'Till or file',
    go: 'Choose',
    goOf: (taken: string) => `Choose the backup from ${taken}`,
  },

  preview: {
    looking: 'Checking the backup. Nothing has been changed yet.',
    backup: (venue: string | undefined, orders: number, last: string | undefined) =>
      `${venue ? `Backup of “${venue}”` : 'Backup'}: ${counted(orders, 'order')}${last ? `, last change ${last}` : ''}`,
    foreign: (venue: string | undefined) => `This backup is from another venue${venue ? `: “${venue}”` : ''}`,
    foreignMore: (venueName: string | undefined) =>
      `It will replace ${venueName ? `“${venueName}”` : 'this venue'} on every till. Your current sales, users, customers and tills will not be carried over. ` +
      'You will need an admin password for the other venue, even to switch back. To switch back, restore this venue’s latest backup.',
    running: (computers: string[]) => `This venue is still running on ${listOf(computers)}`,
    runningMore:
      'Restoring here would run the venue twice, and both could sell the same seats. To try out the backup safely, use “Test this backup”. To replace those computers, switch them off and choose the backup again.',
    evenIfRunning: 'Restore anyway. An admin will then have to choose which one to keep.',
    faulty: (errors: number) => `The check found ${counted(errors, 'error')} in this backup`,
    faultyMore: 'Choose an earlier one if you can.',
    newer: (taken: string) => `This folder has a newer backup: ${taken}`,
    newerMore:
      'Choose that one if you can. Otherwise, anything that exists only in the newer backup will be lost, and those seats could be sold again.',
    aside: (baskets: number) => `${counted(baskets, 'basket')} parked since the backup will not be recovered`,
    asideMore: (baskets: { customerName: string; tickets: number }[]) =>
      `${listOf(baskets.map(one => `${one.customerName} (${counted(one.tickets, 'ticket')})`))}. To keep the seats, recall each basket and reserve it first.`,
    asideUnknown: 'Baskets parked since the backup will not be recovered.',
    before: 'Before you start',
    noUndo: {
      changes:
        'A restore does not undo mistakes. An incorrect sale, price or import will be recovered from the journals along with everything else, so correct it on the relevant page instead.',
      sales:
        'A restore does not undo mistakes. An incorrect sale will be recovered from the journals along with the others, so refund it instead.',
    },
    stands:
      'Selling will stop on all tills for about a minute, or several minutes if there are thousands of changes to recover. Open baskets will be emptied, so finish those sales first.',
    oneComputer:
      'If the venue previously ran on another computer, keep that computer switched off until you can invite it again. Otherwise both could sell the same seats.',
    wayBack: 'Nothing will be deleted. If the restore fails, your current data is put back automatically.',
    word: 'restore',
    confirm: (word: string) => `Type “${word}” to confirm`,
    go: 'Restore',
    goForeign: 'Replace this venue',
  },

  lacks: {
    title: 'Changes since the backup',
    outlooks: {
      complete: {
        what: 'The backup is up to date',
        more: 'No till has sold or changed anything since it was taken.',
      },
      all: {
        what: 'Everything will be recovered automatically',
        more: 'This till’s journal contains every change made since the backup.',
      },
      known: {
        what: 'Changes recorded on this till will be recovered automatically',
        more: 'Its journal covers all tills up to the time it was last connected.',
      },
      clash: {
        what: 'Some changes may conflict with the backup',
        more: 'The backup contains sales or other changes that are not in your current data. If the same seat was sold or the same item was changed in both, the backup takes priority and the conflict is listed for you to resolve.',
      },
      part: {
        what: 'Some changes may not be recovered',
        more: 'This till’s journal has gaps. The missing changes will be lost unless another till recorded them.',
      },
      sales: {
        what: 'Only sales will be recovered',
        more: 'When this backup was taken, the tills’ journals recorded only sales, refunds and other order changes. Everything else will revert to the time of the backup.',
      },
      nothing: {
        what: 'Nothing can be recovered from this computer',
        more: 'It has no journal for the venue in this backup. Later changes will be lost unless another till recorded them.',
      },
    },
    allButBaskets: 'Everything except parked baskets will be recovered automatically',
    again:
      'After the restore, check whether any customers were erased or API keys revoked since the backup, and erase or revoke them again.',
    on: (tills: string[]) => `Switched on: ${listOf(tills)}.`,
    off: (tills: string[]) => `Switched off: ${listOf(tills)}. Switch on as many as you can first.`,
    elsewhere: (tills: string[]) => `Other tills in the backup: ${listOf(tills)}.`,
    replaced: 'If this computer replaces the primary, each of them will need a new invitation code.',
    brings: {
      changes: 'As each till reconnects, the changes in its journal will be recovered.',
      sales: 'As each till reconnects, only its own sales will be recovered.',
    },
    since: 'Type of change',
    count: 'Number',
    money: 'Amount',
    back: 'Recoverable',
    sums: (money: Record<string, number>) =>
      listOf(Object.entries(money).map(([currency, minor]) => formatMoney(minor, currency))),
    all: 'all',
    unlessClashing: 'unless in conflict',
    some: (back: number, mayGrow: boolean) =>
      `${back > 0 ? count(back) : 'none'}${mayGrow ? ' from this till' : ''}`,
    kinds: {
      orders: 'Orders',
      steps: 'Refunds and other order changes',
      'z-reports': 'Z reports',
      shifts: 'Shifts opened',
      movements: 'Cash in and out during shifts',
      settlements: 'Settlements',
      customers: 'Customers added or changed',
      erasures: 'Customers erased',
      keys: 'API keys created or revoked',
      events: 'Changes to events, prices and halls',
      other: 'Other changes',
    } satisfies Record<LackedKind, string>,
  },

  progress: {
    about: 'Leave this computer on. This can take a few minutes.',
    steps: {
      checking: 'Checking the backup',
      saving: 'Saving the current data',
      preparing: 'Unpacking the backup',
      replacing: 'Replacing the data (selling is paused)',
      returning: 'Recovering later changes',
    },
  },

  result: {
    title: 'The backup has been restored',
    counts: (back: number, open: number, isWaiting: boolean) =>
      `${counted(back, 'change')} recovered${open > 0 ? `, ${count(open)} to resolve` : isWaiting ? ' so far' : ', no conflicts'}`,
    sell: 'All tills can sell again.',
    locked:
      'You can sell again. Anything affected by the unresolved changes is locked until an admin resolves them.',
    awaited: (tills: string[]) =>
      `Still waiting for ${listOf(tills)}. Seats sold there may show as available. Before you switch on an old computer, click “Show remaining tasks”. After a restore on another computer, each old one needs a new invitation code, and must not sell until it has rejoined.`,
    paper:
      'If a till does not reconnect, have the latest Z report and all later printouts to hand. You will need them for the “Last printed numbers” form, which appears before the next shift (or before the first sale on a new computer).',
    signIn: 'Next, sign in as an admin of the restored venue.',
    mail: (messages: number) => `${counted(messages, 'email')} may not have been sent`,
    mailMore: 'Emails are not resent automatically. Choose which ones to resend in the Outbox.',
    toOutbox: 'Open the Outbox',
    toList: 'Show remaining tasks',
    close: 'Close',
    failed: 'The restore failed. Nothing has been changed',
    stopped: 'The restore failed and this till cannot sell. No data was deleted',
  },
}
