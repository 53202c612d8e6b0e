import type { orderRefusals } from '../../../orders/refusals'
import type { Sentences } from '../../sentence'
import { stateWords } from '../common'
import { count, formatMoney, isOne } from '../format'

export const orderSentences: Sentences<typeof orderRefusals> = {
  ORDER_IS: ({ number, status }) => ({
    what: `Order ${number} is ${stateWords[status].toLowerCase()}.`,
    next: 'Nothing was changed. Check the order as it is now.',
  }),
  INVOICED: ({ number, invoice }) => ({
    what: `Order ${number} is on invoice ${invoice}: its places are kept until that is paid.`,
    next: 'Nothing was changed. A manager can cancel the invoice.',
  }),
  NOT_ITS_TICKETS: ({ number, places }) => ({
    what: isOne(places.length)
      ? `One of these tickets does not belong to order ${number}, or was already given back.`
      : `${count(places.length)} of these tickets do not belong to order ${number}, or were already given back.`,
    next: 'Nothing was changed. Check the order as it is now, then choose from its tickets.',
  }),
  REFUND_TOO_HIGH: ({ askedMinor, atMostMinor, currency }) => ({
    what: `At most ${formatMoney(atMostMinor, currency)} can be given back, not ${formatMoney(askedMinor, currency)}.`,
    next: 'Nothing was given back. Correct the amount.',
  }),
  TOO_LATE: ({ limitMs }) => ({
    what: `This can only be done within ${timeLimit(limitMs)} of the sale.`,
    next: 'A manager can refund the order instead.',
  }),
  NO_LIKE_PLACES: () => ({
    what: 'That date has no such places for the money that was paid.',
    next: 'Choose another date, or give a gift card and sell at the counter.',
  }),
  IN_THE_PAST: () => ({
    what: 'This time has passed.',
    next: 'Choose a later time.',
  }),
  NO_TICKET_LEFT: () => ({
    what: 'No ticket would be left in the reservation.',
    next: 'Choose fewer, or release or collect it as a whole.',
  }),
  DEPOSIT_TOO_LARGE_TO_SPLIT: () => ({
    what: 'The deposit is more than either part costs.',
    next: 'Nothing has changed. Take the rest for all tickets now, or choose more of them.',
  }),
  DEPOSIT_TOO_HIGH: ({ restMinor, currency }) => ({
    what: `Only ${formatMoney(restMinor, currency)} is still to pay.`,
    next: 'Take a smaller deposit, or take the whole payment and hand over.',
  }),
}

function timeLimit(ms: number): string {
  const minutes = Math.round(ms / 60_000)
  return minutes < 60 ? `${count(Math.max(1, minutes))} minutes` : `${count(Math.round(minutes / 60))} hours`
}
