import { count, formatMoney, isOne, seats, tickets } from '../format'

const handBack = (cash: string | undefined) => (cash ? `Give the ${cash} cash back. ` : '')

/** The strings of a till's notices. */
export const tillText = {
  sellsAgain: { what: 'You can sell again.', next: 'Your last change was not made: check the basket.' },
  tickets,
  isPutAside: (customerName: string) => ({
    what: `The basket has been put aside for ${customerName}.`,
    next: 'Ctrl ↑ recalls it at any till.',
  }),
  seasonAgain: 'Choose season tickets anew, with Ctrl+S.',
  holdAgain: (n: number) => (isOne(n) ? 'Hold it again' : `Hold ${count(n)} again`),
  nothingSoldYet: 'Not sold yet.',
  sellFor: (totalMinor: number, currency: string) => `Sell for ${formatMoney(totalMinor, currency)}`,
  take: (seat: string) => `Take ${seat}`,
  retype: (priceName: string) => `Take this price for one ${priceName}`,
  nearest: 'Nearest free:',
  sameSpot: (place: string) => `${place} stands on the same spot, so only one of them can be sold.`,
  restrictedView: (place: string, more: number, reason: string | undefined) =>
    `Restricted view${reason ? ` (${reason})` : ''}: ${place}${more > 0 ? ` and ${count(more)} more` : ''}.`,
  tellCustomer: 'Tell the customer before you sell.',
  /** Too few tickets for a price. */
  unmet: {
    party: (priceName: string, n: number) => `${priceName} is one price for ${count(n)} people.`,
    season: (name: string, n: number) => `${name} is one price for ${count(n)} dates.`,
    seasonAnew: 'Take its tickets out of the basket, and choose it again.',
    from: (priceName: string, n: number) => `${priceName} begins at ${tickets(n)}.`,
    next: (missing: number) => `Add ${count(missing)} more, or choose another price.`,
  },
  ordinarySeats: {
    what: 'These are ordinary seats, not wheelchair places.',
    next: 'Wheelchair places:',
  },
  parted: (n: number, patches: number) => ({
    what: `${seats(n)} in ${count(patches)} separate groups.`,
    next: 'Together:',
    nowhere: 'No zone has room for all of them together.',
  }),
  noOtherSeats: (zoneName: string, n: number) => ({
    what: `${zoneName} has no other ${seats(n)}${isOne(n) ? '' : ' together'}.`,
    next: 'Instead:',
    nowhere: 'These stay in the basket.',
  }),
  notBeside: (place: string, beside: number, n: number) => ({
    what:
      beside === 0
        ? `No seat is free beside ${place}.`
        : `Only ${count(beside)} of ${count(n)} could sit beside ${place}.`,
    next: isOne(n - beside) ? 'The other seat is the nearest one.' : 'The other seats are the nearest ones.',
  }),
  released: (whose: string, since: string, number: string) => ({
    what: `Released ${whose === '' ? `reservation ${number}` : `${whose}’s reservation`}, over since ${since}.`,
    next: whose === '' ? 'Its places were needed here.' : `${number} cannot be picked up any more.`,
  }),
  elsewhere: 'Instead:',
  takeFewer: ({ ticketName, left }: { ticketName: string; left: number }) =>
    `Take ${count(left)} · ${ticketName}`,
  takeElsewhere: ({ ticketName, left }: { ticketName: string; left: number }) =>
    `${ticketName} · ${count(left)} left`,
  cancelledMeanwhile: (eventName: string) => ({
    what: `${eventName} was cancelled.`,
    next: 'Its places were taken out of the basket. Offer another event.',
  }),
  endedEarly: 'This basket was emptied by a colleague or by a restore.',
  holdEnded: {
    what: 'The time to pay ran out: the places are on sale again.',
    next: 'Hold them again, or choose others.',
  },
  extrasAgain: 'Take only the extras again',
  takeAgain: (n: number) => (isOne(n) ? 'Take it again' : `Take ${count(n)} again`),
  letGo: (n: number) => ({ what: `The basket was emptied${n > 0 ? `: ${tickets(n)}` : ''}.`, next: '' }),

  tender: {
    notMade: {
      what: 'The answer was lost. It did not go through: this is certain.',
      next: 'No money was taken, and the basket is still there. Try again.',
    },
    wordNotTaken: {
      what: 'Your answer was not saved.',
      next: 'Nothing has changed. Enter again what the card terminal did.',
    },
    letGo: (number: string, inHand?: string) => ({
      what: `${number} was released: nothing was charged, and its places are on sale again.`,
      next: `${handBack(inHand)}Hold them again, or serve the next customer.`,
    }),
    stillReserved: (number: string, inHand?: string) => ({
      what: `${number} is not paid and stays reserved: nothing was charged.`,
      next: `${handBack(inHand)}It can still be collected on its page.`,
    }),
    refundDue: (number: string, dueMinor: number, currency: string, inHand?: string) => ({
      what: `${formatMoney(dueMinor, currency)} must be refunded to the card: ${number} has money due back.`,
      next: `${handBack(inHand)}Refund the card’s part on the card terminal, then confirm that at the top of the screen.`,
    }),
    refundDueDriven: (inHand?: string) =>
      `${handBack(inHand)}A manager pays it back on the order’s page, and the till then offers to send it to the card.`,
  },

  exchange: {
    notMade: {
      what: 'The exchange did not go through: this is certain.',
      next: (inHand?: string) =>
        `${handBack(inHand)}The old tickets are still valid. Try again, or leave it.`,
    },
  },
}
