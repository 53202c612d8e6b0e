import { count, counted } from '../format'

const customers = (n: number) => counted(n, 'customer')

/** Text for the *Who comes?* report page. `booksText` includes these `meanings`. */
export const visitorsText = {
  meanings: {
    visits:
      'Performances that have begun, for which the customer kept a ticket. Cancelled ones do not count.',
    spent: 'Paid for tickets, with fees and tax, less what was given back or is due back.',
    cameAgain: 'Those who have come again since their first visit.',
  },
  views: { best: 'Best customers', away: 'Not come back', lists: 'Lists' },
  listWords: 'customers newsletter mailing list consent export',
  away: {
    question: 'Who has not come back?',
    about: 'Customers whose last visit is long ago, and who have no ticket for a coming performance.',
  },
  noVisitYet: (n: number) => `${customers(n)} with no visit yet`,
  averageSpend: 'Average spend',
  nobody: { title: 'No customer fits', body: 'Only sales with a customer count. Try a wider filter.' },
  onlyBest: (shown: number, all: number) => `The ${count(shown)} of ${customers(all)} who spent most.`,
  showAll: 'Show all, to sort or export',
  filter: {
    consent: 'Has said yes to',
    leastSpent: 'Spend from',
    badAmount: 'Not an amount',
    any: 'Any',
    never: 'None yet',
    once: 'Exactly one',
    first: 'First was to this',
    atLeast: (visits: number) => `${count(visits)} or more`,
    within: (months: number) => `Within ${counted(months, 'month')}`,
    away: (months: number) => `Over ${counted(months, 'month')} ago`,
    fromLink: 'As in the link',
  },
  mailing: {
    save: {
      newsletter: 'File for the newsletter',
      post: 'File for letters',
      telephone: 'File for calls',
      presenters: 'File for the promoter',
    },
    onlyYes: (yes: number, all: number, purpose: string) =>
      `${count(yes)} of ${customers(all)} said yes to “${purpose}”. The file takes those of them who can be reached this way.`,
    saved: (saved: number, all: number) =>
      `The file takes ${count(saved)} of ${customers(all)}.${saved < all ? ' The others have not said yes, or cannot be reached this way.' : ''}`,
    chooseProduction: 'Choose the promoter’s production first.',
    onlyPeriod: 'Whoever bought nothing in this period is left out.',
    nobody: 'No file: nobody on this list has said yes and can be reached this way.',
  },
}
