import { count, counted } from './format'

const dates = (n: number) => counted(n, 'date')
const seasonTickets = (n: number) => counted(n, 'season ticket')

/** Packages, and the season tickets that are sold of them. */
export const seasonsText = {
  card: { title: 'Season card', dates },
  fixed: dates,
  any: (n: number, of: number) => `any ${count(n)} of ${dates(of)}`,

  sale: {
    title: 'Season ticket',
    back: 'Back to the counter',
    none: 'No package is on sale. A manager makes one under Manage → Packages.',
    packages: 'Package',
    dates: 'Dates',
    chosen: (n: number, of: number) => `${count(n)} of ${count(of)} chosen`,
    chooseDates: (n: number) => `Tick ${dates(n)}.`,
    people: 'People',
    addPeople: 'Press a price for each person.',
    zone: 'Zone',
    anyZone: 'Best seats',
    onCard: 'One card for all dates',
    remove: (name: string) => `Remove ${name}`,
    saves: (amount: string) => `${amount} less than single tickets`,
    oddNight: (when: string, seat: string) => `On ${when}: ${seat}`,
    total: 'Total, without fees',
    hasReservation: (name: string) =>
      `${name} has a reservation of this package. To renew, empty the basket and take its payment.`,
    openReservation: (number: string) => `Open ${number}`,
    enoughDates: 'These are all the dates. Untick one to choose another.',
    toBasket: 'Into the basket',
    notThere: (n: number) =>
      n > 1
        ? `That seat or its neighbours are taken on most dates, so ${count(n)} cannot sit there together.`
        : 'That seat is taken on most dates.',
    tooMany: (most: number) =>
      `One step takes up to ${count(most)} people. Sell a larger party in two steps.`,
    noPrice: (key: string) => `This package has no price on ${key}.`,
    basketFirst:
      'That key works at the counter. Press Enter first, to put the season tickets into the basket.',
    wheelchair: 'Click a wheelchair place on the map.',
    typeSeat: 'A seat, such as F 12',
    oneSeat: 'Type only one seat. The others of the party sit beside it.',
    noSuchSeat: (typed: string) => `There is no seat “${typed}”.`,
    taken: 'Another till was faster. These are the seats that are free now.',
    seats: { chosen: 'Chosen', all: 'Free on all dates', most: 'Free on most dates', none: 'Not to be had' },
    mapKeys: 'Arrow keys move from seat to seat, and Enter chooses one.',
  },

  packages: {
    title: 'Packages',
    intro: 'A package sells one seat on several dates, as a season ticket.',
    none: 'There is no package yet.',
    add: 'New package',
    name: 'Name',
    from: 'From',
    state: 'Sale',
    onSale: 'On sale',
    cancelled: 'Cancelled',
    hasCancelled:
      'One of its dates is cancelled, so it cannot be sold. Replace that date, or take it out and lower the price. A package needs two dates.',
    dateCancelled: 'A date is cancelled',
    offSale: 'Not on sale',
    change: 'Change',
    remove: 'Remove the package',
    notFound: 'There is no such package.',
  },

  form: {
    datesHint: 'Subscribers can buy before the sale of these dates opens.',
    find: 'Find a date',
    choose: 'Dates to choose',
    chooseHint: 'Empty: a subscriber gets them all.',
    follows: 'Last season’s package',
    noneBefore: 'None',
    prices: 'Price for one person',
    dearer: (price: string, singles: string) =>
      `${price} costs more than its single tickets, which are ${singles}. Is that right?`,
    pricesHint: 'Leave a price empty if you do not offer it. The grey sum is that of single tickets.',
    renewalsKeepPrice:
      'Open renewals keep the price that their owners were told. To give one a new price, open it and press Alt+P.',
    noDates: 'Tick the dates first.',
    leaveOut: (dates: string) => `Leave out: ${dates}.`,
    noZones: 'These dates have no ticket of the same name, so no price can be offered.',
    save: 'Save',
    problems: {
      name: 'Give the package a name of up to 80 characters.',
      dates: (most: number) => `Tick at least two dates, and at most ${count(most)}.`,
      sameName: 'Another package has this name. Add its season, such as 2027/28.',
      currency: 'These dates have different currencies.',
      choose: (most: number) => `Type a number from 2 to ${count(most)}, or leave it empty.`,
      price: 'Type a sum above zero, such as 1200 or 80.50.',
      noPrice: 'Type at least one price.',
    },
  },

  subscribers: {
    title: 'Subscribers',
    none: 'Nobody has subscribed yet.',
    again: 'Count again',
    someLack:
      'Some season tickets lack a date that the package has now. Their seats are not kept for it: the list below says whom to offer it.',
    notCounted: 'The subscribers could not be counted. Press “Count again”.',
    counting: 'Counting the subscribers…',
    terms: 'Dates and prices',
    figures: {
      sold: 'Season tickets',
      renewed: 'Renewed',
      new: 'New',
      waiting: 'Not paid yet',
      lost: 'Not renewed',
      salesMinor: 'Paid dates',
    },
    name: 'Name',
    email: 'E-mail',
    phone: 'Telephone',
    order: 'Order',
    offers: { made: 'gave the seats up', missed: 'missed the deadline', 'not-made': 'had no reservation' },
    marks: {
      lacks: (date: string) => `no seat for ${date}`,
      deposit: 'has paid a deposit',
      bounced: 'the e-mail did not arrive',
      noEmail: 'no e-mail address',
      seatsOf: (name: string) => `has the seats of ${name}`,
    },
    noName: 'Without a name',
    seats: 'Seats',
    state: 'State',
    save: 'Save as CSV',
    fileName: 'subscribers',
  },

  renewal: {
    title: 'Renewal',
    about: (name: string) =>
      `Reserves the seats of ${name} for their owners, and writes to them. What is not paid by the deadline goes on sale.`,
    running: (when: string) =>
      `The deadline is ${when}. A later one extends the open reservations, and gives those who missed it a new one.`,
    tooLate:
      'The first date now lies before the deadline. Set an earlier deadline, and tell the subscribers.',
    until: 'Deadline',
    noDeadline: 'Type a day that is still to come.',
    afterFirst: (when: string) => `The first date is ${when}. Type an earlier deadline.`,
    beforeTold: 'Subscribers have been given a later deadline. Keep it, or type a later one.',
    would: (held: number, owners: number) =>
      held > 0
        ? `This will reserve ${seasonTickets(held)} for ${counted(owners, 'subscriber')}.`
        : 'There are no further seats to reserve.',
    foreseen: {
      notRenewed: 'Nothing will be reserved for:',
      moved: 'These will have another seat on some date:',
      unwritten: 'These will get no e-mail:',
    },
    begin: 'Reserve the seats',
    ask: (when: string) => `Reserve the seats until ${when}, and write to their owners?`,
    askAgain: (when: string) =>
      `Keep the open reservations until ${when}, and reserve for those who have had none or missed the deadline? Only these get an e-mail.`,
    askEarlier: (when: string) =>
      `Shorten the open reservations to ${when}? Their owners get no e-mail, so you must tell them.`,
    setDeadline: 'Set this deadline',
    cutOff:
      'The renewal was cut off, and some seats may be reserved. Press the button again: nobody gets two reservations.',
    noneMore: 'No further seats were reserved.',
    answers: { yes: 'Reserve and write', no: 'Not yet' },
    done: (held: number, owners: number) =>
      `${seasonTickets(held)} reserved for ${counted(owners, 'subscriber')}.`,
    moved: 'These have another seat on some date:',
    extended: (n: number) =>
      `Earlier reservations that now have this deadline: ${count(n)}. Nobody was told.`,
    unwritten: 'These get no e-mail. Please call or write:',
    notRenewed: 'Nothing was reserved for:',
    others: (n: number) => `So ${counted(n, 'other seat')} of theirs could not be reserved either.`,
    why: {
      'no-name': 'the order has no name, or its customer was erased',
      bought: 'has bought fewer season tickets of this package already, so please ask about the rest',
      unpaid: 'last season’s ticket is only reserved; once it is paid, reserve the seats again',
      declined: 'has given the seats up',
      'no-price': 'this package has no price for this zone or price type',
      'no-seats': 'the seat is taken or missing',
    },
  },
}
