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
  'other-date-again': {
    breaks: 'another date is given without looking for the order of an earlier try',
    hunting,
    edit: {
      file: 'services/cancelling/rebooking.ts',
      right: 'await madeOrGivenUp(parts, loss.rebookedIn)',
      wrong: 'undefined',
    },
  },
  'other-dates-at-once': {
    breaks: 'another date is begun although a second one was begun meanwhile',
    hunting,
    edit: {
      file: 'services/selling/changes/called-off-money.ts',
      right: 'rebooked.findLast(rebooking => rebooking.lostIn === lostIn)?.orderId !== insteadOf',
      wrong: 'false',
    },
  },
}
