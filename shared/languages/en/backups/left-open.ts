import type { PaperSeries } from '../../../drawers/paper-numbers'
import { count, counted, isOne, listOf } from '../format'

const firstOf = (all: readonly string[]) =>
  listOf(all.length > 4 ? [...all.slice(0, 3), `${count(all.length - 3)} more`] : all)

/** What a restore has left open, for the day, the audit and the health page. */
export const leftOpenText = {
  waiting: {
    title: 'The books are not complete since the restore or take-over',
    next: 'Under Cluster → Backups, an admin sees which tills to start, and decides about the rest.',
  },
  gaps: {
    title: 'A restore has left gaps in the books',
    next: 'Keep the printed Z reports, slips, receipts and invoices with the accounts. What was entered again from them is in the figures already: do not book it twice.',
  },
  tills: (names: readonly string[]) =>
    `${listOf(names)} ${isOne(names.length) ? 'has not reported what it' : 'have not reported what they'} did last.`,
  sales: (numbers: readonly string[]) =>
    `${isOne(numbers.length) ? 'Order' : 'Orders'} ${firstOf(numbers)} ${isOne(numbers.length) ? 'waits' : 'wait'} for a decision.`,
  conflicts: (howMany: number) =>
    `${counted(howMany, 'lost change waits', 'lost changes wait')} for a decision.`,
  skippedZ: (from: number, to: number) =>
    from === to
      ? `Z report ${from} is missing, and its number was skipped.`
      : `Z reports ${from} to ${to} are missing, and their numbers were skipped.`,
  skippedMovements: (from: number, to: number) =>
    from === to
      ? `Cash movement ${from} is missing, and its number was skipped.`
      : `Cash movements ${from} to ${to} are missing, and their numbers were skipped.`,
  skippedPapers: (upTo: readonly string[]) =>
    `The numbers up to ${listOf(upTo)} were skipped. Their orders, receipts and invoices exist only on paper.`,
  lostTills: (names: readonly string[]) =>
    `The last orders, receipts and invoices of ${listOf(names)} are missing, unless another till brought them back or they were entered again.`,
  lostOrder: (tills: readonly string[]) =>
    `The last orders and gift cards of ${listOf(tills)} may be missing since the restore or take-over. Show the customer’s ticket or receipt to a manager: see “After a restore” in the manual.`,
  orderMayLack: {
    title: 'This order may be incomplete',
    next: (tills: readonly string[]) =>
      `A later payment or refund at ${listOf(tills)} may be missing. Ask for the customer’s receipt before you take or give money.`,
  },
  reentry: {
    says: (tills: readonly string[]) => `Places sold at ${listOf(tills)} may look free`,
    next: 'Those sales have yet to be entered again from paper.',
    title: 'Enter what was lost',
    steps: [
      'Under Drawer, enter the last numbers on paper, if the till asks for them.',
      'Count and close each drawer that is open again, but not the safe. On its Z report, book the difference with Correct.',
      'In a new shift, enter each missing sale, reservation, invoice, payment, refund, gift card and petty cash. Move no money.',
      'Book that shift’s cash as a drop to the safe, and close it.',
      'At the safe, enter what went to or came from the bank. Then count and close the safe.',
      'Check that the folder for backups, on this page, is on another disk.',
    ],
    manual: '“After a restore” in the manual explains each step.',
    done: 'Everything is entered',
    doubt: (till: string) =>
      `End this reminder? The counters then no longer warn that places sold at ${till} may look free.`,
    answers: { yes: 'Yes, end it', no: 'Keep it' },
  },
  shiftAdvice:
    'So a difference need not be anybody’s mistake. Correct the safe only if that till will not come back. “After a restore” in the manual says how, and which Z report counts.',
  strayCash: (shift: number, sum: string) =>
    `${sum} in cash belongs to shift ${shift}, which is missing. No Z report here has it.`,
  giveUpAnswers: { yes: 'Yes, stop waiting', no: 'Keep waiting' },
  giveUp: (till: string) =>
    `Stop waiting for ${till}? What only that till knows stays missing, and places that it sold can be sold again.`,
}

/** The question for the last numbers on paper. */
export const paperNumbersText = {
  title: 'Last numbers on paper',
  why: (tills: readonly string[]) => `The house went on without ${listOf(tills)}.`,
  startOrCorrect: 'Ask an admin which tills to start, or correct each number that is higher on paper.',
  correct: 'Correct each number that is higher on paper.',
  where: 'See “Last numbers” on the newest Z report, and later papers. Add the shifts started since.',
  ofVenue: 'Of the whole house',
  ofTill: (terminalId: string) => `Only numbers that begin with ${terminalId}`,
  series: {
    lastZ: 'Z report',
    lastShift: 'Shift',
    lastMovement: 'Movement',
    lastSettlement: 'Settlement',
    lastOrder: 'Order',
    lastReceipt: 'Receipt',
    lastInvoice: 'Invoice',
  } satisfies Record<PaperSeries, string>,
  noNumber: 'Type only the digits of the number. Other tills’ numbers do not count here.',
  confirm: 'Go on',
  answers: { yes: 'Yes, go on', no: 'Check again' },
  noneHigher: 'Is no number higher on paper? You are asked only once.',
  higher: (numbers: readonly string[]) => `Go on after ${listOf(numbers)}? This cannot be undone.`,
  due: {
    says: 'The last numbers on paper have not been entered yet',
    next: 'Enter them under Drawer. Until then no shift opens or closes.',
  },
}
