import type { Hunting } from './hunting'
import type { Mutant } from './mutant'

const hunting: Hunting = {
  faults: ['answers delayed'],
  operations: ['sell for an uncertain date', 'postpone', 'give up the old date', 'take another date'],
  thinkMs: 50,
  orders: 0,
  leastMs: 15_000,
}

export const otherDateMutants: Record<string, Mutant> = {
  'other-date-and-refund': {
    breaks: 'the refund stays due after it has paid for another date',
    hunting,
    edit: {
      file: 'services/selling/changes/other-date.ts',
      right: 'withdrawn.includes(refund)',
      wrong: 'false',
    },
  },
  'other-dates-at-once': {
    breaks: 'another date is booked although a second one was booked meanwhile',
    hunting,
    edit: {
      file: 'services/selling/changes/other-date.ts',
      right: 'from.length !== held.length || !canPayAgain(order, lost)',
      wrong: 'false',
    },
  },
}
