import type { codeRefusals } from '../../../codes/refusals'
import type { RefusalTexts } from '../../sentence'

const whyUnusable = {
  unknown: 'does not exist',
  'used-up': 'has already been used up',
  'not-yet': 'is not valid yet',
  ended: 'is no longer valid',
  'other-event': 'is only valid for other events',
  unpaid: 'has not been paid for yet',
  cancelled: 'has been cancelled',
  blocked: 'has been blocked',
  'other-currency': 'is in another currency',
}

export const codeSentences: RefusalTexts<typeof codeRefusals> = {
  GIFT_TOO_LOW: ({ code, balanceMinor, reason }) =>
    reason
      ? {
          what: `The gift card “${code}” ${whyUnusable[reason]}.`,
          next: `No payment or refund was made. ${reason === 'blocked' ? 'Ask for its replacement. If there is none, a manager can replace the card under Manage → Gift cards.' : 'Check the code, or choose another method.'}`,
        }
      : {
          what:
            balanceMinor === 0
              ? 'Nothing is left on this gift card.'
              : 'There is not enough money on this gift card.',
          next: 'No money was taken. Check its balance and take the rest by another method.',
        },
  VOUCHER_UNUSABLE: ({ code, reason }) => ({
    what: `The voucher “${code}” ${whyUnusable[reason]}.`,
    next: 'Nothing was sold. Remove the voucher, or use another one.',
  }),
  GIFT_SPENT: ({ code }) => ({
    what: `The gift card “${code}” has been used, so it cannot be refunded.`,
    next: 'Nothing was refunded. Refund the rest of the order without it.',
  }),
  GIFT_IS_SOLD: ({ code }) => ({
    what: `The gift card “${code}” was sold at a till.`,
    next: 'Refund it from its order so that the customer gets their money back.',
  }),
  CODE_TAKEN: ({ code }) => ({
    what: `Another card already has the code “${code}”.`,
    next: 'Choose another code, or check the balance of the existing card.',
  }),
}
