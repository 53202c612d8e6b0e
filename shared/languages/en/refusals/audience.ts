import type { audienceRefusals } from '../../../audience/refusals'
import type { Sentences } from '../../sentence'

const ask = 'Please ask at the counter.'

export const audienceSentences: Sentences<typeof audienceRefusals> = {
  WINDOW_CANNOT: ({ why }) => ({
    what: {
      'no-card-terminal': 'You cannot pay here.',
      'no-paper': 'Tickets cannot be printed here now. No money was taken.',
      busy: 'A payment is still under way.',
    }[why],
    next: why === 'busy' ? 'Wait until it has ended.' : ask,
  }),
  TOO_MANY_PLACES: ({ of, limit }) => ({
    what: {
      basket: `The most places at once is ${limit}.`,
      guest: `The most places that you can reserve is ${limit}.`,
      event: 'No more places can be kept here at the moment.',
    }[of],
    next: 'Choose fewer, or ask at the counter.',
  }),
  ASK_AT_COUNTER: ({ why, number }) => ({
    what: {
      collected: `The tickets of order ${number} have been handed out already.`,
      over: `Order ${number} has no tickets any more.`,
      'staff-only': `Only our staff can do this for order ${number}.`,
    }[why],
    next: ask,
  }),
}
