import type { WaitingReason, waitingRefusals } from '../../../waiting/refusals'
import type { Sentence, Sentences } from '../../sentence'

const reasons: Record<WaitingReason, Sentence> = {
  listed: { what: 'This customer is on the list already.', next: 'For another wish, take them off first.' },
  unreachable: { what: 'We could not reach this customer.', next: 'Ask for a telephone number.' },
  'no-ticket': {
    what: 'No ticket on sale can meet this wish.',
    next: 'Choose another ticket, or fewer places.',
  },
  changed: { what: 'The entry has changed, or its offer is being paid.', next: 'Look at the list again.' },
}

export const waitingSentences: Sentences<typeof waitingRefusals> = {
  WAITING_REFUSED: ({ reason }) => reasons[reason],
}
