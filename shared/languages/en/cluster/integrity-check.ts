import type {
  IntegrityCheckResult,
  IntegrityCheckState,
  IntegrityCheckTopic,
} from '../../../cluster/integrity-check-contract'
import { count, counted, formatMoney } from '../format'

const moneyText = (kept: IntegrityCheckResult['kept']) =>
  Object.entries(kept)
    .map(([currency, minor]) => formatMoney(minor, currency))
    .join(' and ')

export interface TopicText {
  /** The summary shown when the check passes. */
  holds(result: IntegrityCheckResult): string
  wrong(found: number): string
  /** What to do about a violation. */
  next: string
}

const topics: Record<IntegrityCheckTopic, TopicText> = {
  places: {
    holds: ({ counts }) =>
      `${counted(counts.claims, 'seat is', 'seats are')} sold or held, with no double bookings`,
    wrong: found => `${counted(found, 'sold or held seat has', 'sold or held seats have')} errors`,
    next: 'Do not sell these seats. Open the affected orders and move one of the customers to another seat.',
  },
  orders: {
    holds: ({ counts }) => `${counted(counts.orders, 'order')}, with no seats missing`,
    wrong: found => `${counted(found, 'sold seat is', 'sold seats are')} still on sale`,
    next: 'Open the order and exchange the seat before someone else buys it.',
  },
  money: {
    holds: ({ kept }) =>
      moneyText(kept) ? `Payments add up correctly to ${moneyText(kept)}` : 'No payments have been taken yet',
    wrong: found => `Payments do not add up in ${counted(found, 'case')}`,
    next: 'Open the order and compare it with the receipts and card slips.',
  },
  numbers: {
    holds: ({ counts }) =>
      `${counted(counts.numbers, 'number')} issued for orders, receipts and invoices, with no duplicates or unexplained gaps`,
    wrong: found => `${counted(found, 'number')} missing or duplicated in orders, receipts or invoices`,
    next: 'Give these numbers and the revision shown above to your accountant. Any gap in receipt numbers has to be explained.',
  },
  trail: {
    holds: ({ counts }) =>
      `${counted(counts.records, 'record')} in the audit trail, with none missing or altered`,
    wrong: found => `${counted(found, 'record')} in the audit trail missing or altered`,
    next: 'Something other than a till has written to the cluster. Check who has access to the nodes.',
  },
  customers: {
    holds: ({ counts }) =>
      `${counted(counts.purchases, 'entry', 'entries')} in customers’ purchase histories, with no broken links`,
    wrong: found => `${counted(found, 'customer or staff record', 'customer or staff records')} with errors`,
    next: 'The sales themselves are safe. Until this is fixed, search for these orders by order number.',
  },
  baskets: {
    holds: ({ counts }) =>
      counts.baskets === 0
        ? 'No baskets are open'
        : `${counted(counts.baskets, 'open basket')}, with no seats held indefinitely`,
    wrong: found => `${counted(found, 'basket')} would hold seats indefinitely`,
    next: 'Restart the till named in the key to release its seats.',
  },
  values: {
    holds: ({ counts }) => `${counted(counts.keys, 'value')} in the cluster, all readable`,
    wrong: found => `${counted(found, 'value')} that this till cannot read`,
    next: 'Inspect the value. If it was written by a newer version, update this till.',
  },
  terminals: {
    holds: ({ terminals }) =>
      !terminals?.same.length
        ? 'No tills responded'
        : `${counted(terminals.same.length, 'till is', 'tills are')} in sync with the cluster`,
    wrong: () => 'A till is showing incorrect seat availability',
    next: 'Restart that till to reload its data before it makes any more sales.',
  },
}

export const integrityCheckText = {
  title: 'Integrity check',
  intro: 'Checks all data in the cluster for seats sold twice and lost sales.',
  begin: 'Check now',
  stop: 'Stop',
  never: 'No check has been run on this till yet',
  neverBody:
    'The check reads a snapshot of the cluster, verifies every seat and payment, and compares the result with what each till shows. You can keep selling while it runs.',
  well: 'No problems found',
  wellButGaps: 'No problems found, apart from gaps left by a restore',
  unasked: 'No problems found in the data, but the tills were not checked',
  unheard: (tills: number) => `No problems found in the data, but ${counted(tills, 'till')} did not respond`,
  wrong: (found: number) => `${counted(found, 'problem', 'problems')} found`,
  halfFilled:
    'The “populate” command has not finished, so its last orders are incomplete. Let it finish or run it again, then repeat the check.',
  when: (at: string, { revision, seconds, counts }: IntegrityCheckResult) =>
    `${at} · revision ${revision} · ${counted(counts.keys, 'key')} in ${seconds.toFixed(1)} s`,
  asking: 'Checking the tills',
  reading: (done: number, total: number) => `Reading ${count(done)} of ${count(total)} keys`,
  comparing: 'Comparing',
  failed: {
    'no-answer': {
      title: 'The check could not run because the cluster is unreachable',
      next: 'Check the nodes on the Health page, then try again.',
    },
    ended: {
      title: 'The check was interrupted',
      next: 'Try again. If it happens again, this computer is low on memory, so use another till.',
    },
  } satisfies Record<NonNullable<IntegrityCheckState['failed']>, { title: string; next: string }>,
  checked: 'What was checked',
  topics,
  next: 'What to do',
  openOrder: 'Open the order',
  look: (key: string) => `View ${key}`,
  more: (more: number) => `and ${count(more)} more`,
  tills: 'Tills',
  tillsHint:
    'Does each till’s seat availability match the cluster? The kiosk, API and demo are checked together with the till they run on.',
  unaskedWhy: 'The database is full. Reclaim space on the Health page, then check again.',
  noTills: 'No tills were running.',
  till: { same: 'yes', differ: 'no', silent: 'no response' },
  silentNext:
    'A till that does not respond has frozen or lost its network connection. This is not a data error.',
}
