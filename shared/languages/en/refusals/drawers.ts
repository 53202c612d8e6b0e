import type { drawerRefusals } from '../../../drawers/refusals'
import type { RefusalTexts } from '../../sentence'

export const drawerSentences: RefusalTexts<typeof drawerRefusals> = {
  NO_SHIFT: ({ why }) => ({
    what: why === 'none' ? 'There is no drawer in this till.' : 'This drawer’s shift belongs to another day.',
    next: 'Start a shift to take or pay out cash.',
  }),
  SHIFT_IS: ({ drawer, state, terminalId }) => ({
    what: `${drawer === 0 ? 'The safe' : `Drawer ${drawer}`} ${
      {
        open: terminalId ? `is in till ${terminalId}` : 'has not been counted',
        paused: 'has a paused shift',
        counting: 'is being counted',
        closed: 'has already been closed',
        over: 'still has a shift from another day',
      }[state]
    }.`,
    next: 'Check it on the Cash drawer screen.',
  }),
  HOLDS_LESS: ({ isSafe }) => ({
    what: `This is more than the recorded balance of the ${isSafe ? 'safe' : 'drawer'}.`,
    next: isSafe
      ? 'Check the amount. A manager can record cash from the bank under Cash drawer → Safe → Cash in.'
      : 'Check the amount.',
  }),
  PAPER_NUMBERS_NEEDED: () => ({
    what: 'The next number may have been printed before the restore or the switch to the standby computer.',
    next: 'Enter the last numbers under Cash drawer, then try again.',
  }),
  PAPER_NUMBER_WRONG: ({ why, known }) => ({
    what: {
      lower: `Number ${known} has already been issued.`,
      absurd: `That is too far above ${known}, the last known number.`,
      'above-shifts': 'There cannot be more Z reports than shifts.',
    }[why],
    next:
      why === 'lower'
        ? 'Keep this number unless a printed document shows a higher one.'
        : 'Check the printed document again.',
  }),
  WITNESS_NEEDED: () => ({
    what: 'This needs a witness.',
    next: 'Ask another supervisor to enter their PIN.',
  }),
}
