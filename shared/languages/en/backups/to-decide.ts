import type { Obstacle } from '../../../backups/obstacle'
import type { ChangeTopic, Lock } from '../../../backups/recovery'
import { count, counted, listOf } from '../format'

const comesBack = 'Then this can come back.'
const again = (where: string) => `Check it under ${where}, and make the change again if it is still wanted.`

/** The list of what is left to decide after a restore. */
export const toDecideText = {
  title: 'Left to decide',
  about: (n: number) =>
    `This was done before the restore or take-over, and has not come back: ${counted(n, 'entry', 'entries')}.`,
  nothing: 'Nothing is left to decide.',
  looking: 'Checking what can come back…',
  facts: {
    happened: 'Missing',
    customer: 'Customer',
    bought: 'For',
    money: 'Money',
    why: 'Why not back',
    locked: 'Locked',
    toDo: 'What to do',
    otherwise: 'Otherwise',
  },
  order: (number: string) => `Order ${number}`,
  taken: (sum: string) => `${sum} taken`,
  paidBack: (sum: string) => `${sum} paid back`,
  asked: (sum: string) => `${sum} asked of the card`,
  noMoney: 'No money moved',
  inShift: (number: number) => `shift ${number}`,
  giftCard: (code: string) => `Gift card ${code}`,
  places: (n: number) => counted(n, 'place'),
  locks: {
    order: () => 'the order',
    gift: code => `gift card ${code}`,
    voucher: code => `voucher ${code}`,
    drawer: number => `the shift of drawer ${Number(number)}`,
    settlement: () => 'all settlements',
  } as Record<Lock['kind'], (id: string) => string>,
  /** `it` names the places, the code or the till. */
  why: {
    taken: it => `Somebody else now has ${it}.`,
    event: () => 'The event is cancelled or missing, or no longer has this place or price.',
    gift: it => `Gift card ${it} is missing, or has too little left on it.`,
    voucher: it => `Voucher ${it} is missing or used up.`,
    code: it => `The code ${it} now belongs to another gift card.`,
    card: () => 'The card payment was never confirmed.',
    group: () => 'More than a hundred of its places were given to others.',
    till: it => `${it} has not been started since the restore, and could give the same numbers again.`,
    number: () => 'Its order, receipt or invoice number now belongs to another order.',
    changed: () => 'The order was changed in another way since the restore.',
    level: () => 'Recovering a change to an order is new, and not switched on yet.',
    unknown: () => 'The till did not note what this change made of the order.',
  } as Record<Obstacle['why'], (it: string) => string>,
  remedy: {
    taken: `Free the place, for example by exchanging the other customer’s ticket. ${comesBack}`,
    till: `Start that till or press “It will not come back”, as the top of this page advises. ${comesBack}`,
    level: `Update all tills, and switch it on under Cluster → Tills. ${comesBack}`,
  },
  pressRecover: 'Press Recover. It comes back with its numbers, and no money moves.',
  pressDone: 'Press “Give up…”.',
  unlessDone: 'First make sure that nobody has settled this yet.',
  afterDone: {
    tell: 'Tell the customer that this order is no longer valid.',
    giveBack: (sum: string) => `Give ${sum} back without entering a refund: this money is not in the books.`,
    giftUntouched: 'The gift card’s balance is as if this had never happened.',
    checkCard: 'If the card terminal charged the card, refund it there.',
    repeat: 'Make the change again in the order, if it is still wanted.',
    paidTwice: (sum: string) =>
      `If the order shows that the customer paid again, give ${sum} back without entering a refund. If it still asks for the money, enter the payment, but take none. If it can no longer be paid, give the money back too.`,
    refundedTwice: (sum: string) =>
      `If the order shows the same refund, the customer got ${sum} twice: ask for it back, and enter nothing. If not, enter the refund, but pay nothing out.`,
    byReceipt: 'Compare the order with the customer’s receipt. Enter what it lacks, but move no money.',
    noTerminal: 'For a card, enter it at a till that drives no card terminal.',
  },
  topics: {
    'z-report': {
      name: 'Z report',
      next: 'Keep the printed Z report for the book-keeper: the books lack it. Hand over no cash again.',
    },
    settlement: {
      name: 'Settlement',
      next: 'Do not pay the promoter again. Open the event’s statement under Reports. If it is still open, close it as on the paper, but pay nothing. If it was settled and paid again, ask for the money back.',
    },
    movement: {
      name: 'Cash movement',
      next: 'Move no cash again. If its shift is still open and lacks the movement, enter it as on its slip. Otherwise keep the slip: it explains the shift’s difference.',
    },
    shift: {
      name: 'Shift',
      next: 'Check under Drawer that each drawer is shown where it really is. Move no cash again.',
    },
    import: { name: 'Import', next: 'Run the import again.' },
    'gift-card': { name: 'Gift card', next: again('Manage → Gift cards') },
    voucher: { name: 'Voucher', next: again('Manage → Vouchers') },
    person: {
      name: 'Person',
      next: 'Check this person’s details and access, and make the change again if it is still wanted.',
    },
    'api-key': {
      name: 'Key of a program',
      next: 'Check the programs’ keys now: one that was revoked may work again.',
    },
    event: { name: 'Event', next: again('Manage → Events') },
    hall: { name: 'Hall', next: again('Manage → Halls') },
    places: { name: 'Held places', next: again('Manage → Events') },
    setting: { name: 'Setting', next: again('Manage → Settings') },
    other: {
      name: 'Another change',
      next: 'Ask who worked at this till then, and make the change again if it is still wanted.',
    },
  } satisfies Record<ChangeTopic, { name: string; next: string }>,
  closeAgain:
    'Its shift is open again: count it with the sums on that paper plus what was taken since, and close it. The book-keeper must use only one of the two Z reports.',
  /** By the last word of an action of the audit trail. */
  did: {
    created: 'Created',
    issued: 'Issued',
    opened: 'Opened',
    counted: 'Counted',
    closed: 'Closed',
    moved: 'Moved',
    cancelled: 'Cancelled',
    removed: 'Removed',
    revoked: 'Revoked',
    erased: 'Erased',
    merged: 'Merged',
  } as Record<string, string>,
  moved: { in: (sum: string) => `${sum} put in`, out: (sum: string) => `${sum} taken out` },
  expected: (sum: string) => `${sum} expected`,
  balance: (sum: string) => `${sum} left on it`,
  conflictWhy: 'It was changed again since the restore, or builds on something else that is missing.',
  recover: 'Recover',
  recoverAll: (n: number) => `Recover ${count(n)} orders`,
  done: 'Give up…',
  question: (name: string) => `${name}: give this up for good?`,
  frees: (locked: readonly string[]) => `This frees ${listOf(locked)}.`,
  yes: 'Yes, give it up',
  no: 'Keep it',
  givenUp: (name: string) => `${name}: still to do`,
  decided: (n: number) => `${counted(n, 'change is', 'changes are')} decided`,
  recovered: 'recovered',
  unbooked: 'recovered; no Z report has its money',
  doneBy: (name: string) => `given up by ${name}`,
}
