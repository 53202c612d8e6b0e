import type { LackedKind } from '../../../backups/restoring'
import { count, counted, formatMoney, listOf } from '../format'

/** What the guided restore says. */
export const restoreText = {
  title: 'Restore a backup',
  open: 'Restore a backup…',
  stages: { choose: 'Choose', preview: 'What will happen', progress: 'Restore', result: 'Result' },
  keep: 'Keep everything as it is',
  hide: 'Let it run in the background',
  another: 'Choose another backup',

  choose: {
    title: 'Which backup?',
    about:
      'The newest one is usually right, also if it is not verified yet. Choosing checks it, and changes nothing.',
    path: 'Folder or file',
    hint: 'If the backup is on another disk or a USB stick, enter its full path.',
    look: 'Show',
    none: 'There is no backup in this folder.',
    from: 'Till or file',
    go: 'Choose',
    goOf: (taken: string) => `Choose the backup of ${taken}`,
  },

  preview: {
    looking: 'Checking the backup. Nothing is changed yet.',
    backup: (venue: string | undefined, orders: number, last: string | undefined) =>
      `${venue ? `Backup of “${venue}”` : 'Backup'}: ${counted(orders, 'order')}${last ? `, last change ${last}` : ''}`,
    foreign: (venue: string | undefined) => `This backup is of another house${venue ? `: “${venue}”` : ''}`,
    foreignMore: (own: string | undefined) =>
      `It replaces ${own ? `“${own}”` : 'this house'} at every till, and takes over none of its sales, people or tills. ` +
      'You need an admin’s password of the other house, also to go back. To go back, restore this house’s newest backup.',
    faulty: (errors: number) => `The check found ${counted(errors, 'error')} in this backup`,
    faultyMore: 'Choose an earlier one if you can.',
    newer: (taken: string) => `This folder has a newer backup: ${taken}`,
    newerMore:
      'Choose that one if you can. What only it has is lost otherwise, and its places can be sold again.',
    aside: (baskets: number) => `${counted(baskets, 'basket')} put aside since the backup will not come back`,
    asideMore: (baskets: { customerName: string; tickets: number }[]) =>
      `${listOf(baskets.map(one => `${one.customerName} (${counted(one.tickets, 'ticket')})`))}. To keep the places, recall and reserve them first.`,
    asideUnknown: 'Baskets put aside since the backup do not come back.',
    before: 'Before you start',
    noUndo: {
      changes:
        'A restore does not undo what staff did: a wrong sale, price or import comes back from the journals, too. Correct it on its own page.',
      sales:
        'A restore does not undo what staff sold: a wrong sale comes back from the journals, too. Refund it instead.',
    },
    stands:
      'No till can sell meanwhile: for a minute, or for several if thousands of changes come back. Open baskets are emptied, so finish those sales first.',
    oneComputer:
      'If another computer ran the house before, keep it switched off, or both will sell the same places.',
    wayBack: 'Nothing is deleted. If the restore fails, the present data comes back by itself.',
    word: 'restore',
    confirm: (word: string) => `Type “${word}” to confirm`,
    go: 'Restore',
    goForeign: 'Replace this house',
  },

  lacks: {
    title: 'What the backup lacks',
    outlooks: {
      complete: { what: 'The backup lacks nothing', more: 'No till has sold or changed anything since.' },
      all: {
        what: 'All of it comes back by itself',
        more: 'This till’s journal has everything that was done since.',
      },
      known: {
        what: 'What this till knows comes back by itself',
        more: 'Its journal has what all tills did until it was last connected.',
      },
      clash: {
        what: 'Some of it may clash with the backup',
        more: 'The backup has sales or other changes that the house lacks now. Where both took the same place or changed the same thing, the backup wins, and the other is listed for you to decide.',
      },
      part: {
        what: 'Not all of it may come back',
        more: 'This till’s journal has gaps. What no other till has either is lost.',
      },
      sales: {
        what: 'Only sales come back',
        more: 'When the backup was taken, the tills noted only their sales, with refunds and other steps on orders. Everything else goes back to that time.',
      },
      nothing: {
        what: 'Nothing comes back from this computer',
        more: 'It has no journal of the backup’s house, so it cannot tell what was done since. What no other till brings is lost.',
      },
    },
    allButBaskets: 'All but the baskets comes back by itself',
    again:
      'Afterwards, check who was erased and which keys were revoked since, and erase and revoke them again.',
    on: (tills: string[]) => `Switched on: ${listOf(tills)}.`,
    off: (tills: string[]) => `Switched off: ${listOf(tills)}. Switch on what you can first.`,
    elsewhere: (tills: string[]) => `Other tills in the backup: ${listOf(tills)}.`,
    replaced: 'If this computer replaces one of them, keep that one off: it brings nothing.',
    brings: {
      changes: 'Each till that connects again brings what its journal has.',
      sales: 'Each till that connects again brings only its own sales.',
    },
    since: 'Since the backup',
    count: 'Number',
    money: 'Money',
    back: 'Comes back',
    sums: (money: Record<string, number>) =>
      listOf(Object.entries(money).map(([currency, minor]) => formatMoney(minor, currency))),
    all: 'all',
    unlessClashing: 'unless it clashes',
    some: (back: number, mayGrow: boolean) =>
      `${back > 0 ? count(back) : 'none'}${mayGrow ? ' from this till' : ''}`,
    kinds: {
      orders: 'Orders',
      steps: 'Refunds and other steps on orders',
      'z-reports': 'Z reports',
      shifts: 'Shifts opened',
      movements: 'Cash in and out during shifts',
      settlements: 'Settlements',
      customers: 'Customers added or changed',
      erasures: 'Customers erased',
      keys: 'Keys made or revoked',
      events: 'Changes to events, prices and halls',
      other: 'Other changes',
    } satisfies Record<LackedKind, string>,
  },

  progress: {
    about: 'Leave this computer on. This can take some minutes.',
    steps: {
      checking: 'Checking the backup',
      saving: 'Keeping the present data',
      preparing: 'Unpacking the backup',
      replacing: 'Putting it in place. Selling pauses',
      returning: 'Bringing back what was done since',
    },
  },

  result: {
    title: 'The backup is restored',
    counts: (back: number, open: number, isWaiting: boolean) =>
      `${counted(back, 'change')} came back${open > 0 ? `, ${count(open)} left to decide` : isWaiting ? ' so far' : ', nothing to decide'}`,
    sell: 'All tills can sell again.',
    locked: 'You can sell. Only what those changes touch is locked until an admin has decided.',
    awaited: (tills: string[]) =>
      `Not heard from yet: ${listOf(tills)}. Places that were sold there may look free. If this computer replaces the main computer, keep the old one off, or both will sell the same places. Switch each other till on, and invite it again if this computer is new. If one is replaced or gone for good, say so in the list.`,
    paper:
      'If a till stays away, have the newest Z report and all later papers at hand. The form “Last numbers on paper” asks for them before the next shift, and on a new computer before the first sale.',
    signIn: 'Next, sign in as an admin of the restored house.',
    mail: (messages: number) => `${counted(messages, 'e-mail')} may not have gone out`,
    mailMore: 'Nothing is sent twice by itself. Decide in the Outbox what to send again.',
    toOutbox: 'Open the Outbox',
    toList: 'Show what is left to do',
    close: 'Close',
    failed: 'The restore did not work. Everything is as it was before',
    stopped: 'The restore did not work, and this till cannot sell. No data was deleted',
  },
}
