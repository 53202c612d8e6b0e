import { count, formatMoney, isOne, seats, tickets } from '../format'

const handBack = (cash: string | undefined) => (cash ? `Return the ${cash} cash. ` : '')

/** Text for a till's notices. */
export const tillText = {
  sellsAgain: { what: 'You can sell again.', next: 'Your last change was not saved. Check the basket.' },
  tickets,
  isPutAside: (customerName: string) => ({
    what: `The basket has been parked for ${customerName}.`,
    next: 'Press Ctrl+↑ at any till to recall it.',
  }),
  seasonAgain: 'Press Ctrl+S to choose the season tickets again.',
  holdAgain: (n: number) => (isOne(n) ? 'Add it again' : `Add ${count(n)} again`),
  nothingSoldYet: 'Not sold yet.',
  sellFor: (totalMinor: number, currency: string) => `Sell for ${formatMoney(totalMinor, currency)}`,
  take: (seat: string) => `Take ${seat}`,
  retype: (priceName: string) => `Apply this price to one ${priceName}`,
  nearest: 'Nearest available:',
  sameSpot: (place: string) => `${place} uses the same space, so only one of them can be sold.`,
  restrictedView: (place: string, more: number, reason: string | undefined) =>
    `Restricted view${reason ? ` (${reason})` : ''}: ${place}${more > 0 ? ` and ${count(more)} more` : ''}.`,
  tellCustomer: 'Tell the customer before you sell.',
  /** Shown when there are too few tickets to qualify for a price. */
  unmet: {
    party: (priceName: string, n: number) => `${priceName} is a ticket for ${count(n)} people.`,
    season: (name: string, n: number) => `${name} covers ${count(n)} dates.`,
    seasonAnew: 'Remove its tickets from the basket and add it again.',
    from: (priceName: string, n: number) => `${priceName} requires at least ${tickets(n)}.`,
    next: (missing: number) => `Add ${count(missing)} more, or choose another price.`,
  },
  ordinarySeats: {
    what: 'These are standard seats, not wheelchair spaces.',
    next: 'Wheelchair spaces:',
  },
  parted: (n: number, patches: number) => ({
    what: `${seats(n)} in ${count(patches)} separate groups.`,
    next: 'Together:',
    nowhere: 'No zone has that many seats together.',
  }),
  noOtherSeats: (zoneName: string, n: number) => ({
    what: `${zoneName} has no other ${seats(n)}${isOne(n) ? '' : ' together'}.`,
    next: 'Instead:',
    nowhere: 'The current seats are still in the basket.',
  }),
  notBeside: (place: string, beside: number, n: number) => ({
    what:
      beside === 0
        ? `No seats are available next to ${place}.`
        : `Only ${count(beside)} of ${count(n)} can sit next to ${place}.`,
    next: isOne(n - beside)
      ? 'The other seat is the nearest available.'
      : 'The other seats are the nearest available.',
  }),
  released: (whose: string, since: string, number: string) => ({
    what: `Released ${whose === '' ? `reservation ${number}` : `${whose}’s reservation`} (expired ${since}).`,
    next: whose === '' ? 'Its seats were needed for this sale.' : `${number} can no longer be collected.`,
  }),
  elsewhere: 'Instead:',
  takeFewer: ({ ticketName, left }: { ticketName: string; left: number }) =>
    `Take ${count(left)} · ${ticketName}`,
  takeElsewhere: ({ ticketName, left }: { ticketName: string; left: number }) =>
    `${ticketName} · ${count(left)} left`,
  cancelledMeanwhile: (eventName: string) => ({
    what: `${eventName} was cancelled.`,
    next: 'Its tickets were removed from the basket. Offer another event.',
  }),
  endedEarly: 'This basket was emptied by a colleague or when a backup was restored.',
  holdEnded: {
    what: 'The basket has expired and the seats are back on sale.',
    next: 'Add them again, or choose others.',
  },
  extrasAgain: 'Add only the extras again',
  takeAgain: (n: number) => (isOne(n) ? 'Add it again' : `Add ${count(n)} again`),
  letGo: (n: number) => ({ what: `The basket was emptied${n > 0 ? `: ${tickets(n)}` : ''}.`, next: '' }),

  tender: {
    notMade: {
      what: 'The connection was interrupted and the sale did not go through.',
      next: 'No money was taken, and the basket is still there. Try again.',
    },
    wordNotTaken: {
      what: 'Your answer was not saved.',
      next: 'Nothing has changed. Enter the result from the card terminal again.',
    },
    letGo: (number: string, inHand?: string) => ({
      what: `${number} was released. Nothing was charged, and the seats are back on sale.`,
      next: `${handBack(inHand)}Add them again, or serve the next customer.`,
    }),
    stillReserved: (number: string, inHand?: string) => ({
      what: `${number} is still reserved and unpaid. Nothing was charged.`,
      next: `${handBack(inHand)}You can take payment later from the order page.`,
    }),
    refundDue: (number: string, dueMinor: number, currency: string, inHand?: string) => ({
      what: `${formatMoney(dueMinor, currency)} must be refunded to the card for ${number}.`,
      next: `${handBack(inHand)}Refund the card payment on the card terminal, then confirm it at the top of the screen.`,
    }),
    refundDueReader: (inHand?: string) => `${handBack(inHand)}Refund the card from the order page.`,
    refunded: (number: string, inHand?: string) => ({
      what: `${number} was not completed.`,
      next: `${handBack(inHand)}The card payment has been refunded.`,
    }),
    refundDueDriven: (inHand?: string) =>
      `${handBack(inHand)}A manager can refund it from the order page. The till will then offer to send the refund to the card.`,
  },

  exchange: {
    notMade: {
      what: 'The exchange did not go through.',
      next: (inHand?: string) =>
        `${handBack(inHand)}The original tickets are still valid. Try again or cancel the exchange.`,
    },
  },
}
