import type { CardProblem, CardStatus } from '../../cards/card-terminal'
import type { Sentence } from '../sentence'
import { counted } from './format'

const statuses: Record<CardStatus, string> = {
  connecting: 'Connecting to the terminal…',
  working: 'Please wait…',
  'present-card': 'Please present the card',
  'key-card': 'Key the caller’s card into the reader',
  'watch-pad': 'Waiting for the customer',
  'wrong-pin': 'Wrong PIN',
  'asking-bank': 'Authorising…',
  'remove-card': 'Please remove the card',
  'card-unreadable': 'The card cannot be read',
  aborting: 'Cancelling…',
  'finding-out': 'No response. Checking the status…',
}

const problems: Record<Exclude<CardProblem, 'stripe'>, Sentence> = {
  declined: { what: 'The card was declined.', next: 'Try again or use another card.' },
  aborted: { what: 'The transaction was cancelled.', next: 'No money was transferred.' },
  busy: { what: 'The terminal is busy.', next: 'Follow the instructions on its display, then try again.' },
  currency: { what: 'The terminal does not accept this currency.', next: 'Choose another payment method.' },
  'no-bank': { what: 'The terminal cannot reach the bank.', next: 'Check its internet connection.' },
  refused: {
    what: 'The terminal rejected the request.',
    next: 'Check its display. The password in the settings may be wrong.',
  },
  unreachable: {
    what: 'The terminal cannot be reached.',
    next: 'Check its power, cable and address.',
  },
  silent: {
    what: 'There is no response from this address.',
    next: 'Restart the terminal, and check its address.',
  },
  'not-a-terminal': {
    what: 'The device at this address is not a card terminal.',
    next: 'Check the address and the port.',
  },
  'not-set-up': {
    what: 'No card terminal is connected to this till.',
    next: 'A manager can set one up in the settings.',
  },
  'needs-service': {
    what: 'The card terminal needs to be initialised or checked.',
    next: 'Do this from the terminal’s menu, or call your provider.',
  },
  'too-small': { what: 'This amount is below Stripe’s minimum.', next: 'Choose another payment method.' },
  'reader-offline': {
    what: 'Stripe cannot reach the reader.',
    next: 'Check its power and internet connection.',
  },
  'reader-unknown': {
    what: 'This reader is not registered with the venue’s Stripe account.',
    next: 'A manager can register it again under Manage → This till.',
  },
  lost: { what: 'The connection was lost.', next: 'The terminal reports that no money was transferred.' },
}

/** Text for an integrated card terminal. */
export const cardTerminalText = {
  statuses,
  problems,
  code: (code: string) => `(Code ${code})`,
  abort: 'Cancel transaction',

  paying: (amount: string) => `${amount} at the card terminal`,
  payingWhy: 'The sale will complete automatically.',
  notPaid: (amount: string) => `${amount} is still due`,

  givingBack: (amount: string, number: string) => `Refunding ${amount} to the card for ${number}`,
  owed: (amount: string, number: string) => `${amount} has not been refunded to the card for ${number}`,
  card: (lastFour: string) => `Card ending in ${lastFour}.`,
  owedWhy: 'The card was charged, and the payment needs to be refunded.',
  givenUnknown: 'The terminal did not respond. Check its display or its last receipt before you try again.',
  more: (n: number) => `${n} more after this one.`,
  giveBack: 'Refund now',
  byHand: 'Refunded manually',
  byHandTask: {
    title: (sum: string) => `Refund ${sum} at the card terminal`,
    why: (number: string) => `Order ${number}. The refund remains due until you confirm it here.`,
    fromBefore: (number: string) =>
      `Order ${number}, from before the restart. Check the terminal’s receipts first, as it may already have been refunded.`,
    done: 'Mark as refunded',
    later: 'Refund later',
  },
  byHandSure: 'Yes, it was refunded',
  given: (amount: string, number: string) => `${amount} was refunded to the card for ${number}`,
  givenWhy: 'The refund is complete. You do not need to enter it on the terminal.',
  close: 'Close',
  unprinted: 'A card receipt was not printed',
  printAgain: 'Print receipt',

  reader: {
    which: 'Reader',
    register: 'Register a new reader',
    simulated: 'Simulated reader',
    code: 'Registration code',
    codeHint: 'Generate a pairing code in the reader’s settings.',
    noCode: 'Enter the code that the reader shows.',
    simulatedWhy: 'This reader is a simulation. No money is taken.',
    goodCard: 'Present a good card',
    declinedCard: 'Present a declined card',
    byPhone: 'Card by phone',
    byHand: 'Use a standalone terminal',
    undecided: (amount: string) => `${amount} may have been charged`,
    undecidedWhy:
      'Stripe has not confirmed the result. The till keeps asking, and the seats stay taken. Do not take another payment.',
    interac: (amount: string) => `${amount} can be refunded when the customer presents their Interac card`,
    refund: 'Refund at the reader',
  },

  settings: {
    hostHint: 'You can find this in the terminal’s network menu.',
    password: 'Terminal password',
    passwordHint: 'Six digits, from the terminal’s provider.',
    badPassword: 'Enter six digits.',
    printsAtTill: 'Print card receipts on this till’s printer',
    test: 'Test',
    ready: (deviceId: string) => `Terminal ${deviceId} is connected and ready.`,
  },

  day: {
    close: 'Card terminal end of day',
    sure: 'Run end of day on the terminal?',
    sureWhy:
      'This sends the day’s card payments to the bank. After that, they can be refunded, but not reversed.',
    confirm: 'Run end of day',
    first: 'On the last shift of the day, do this first so that the Z report includes the terminal’s total.',
    afterZ: 'The terminal’s end of day was run after this Z report',
    recorded: (deviceId: string, n?: number) =>
      n === undefined
        ? `Terminal ${deviceId}`
        : `Terminal ${deviceId}, ${counted(n, 'transaction', 'transactions')}`,
    beside: (total: string, till: string) => `${total}; till total ${till}`,
    closed: (total: string) => `End of day is complete: ${total}`,
    closedPlain: 'End of day is complete. The totals are on the terminal’s receipt.',
    even: 'This matches the till’s total.',
    uneven: (total: string) =>
      `The till’s total is ${total}. Check whether any payments were keyed directly into the terminal, or whether it ran an automatic end of day.`,
    unknown:
      'The terminal did not respond. Check its display or receipt to see whether end of day was completed.',
    brand: (brand: string, count: number, total: string) =>
      `${brand === 'other' ? 'Other cards' : brand} (${count}): ${total}`,
  },
}
