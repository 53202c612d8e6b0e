import type { codeRefusals } from '../../../codes/refusals'
import type { Sentences } from '../../sentence'

const whyUnusable = {
  unknown: 'does not exist',
  'used-up': 'has already been used up',
  'not-yet': 'is not valid yet',
  ended: 'is no longer valid',
  'other-event': 'is only for other events',
  unpaid: 'is not paid for yet',
  cancelled: 'was cancelled',
  'other-currency': 'is in another currency',
}

export const codeSentences: Sentences<typeof codeRefusals> = {
  GIFT_TOO_LOW: ({ code, balanceMinor, reason }) =>
    reason
      ? {
          what: `The gift card “${code}” ${whyUnusable[reason]}.`,
          next: 'No money was moved. Check the code, or choose another method.',
        }
      : {
          what:
            balanceMinor === 0
              ? 'Nothing is left on this gift card.'
              : 'There is not enough money on this gift card.',
          next: 'No money was taken. Check its balance, and pay the rest another way.',
        },
  VOUCHER_UNUSABLE: ({ code, reason }) => ({
    what: `The voucher “${code}” ${whyUnusable[reason]}.`,
    next: 'Nothing was sold. Remove the voucher, or use another one.',
  }),
  GIFT_SPENT: ({ code }) => ({
    what: `The gift card “${code}” has been used, so it cannot come back.`,
    next: 'Nothing was given back. Refund the rest of the order without it.',
  }),
  GIFT_IS_SOLD: ({ code }) => ({
    what: `The gift card “${code}” was sold at a till.`,
    next: 'Refund it in its order, so that the money goes back too.',
  }),
  CODE_TAKEN: ({ code }) => ({
    what: `Another card already has the code “${code}”.`,
    next: 'Choose another code, or check the balance of the existing card.',
  }),
}
