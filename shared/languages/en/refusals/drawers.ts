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
    next: 'Check the amount.',
  }),
  WITNESS_NEEDED: () => ({ what: 'This needs a witness.', next: 'Ask another supervisor for their PIN.' }),
}
