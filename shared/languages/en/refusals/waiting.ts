import type { WaitingReason, waitingRefusals } from '../../../waiting/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'

const reasons: Record<WaitingReason, Sentence> = {
  listed: {
    what: 'This customer is already on the list.',
    next: 'To add a different request, remove them from the list first.',
  },
  unreachable: { what: 'There is no way to contact this customer.', next: 'Ask for a phone number.' },
  'no-ticket': {
    what: 'None of the tickets on sale matches this request.',
    next: 'Choose another ticket or a smaller quantity.',
  },
  changed: { what: 'This entry has changed, or its offer is being paid for.', next: 'Check the list again.' },
}

export const waitingSentences: RefusalTexts<typeof waitingRefusals> = {
  WAITING_REFUSED: ({ reason }) => reasons[reason],
}
