import type { CardProblem, CardStatus } from '../../cards/card-terminal'
import type { Sentence } from '../sentence'
import { counted } from './format'

const statuses: Record<CardStatus, string> = {
  connecting: 'Calling the terminal…',
  working: 'Please wait…',
  'present-card': 'Please present the card',
  'watch-pad': 'The customer’s turn at the terminal',
  'wrong-pin': 'Wrong PIN',
  'asking-bank': 'Asking the bank…',
  'remove-card': 'Please remove the card',
  'card-unreadable': 'The card cannot be read',
  aborting: 'Aborting…',
  'finding-out': 'No answer: asking what happened…',
}

const problems: Record<CardProblem, Sentence> = {
  declined: { what: 'The card was declined.', next: 'Try it again, or another card.' },
  aborted: { what: 'It was aborted.', next: 'No money has moved.' },
  busy: { what: 'The terminal is busy.', next: 'Finish what its display shows, and try again.' },
  currency: { what: 'The terminal does not take this currency.', next: 'Choose another way to pay.' },
  'no-bank': { what: 'The terminal cannot reach the bank.', next: 'Check its internet connection.' },
  refused: {
    what: 'The terminal refuses.',
    next: 'Read its display. The password in the settings may be wrong.',
  },
  unreachable: {
    what: 'The terminal cannot be reached.',
    next: 'Check its power, its cable and its address.',
  },
  silent: { what: 'Nothing answers at this address.', next: 'Restart the terminal, and check its address.' },
  'not-a-terminal': { what: 'What answers is no card terminal.', next: 'Check the address and the port.' },
  'not-set-up': {
    what: 'This till drives no card terminal.',
    next: 'A manager sets one up in the settings.',
  },
  'needs-service': {
    what: 'The card terminal asks to be initialised or checked.',
    next: 'Start that in its own menu, or call its provider.',
  },
  lost: { what: 'The connection broke.', next: 'The terminal says that no money has moved.' },
}

/** What is said about the card terminal that a till drives. */
export const cardTerminalText = {
  statuses,
  problems,
  code: (code: string) => `(Code ${code})`,
  abort: 'Abort',

  paying: (amount: string) => `${amount} at the card terminal`,
  payingWhy: 'The sale completes by itself.',
  notPaid: (amount: string) => `${amount} is not paid`,

  givingBack: (amount: string, number: string) => `${amount} goes back to the card for ${number}`,
  owed: (amount: string, number: string) => `${amount} has not gone back to the card for ${number}`,
  card: (lastFour: string) => `Card ending in ${lastFour}.`,
  owedWhy: 'The card was charged, and the order does not keep the money.',
  givenUnknown: 'The terminal gave no answer. Read its display or its last receipt before you try again.',
  more: (n: number) => `${n} more after this one.`,
  giveBack: 'Give back now',
  byHand: 'Given back by hand',
  byHandTask: {
    title: (sum: string) => `Refund ${sum} at the card terminal`,
    why: (number: string) => `Order ${number}. It is due back until you confirm it here.`,
    fromBefore: (number: string) =>
      `Order ${number}, from before the restart. Check the terminal’s receipts first: it may be refunded already.`,
    done: 'It is refunded',
    later: 'Leave it due',
  },
  byHandSure: 'Yes, the card has it',
  given: (amount: string, number: string) => `${amount} is back on the card for ${number}`,
  givenWhy: 'The terminal has done it. Key nothing in there.',
  close: 'Close',
  unprinted: 'A receipt of the card terminal was not printed',
  printAgain: 'Print it',

  settings: {
    hostHint: 'The terminal shows it in its network menu.',
    password: 'Password for tills',
    passwordHint: 'Six digits, from the terminal’s provider.',
    badPassword: 'Enter six digits.',
    printsAtTill: 'Print its receipts on this till’s printer',
    test: 'Test',
    ready: (deviceId: string) => `Terminal ${deviceId} answers, and accepts this till.`,
  },

  day: {
    close: 'End of day at the card terminal',
    sure: 'Close the terminal’s day?',
    sureWhy: 'It hands its payments to the bank. After that they can be refunded, but not reversed.',
    confirm: 'Close the day',
    first: 'At the day’s last shift, do this first: the Z report then has the terminal’s total.',
    afterZ: 'The terminal’s day was closed after this Z report',
    recorded: (deviceId: string, n?: number) =>
      n === undefined
        ? `Terminal ${deviceId}`
        : `Terminal ${deviceId}, ${counted(n, 'transaction', 'transactions')}`,
    beside: (own: string, till: string) => `${own}; the till has ${till}`,
    closed: (total: string) => `The terminal’s day is closed: ${total}`,
    closedPlain: 'The terminal’s day is closed. Its receipt has the totals.',
    even: 'This till has the same sum.',
    uneven: (own: string) =>
      `This till has ${own}. Look for amounts keyed in at the terminal, or for an end of day that it made by itself.`,
    unknown: 'The terminal gave no answer. Its display or its receipt shows whether the day is closed.',
    brand: (brand: string, count: number, total: string) =>
      `${brand === 'other' ? 'Other cards' : brand} (${count}): ${total}`,
  },
}
