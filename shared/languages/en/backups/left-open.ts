import type { DocumentSeries } from '../../../drawers/paper-numbers'
import { count, counted, isOne, listOf } from '../format'

const firstOf = (all: readonly string[]) =>
  listOf(all.length > 4 ? [...all.slice(0, 3), `${count(all.length - 3)} more`] : all)

/** Unresolved items after a restore, shown in the daily reconciliation, the integrity check and Health. */
export const leftOpenText = {
  waiting: {
    title: 'Some records are missing after the restore or failover',
    next: 'An admin can see which tills to start and resolve any conflicts under Cluster → Backups.',
  },
  gaps: {
    title: 'A restore has left gaps in the accounts',
    next: 'Keep the printed Z reports, slips, receipts and invoices with the accounts. Anything you re-entered from them is already included in the figures, so do not record it twice.',
  },
  tills: (names: readonly string[]) =>
    `${listOf(names)} ${isOne(names.length) ? 'has not reported its' : 'have not reported their'} latest activity.`,
  sales: (numbers: readonly string[]) =>
    `${isOne(numbers.length) ? 'Order' : 'Orders'} ${firstOf(numbers)} ${isOne(numbers.length) ? 'is waiting' : 'are waiting'} for a decision.`,
  conflicts: (howMany: number) =>
    `${counted(howMany, 'lost change is waiting', 'lost changes are waiting')} for a decision.`,
  skippedZ: (from: number, to: number) =>
    from === to
      ? `Z report ${from} is missing, and its number was skipped.`
      : `Z reports ${from} to ${to} are missing, and their numbers were skipped.`,
  skippedMovements: (from: number, to: number) =>
    from === to
      ? `Cash movement ${from} is missing, and its number was skipped.`
      : `Cash movements ${from} to ${to} are missing, and their numbers were skipped.`,
  skippedPapers: (upTo: readonly string[]) =>
    `Numbers up to ${listOf(upTo)} were skipped. The orders, receipts and invoices with those numbers exist only on paper.`,
  lostTills: (names: readonly string[]) =>
    `The latest orders, receipts and invoices from ${listOf(names)} are missing, unless they were recovered from another till or re-entered.`,
  lostOrder: (tills: readonly string[]) =>
    `The latest orders and gift cards from ${listOf(tills)} may have been lost in the restore or failover. Show the customer’s ticket or receipt to a manager, who can follow “After a restore” in the manual.`,
  orderMayLack: {
    title: 'This order may be incomplete',
    next: (tills: readonly string[]) =>
      `A later payment or refund at ${listOf(tills)} may be missing. Check the customer’s receipt before you take a payment or give a refund.`,
  },
  reentry: {
    says: (tills: readonly string[]) => `Seats sold at ${listOf(tills)} may show as available`,
    next: 'Those sales still need to be re-entered from paper records.',
    title: 'Re-enter lost transactions',
    steps: [
      'Under Cash drawer, enter the last printed numbers if the till asks for them.',
      'Count and close each drawer that has reopened, except the safe. On its Z report, click Correct to record the difference.',
      'In a new shift, enter each missing sale, reservation, invoice, payment, refund, gift card and petty cash slip. Do not take or pay out any money.',
      'Record that shift’s cash as a drop to the safe, then close the shift.',
      'For the safe, enter any bank deposits and withdrawals. Then count and close the safe.',
      'Check that the backup folder shown on this page is on another disk.',
    ],
    manual: '“After a restore” in the manual explains each step.',
    done: 'Mark as done',
    doubt: (till: string) =>
      `Dismiss this reminder? Cashiers will no longer be warned that seats sold at ${till} may show as available.`,
    answers: { yes: 'Yes, dismiss', no: 'Keep reminder' },
  },
  shiftAdvice:
    'This means that a difference may not be anyone’s mistake. Only correct the safe if that till is permanently lost. “After a restore” in the manual explains how, and which Z report to use.',
  strayCash: (shift: number, sum: string) =>
    `${sum} in cash belongs to shift ${shift}, which is missing. It is not included in any Z report here.`,
  giveUpAnswers: { yes: 'Yes, stop waiting', no: 'Keep waiting' },
  giveUp: (till: string) =>
    `Stop waiting for ${till}? Anything recorded only on that till will remain missing, and seats that it sold could be sold again.`,
}

/** The form that asks for the last printed document numbers. */
export const paperNumbersText = {
  title: 'Last printed numbers',
  why: (tills: readonly string[]) => `Selling has resumed without ${listOf(tills)}.`,
  startOrCorrect:
    'Ask an admin which tills to start, or update the numbers below if your printouts show higher ones.',
  correct: 'Update the numbers below if your printouts show higher ones.',
  where: 'Check “Last numbers” on the latest Z report and anything printed after it.',
  ofVenue: 'Across all tills',
  ofTill: (terminalId: string) => `Only numbers that begin with ${terminalId}`,
  series: {
    lastZ: 'Z report',
    lastShift: 'Shift',
    lastMovement: 'Movement',
    lastSettlement: 'Settlement',
    lastOrder: 'Order',
    lastReceipt: 'Receipt',
    lastInvoice: 'Invoice',
  } satisfies Record<DocumentSeries, string>,
  noNumber: 'Enter digits only. Ignore numbers from other tills.',
  confirm: 'Continue',
  answers: { yes: 'Yes, continue', no: 'Check again' },
  noneHigher: 'Are you sure that no printout has a higher number? You will not be asked again.',
  higher: (numbers: readonly string[]) =>
    `Continue numbering after ${listOf(numbers)}? This cannot be undone.`,
  due: {
    says: 'The last printed numbers have not been entered yet',
    next: 'Enter them under Cash drawer. Until then, shifts cannot be opened or closed.',
  },
}
