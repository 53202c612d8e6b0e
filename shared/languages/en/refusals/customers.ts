import { readableAddress } from '../../../base/readable-address'
import type { customerRefusals } from '../../../customers/refusals'
import type { RefusalTexts } from '../../sentence'

export const peopleSentences: RefusalTexts<typeof customerRefusals> = {
  ORDERS_STILL_OPEN: ({ numbers }) => ({
    what: `Nothing was erased because a reservation, invoice or refund is still open: ${numbers.join(', ')}.`,
    next: 'You can erase the data once this has been paid or cancelled.',
  }),
  MERGE_UNCONFIRMED: ({ login, isKept }) => ({
    what: `Ask the customer whether “${readableAddress(login)}” is their account.`,
    next: `Anyone can register under any name. ${isKept ? 'This account’s password will give access to the orders and details in both records.' : 'This account’s password will stop working, but emails about both records may be sent to its address.'}`,
  }),
  ADDRESS_TOO_LONG: ({ most }) => ({
    what: `The full address cannot be longer than ${most} characters.`,
    next: 'Shorten it and save again.',
  }),
  TOO_MANY_LINKED: ({ most }) => ({
    what: `You can link up to ${most} customers together.`,
    next: 'Remove one of the links first.',
  }),
}
