import { count, counted } from '../format'

const customers = (n: number) => counted(n, 'customer')

/** Text for the customer reports. `booksText` includes these `meanings`. */
export const visitorsText = {
  meanings: {
    visits: 'Performances that have started and were not cancelled, for which the customer has a ticket.',
    spent: 'The amount paid for tickets, including fees and tax, less refunds paid or due.',
    averageSpend: 'Spend divided by the number of customers.',
    customers: 'The number of different customers, excluding staff and erased customers.',
    cameOnce: 'Customers with exactly one visit.',
    firstVisits: 'Customers whose first visit was to this production.',
    shareNew: 'First visits as a percentage of the production’s customers.',
    cameAgain: 'Customers who have returned since their first visit.',
  },
  noVisitYet: (n: number) => `${customers(n)} with no visit yet`,
  nobody: { title: 'No matching customers', body: 'Anonymous sales are not included. Try a wider filter.' },
  filter: {
    consent: 'Consent',
    leastSpent: 'Minimum spend',
    badAmount: 'Enter an amount',
    any: 'Any',
    never: 'None yet',
    once: 'Exactly one',
    first: 'First visit to this production',
    atLeast: (visits: number) => `${count(visits)} or more`,
    within: (months: number) => `Within ${counted(months, 'month')}`,
    away: (months: number) => `Over ${counted(months, 'month')} ago`,
    fromLink: 'Custom',
  },
  mailing: {
    save: {
      newsletter: 'Export newsletter list',
      post: 'Export postal list',
      telephone: 'Export phone list',
      presenters: 'Export promoter list',
    },
    onlyYes: (yes: number, all: number, purpose: string) =>
      `${count(yes)} of ${customers(all)} consented to “${purpose}”. Only those with the necessary contact details are exported.`,
    saved: (saved: number, all: number) =>
      `Exported ${count(saved)} of ${customers(all)}.${saved < all ? ' The others have not consented or lack the necessary contact details.' : ''}`,
    saveOptOuts: 'Export opt-outs',
    savedOptOuts: (n: number) =>
      n > 0
        ? `Exported ${counted(n, 'opt-out')}. Import the file into your newsletter service as unsubscribed.`
        : 'Nothing was exported, because nobody with an email address has opted out.',
    chooseProduction: 'Choose the promoter’s production first.',
    onlyPeriod: 'Customers who bought nothing in this period are excluded.',
    nobody:
      'Nothing was exported, because nobody on this list has both consent and the necessary contact details.',
  },
}
