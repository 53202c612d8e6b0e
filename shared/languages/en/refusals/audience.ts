import type { audienceRefusals } from '../../../audience/refusals'
import type { RefusalTexts } from '../../sentence'

const ask = 'Please ask at the counter.'

export const audienceSentences: RefusalTexts<typeof audienceRefusals> = {
  WINDOW_CANNOT: ({ why }) => ({
    what: {
      'no-card-terminal': 'You cannot pay here.',
      'no-paper': 'Tickets cannot be printed here at the moment. You have not been charged.',
      busy: 'A payment is still in progress.',
    }[why],
    next: why === 'busy' ? 'Please wait for it to finish.' : ask,
  }),
  TOO_MANY_PLACES: ({ of, limit }) => ({
    what: {
      basket: `The ticket limit is ${limit} per order.`,
      guest: `The ticket limit for reservations is ${limit}.`,
      event: 'We cannot hold any more tickets at the moment.',
    }[of],
    next: 'Choose fewer, or ask at the counter.',
  }),
  ASK_AT_COUNTER: ({ why, number }) => ({
    what: {
      collected: `The tickets for order ${number} have already been collected.`,
      over: `Order ${number} no longer has any tickets.`,
      'staff-only': `Only our staff can do this for order ${number}.`,
    }[why],
    next: ask,
  }),
}
