import type { peopleRefusals } from '../../../errors/people'
import type { Sentences } from '../../sentence'

export const peopleSentences: Sentences<typeof peopleRefusals> = {
  ORDERS_STILL_OPEN: ({ numbers }) => ({
    what: `Nothing was erased, because a reservation, an invoice or a refund is still open: ${numbers.join(', ')}.`,
    next: 'Once that is paid or cancelled, the data can be erased.',
  }),
  TOO_MANY_LINKED: ({ most }) => ({
    what: `At most ${most} customers can be linked with each other.`,
    next: 'Remove one of the links first.',
  }),
}
