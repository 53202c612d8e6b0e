import type { shopRefusals } from '../../../shop/refusals'
import type { RefusalTexts } from '../../sentence'

export const shopSentences: RefusalTexts<typeof shopRefusals> = {
  SHOP_CLOSED: () => ({
    what: 'The online shop cannot take payments at the moment.',
    next: 'Please try again later.',
  }),
  CODE_NOT_ACCEPTED: () => ({
    what: 'This code is not valid for this order.',
    next: 'Check the code and try again.',
  }),
  SEAT_STRANDED: () => ({
    what: 'These seats would leave a single seat on its own.',
    next: 'Move along to close the gap, or leave at least two seats.',
  }),
  WHEELCHAIR_SPACE_NEEDED: () => ({
    what: 'A companion seat is sold only with its wheelchair space.',
    next: 'Choose both, or remove the companion seat.',
  }),
  TOO_MANY_TRIES: () => ({ what: 'There have been too many attempts.', next: 'Please try again later.' }),
}
