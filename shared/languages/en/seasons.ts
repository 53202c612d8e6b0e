import { count, counted } from './format'

const dates = (n: number) => counted(n, 'date')
const seasonTickets = (n: number) => counted(n, 'season ticket')

/** Text for packages and season tickets. */
export const seasonsText = {
  card: { title: 'Season card', dates },
  fixed: dates,
  any: (n: number, of: number) => `any ${count(n)} of ${dates(of)}`,

  sale: {
    title: 'Season tickets',
    back: 'Back to the counter',
    none: 'No packages are on sale. A manager can create one under Manage → Packages.',
    packages: 'Package',
    dates: 'Dates',
    chosen: (n: number, of: number) => `${count(n)} of ${count(of)} selected`,
    chooseDates: (n: number) => `Tick ${dates(n)}.`,
    people: 'People',
    addPeople: 'Choose a price for each person.',
    zone: 'Zone',
    anyZone: 'Best available',
    onCard: 'One card for all dates',
    remove: (name: string) => `Remove ${name}`,
    saves: (amount: string) => `${amount} less than single tickets`,
    oddNight: (when: string, seat: string) => `On ${when}: ${seat}`,
    total: 'Total before fees',
    hasReservation: (name: string) =>
      `${name} already has a reservation for this package. To renew, empty the basket and take payment for the reservation.`,
    openReservation: (number: string) => `Open ${number}`,
    enoughDates: 'You have selected enough dates. Untick one to choose another.',
    toBasket: 'Add to basket',
    notThere: (n: number) =>
      n > 1
        ? `That seat or the seats next to it are unavailable on most dates, so ${count(n)} people cannot sit together there.`
        : 'That seat is unavailable on most dates.',
    tooMany: (most: number) =>
      `You can add up to ${count(most)} people at a time. Add a larger party in two goes.`,
    noPrice: (key: string) => `No price is assigned to ${key} for this package.`,
    basketFirst:
      'That key only works at the counter. Press Enter to add the season tickets to the basket first.',
    wheelchair: 'Click a wheelchair space on the seating plan.',
    typeSeat: 'A seat, such as F 12',
    oneSeat: 'Type only one seat. The rest of the party will be seated next to it.',
    noSuchSeat: (typed: string) => `There is no seat “${typed}”.`,
    taken: 'Another till has just taken those seats. These seats are available instead.',
    seats: {
      chosen: 'Selected',
      all: 'Available on all dates',
      most: 'Available on most dates',
      none: 'Unavailable',
    },
    mapKeys: 'Use the arrow keys to move between seats, and press Enter to select one.',
  },

  packages: {
    title: 'Packages',
    intro: 'A package is a set of dates sold as a season ticket, with the same seat on each date.',
    none: 'There are no packages yet.',
    add: 'New package',
    name: 'Name',
    from: 'From',
    state: 'Status',
    onSale: 'On sale',
    cancelled: 'Cancelled',
    hasCancelled:
      'This package cannot be sold because one of its dates has been cancelled. Replace the date, or remove it and lower the price. A package needs at least two dates.',
    dateCancelled: 'A date is cancelled',
    offSale: 'Not on sale',
    change: 'Edit',
    remove: 'Remove the package',
    notFound: 'This package does not exist.',
  },

  form: {
    datesHint: 'Subscribers can buy before these dates go on general sale.',
    find: 'Find a date',
    choose: 'Dates to choose',
    chooseHint: 'Leave blank to include all dates.',
    follows: 'Last season’s package',
    noneBefore: 'None',
    prices: 'Price per person',
    dearer: (price: string, singles: string) =>
      `${price} costs more than the equivalent single tickets (${singles}). Is that right?`,
    pricesHint:
      'Leave a price blank if you do not offer it. The amount in grey is the cost of single tickets.',
    renewalsKeepPrice:
      'Unpaid renewals keep the price quoted to the subscriber. To change the price of a renewal, open it and press Alt+P.',
    noDates: 'Tick the dates first.',
    leaveOut: (dates: string) => `Remove these dates: ${dates}.`,
    noZones: 'You cannot set a price because these dates have no ticket types in common.',
    save: 'Save',
    problems: {
      name: 'Give the package a name of up to 80 characters.',
      dates: (most: number) => `Tick between 2 and ${count(most)} dates.`,
      sameName: 'Another package has this name. Add the season, such as 2027/28.',
      currency: 'These dates have different currencies.',
      choose: (most: number) => `Enter a number from 2 to ${count(most)}, or leave it blank.`,
      price: 'Enter an amount above zero, such as 1200 or 80.50.',
      noPrice: 'Enter at least one price.',
    },
  },

  subscribers: {
    title: 'Subscribers',
    none: 'There are no subscribers yet.',
    again: 'Refresh',
    someLack:
      'Some season tickets do not include a date that is now in the package, and their seats are not held for that date. The list below shows who to offer it to.',
    notCounted: 'The subscribers could not be counted. Press “Refresh”.',
    counting: 'Counting the subscribers…',
    terms: 'Dates and prices',
    figures: {
      sold: 'Season tickets',
      renewed: 'Renewed',
      new: 'New',
      waiting: 'Not paid yet',
      lost: 'Not renewed',
      salesMinor: 'Paid sales',
    },
    name: 'Name',
    offers: { made: 'gave up the seats', missed: 'missed the deadline', 'not-made': 'had no reservation' },
    marks: {
      lacks: (date: string) => `no seat for ${date}`,
      deposit: 'has paid a deposit',
      bounced: 'email not delivered',
      noEmail: 'no email address',
      seatsOf: (name: string) => `includes seats from ${name}`,
    },
    noName: 'No name',
    seats: 'Seats',
    state: 'Status',
    save: 'Save as CSV',
  },

  renewal: {
    title: 'Renewal',
    about: (name: string) =>
      `Reserve the same seats for subscribers to ${name} and notify them by email. Seats that are not paid for by the deadline go on sale.`,
    running: (when: string) =>
      `The deadline is ${when}. Setting a later deadline extends the unpaid reservations and creates new ones for subscribers who missed it.`,
    tooLate:
      'The first performance is now before the deadline. Set an earlier deadline and tell the subscribers.',
    until: 'Deadline',
    noDeadline: 'Enter a date in the future.',
    afterFirst: (when: string) => `The first performance is ${when}. Enter an earlier deadline.`,
    beforeTold: 'Subscribers have already been given a later deadline. Keep that deadline or extend it.',
    would: (held: number, owners: number) =>
      held > 0
        ? `This will reserve ${seasonTickets(held)} for ${counted(owners, 'subscriber')}.`
        : 'There are no more seats to reserve.',
    foreseen: {
      notRenewed: 'Nothing will be reserved for:',
      moved: 'These subscribers will have a different seat on some dates:',
      unwritten: 'These subscribers will not be emailed:',
    },
    begin: 'Reserve the seats',
    ask: (when: string) => `Reserve the seats until ${when} and email the subscribers?`,
    askAgain: (when: string) =>
      `Hold the unpaid reservations until ${when}, and reserve seats for subscribers who have not had a reservation or missed the deadline? Only subscribers with a new reservation will be emailed.`,
    askEarlier: (when: string) =>
      `Bring the deadline for unpaid reservations forward to ${when}? Subscribers will not be emailed, so you must tell them yourself.`,
    setDeadline: 'Set this deadline',
    cutOff:
      'The renewal was interrupted, and some seats may already be reserved. Press the button again. This will not create duplicate reservations.',
    noneMore: 'No more seats were reserved.',
    answers: { yes: 'Reserve and email', no: 'Not yet' },
    done: (held: number, owners: number) =>
      `${seasonTickets(held)} reserved for ${counted(owners, 'subscriber')}.`,
    moved: 'These subscribers have a different seat on some dates:',
    extended: (n: number) =>
      `Existing reservations moved to this deadline: ${count(n)}. The subscribers were not notified.`,
    unwritten: 'These subscribers will not be emailed. Please call or write to them:',
    notRenewed: 'Nothing was reserved for:',
    others: (n: number) =>
      `As a result, ${counted(n, 'other seat')} in their booking could not be reserved either.`,
    why: {
      'no-name': 'the order has no name, or its customer was erased',
      bought: 'has already bought this package but for fewer people, so ask about the remaining seats',
      unpaid: 'last season’s ticket is unpaid, so reserve the seats again once it is paid',
      declined: 'has given up the seats',
      'no-price': 'this package has no price for this zone or price type',
      'no-seats': 'the seat is unavailable or does not exist',
    },
  },
}
