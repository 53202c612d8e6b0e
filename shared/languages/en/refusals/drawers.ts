import type { drawerRefusals } from '../../../drawers/refusals'
import type { Sentences } from '../../sentence'

export const drawerSentences: Sentences<typeof drawerRefusals> = {
  NO_SHIFT: ({ why }) => ({
    what: why === 'none' ? 'No drawer is in this till.' : 'This drawer’s business day is over.',
    next: 'Start a shift to take or give cash.',
  }),
  SHIFT_IS: ({ drawer, state, terminalId }) => ({
    what: `${drawer === 0 ? 'The safe' : `Drawer ${drawer}`} ${
      {
        open: terminalId ? `is in till ${terminalId}` : 'is not counted',
        paused: 'has a paused shift',
        counting: 'is being counted',
        closed: 'was closed meanwhile',
        over: 'has an earlier day’s shift',
      }[state]
    }.`,
    next: 'Look at it under Drawer.',
  }),
  HOLDS_LESS: ({ isSafe }) => ({
    what: `By the books, the ${isSafe ? 'safe' : 'drawer'} does not hold that much.`,
    next: isSafe
      ? 'Check the amount. A manager records cash from the bank under Drawer → Safe → Cash in.'
      : 'Check the amount.',
  }),
  PAPER_NUMBERS_NEEDED: () => ({
    what: 'Since the restore or take-over, the next number may already be on paper.',
    next: 'Enter the last numbers under Drawer, then try again.',
  }),
  PAPER_NUMBER_WRONG: ({ why, known }) => ({
    what: {
      lower: `Number ${known} was already given.`,
      absurd: `That is too far above ${known}, the last known number.`,
      'above-shifts': 'There cannot be more Z reports than shifts.',
    }[why],
    next: why === 'lower' ? 'Keep it, unless a paper has a higher one.' : 'Look at the paper again.',
  }),
  WITNESS_NEEDED: () => ({ what: 'This needs a witness.', next: 'Ask another supervisor for their PIN.' }),
}
