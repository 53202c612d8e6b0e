import type { IntegrityCheckResult, IntegrityCheckState, IntegrityCheckTopic } from '../../../cluster/proof-contract'
import { count, counted, formatMoney } from '../format'

const moneyText = (kept: IntegrityCheckResult['kept']) =>
  Object.entries(kept)
    .map(([currency, minor]) => formatMoney(minor, currency))
    .join(' and ')

export interface TopicText {
  /** What is true when nothing is wrong. */
  holds(result: IntegrityCheckResult): string
  wrong(found: number): string
  /** What to do about a violation. */
  next: string
}

const topics: Record<IntegrityCheckTopic, TopicText> = {
  places: {
    holds: ({ counts }) => `${counted(counts.claims, 'place is', 'places are')} taken, each with one owner`,
    wrong: found => `${counted(found, 'taken place is', 'taken places are')} not in order`,
    next: 'Do not sell these places. Open their orders, and exchange one customer’s place.',
  },
  orders: {
    holds: ({ counts }) => `${counted(counts.orders, 'order')}, every one has all of its places`,
    wrong: found => `${counted(found, 'sold place is', 'sold places are')} free for anybody to buy`,
    next: 'Open the order, and exchange the place before somebody else buys it.',
  },
  money: {
    holds: ({ kept }) =>
      moneyText(kept) ? `The money adds up to ${moneyText(kept)}` : 'No money was taken yet',
    wrong: found => `The money does not add up in ${counted(found, 'place')}`,
    next: 'Open the order, and compare it with the receipts and the card terminal’s slips.',
  },
  numbers: {
    holds: ({ counts }) =>
      `${counted(counts.numbers, 'number')} of orders, receipts and invoices, none used twice, none missing without a reason`,
    wrong: found => `${counted(found, 'number')} of orders, receipts or invoices missing or used twice`,
    next: 'Note them for your accountant, with the revision above: a gap in the receipts has to be explained.',
  },
  trail: {
    holds: ({ counts }) =>
      `${counted(counts.records, 'record')} in the audit trail, none missing, none changed afterwards`,
    wrong: found => `${counted(found, 'record')} in the audit trail missing or changed`,
    next: 'Something other than the tills wrote to the cluster. Find out who can reach its nodes.',
  },
  customers: {
    holds: ({ counts }) => `${counted(counts.purchases, 'purchase')}, each found under its customer`,
    wrong: found => `${counted(found, 'entry', 'entries')} of customers or staff not in order`,
    next: 'The sales themselves are safe. Until this is fixed, find these orders by their number.',
  },
  baskets: {
    holds: ({ counts }) =>
      counts.baskets === 0
        ? 'No basket is open'
        : `${counted(counts.baskets, 'open basket')}, held only for a limited time`,
    wrong: found => `${counted(found, 'basket')} would hold places forever`,
    next: 'Restart the till that the key names: it then releases what it held.',
  },
  values: {
    holds: ({ counts }) => `${counted(counts.keys, 'value')} in the cluster, all readable`,
    wrong: found => `${counted(found, 'value')} that this till cannot use`,
    next: 'Look at the value. If a newer version wrote it, update this till.',
  },
  terminals: {
    holds: ({ terminals }) =>
      !terminals?.same.length
        ? 'No till answered'
        : `${counted(terminals.same.length, 'till shows', 'tills show')} exactly what the cluster has`,
    wrong: () => 'A till shows different places as taken',
    next: 'Restart that till before it sells anything else: it then reloads everything.',
  },
}

export const integrityCheckText = {
  title: 'Proof',
  intro: 'Checks all data in the cluster: no place sold twice, no sale lost.',
  begin: 'Check now',
  stop: 'Stop',
  never: 'Nothing has been checked on this till yet',
  neverBody:
    'The check reads everything in the cluster at one moment, compares it place by place and cent by cent, and asks every till what it shows. You can keep selling.',
  well: 'Everything is in order',
  wellButGaps: 'In order, apart from the gaps of a restore',
  unasked: 'The data is in order, but the tills were not asked',
  unheard: (tills: number) => `The data is in order, but ${counted(tills, 'till')} did not answer`,
  wrong: (found: number) => `${counted(found, 'thing is', 'things are')} not in order`,
  halfFilled:
    'The command “populate” has not finished, so its last orders are half written. Let it finish or run it again, then check again.',
  when: (at: string, { revision, seconds, counts }: IntegrityCheckResult) =>
    `${at} · revision ${revision} · ${counted(counts.keys, 'key')} in ${seconds.toFixed(1)} s`,
  asking: 'Asking every till what it shows',
  reading: (done: number, total: number) => `Reading ${count(done)} of ${count(total)} keys`,
  comparing: 'Comparing',
  failed: {
    'no-answer': {
      title: 'The cluster did not answer, so nothing was checked',
      next: 'See which nodes answer on the Health page, then try again.',
    },
    ended: {
      title: 'The check was interrupted',
      next: 'Try again. If it happens twice, this computer is short of memory: use another till.',
    },
  } satisfies Record<NonNullable<IntegrityCheckState['failed']>, { title: string; next: string }>,
  checked: 'What was checked',
  topics,
  next: 'What to do',
  openOrder: 'Open the order',
  look: (key: string) => `Look at ${key}`,
  more: (more: number) => `and ${count(more)} more`,
  tills: 'Tills',
  tillsHint:
    'Did each show the same places as taken? A till that sells by itself is checked with the till on whose computer it runs.',
  unaskedWhy: 'The house’s storage is full. Make room on the Health page, then check again.',
  noTills: 'No till was running.',
  till: { same: 'yes', differ: 'no', silent: 'no answer' },
  silentNext: 'A till that does not answer has frozen or lost the network. This is not an error in the data.',
}
