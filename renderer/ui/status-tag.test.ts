import { expect, it } from 'vitest'
import { refundedOf } from './status-tag'

it.each([
  [{ keptTickets: 1, returnedMinor: 0 }, undefined],
  [{ keptTickets: 1, returnedMinor: 20_00 }, 'partly'],
  [{ keptTickets: 1, returnedMinor: 20_00, leftAsDonationMinor: 5_00 }, 'partly'],
  [{ keptTickets: 1, returnedMinor: 20_00, leftAsDonationMinor: 20_00 }, 'partly-returned'],
  [{ keptTickets: 0, returnedMinor: 20_00 }, 'all'],
  [{ keptTickets: 0, keptGoods: 1, returnedMinor: 20_00 }, 'tickets'],
  [{ keptTickets: 0, returnedMinor: 20_00, leftAsDonationMinor: 20_00 }, 'returned'],
  [{ keptTickets: 0, returnedMinor: 20_00, dueBackMinor: 20_00 }, 'returned'],
])('labels a sale as refunded only if money has been paid back: %o', (row, word) => {
  expect(refundedOf({ dueBackMinor: 0, events: ['gala'], ...row })).toBe(word)
})
