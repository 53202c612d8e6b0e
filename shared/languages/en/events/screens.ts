import type { EventStatus } from '../../../events/event'
import { count, counted, formatMoney, isOne, listOf, seats } from '../format'

/** What the pages of events say. */
export const eventsText = {
  title: 'Events',
  intro: 'What is sold at every till of this house.',
  newEvent: 'New event',
  which: { coming: 'Upcoming', drafts: 'Drafts', over: 'Past' },
  whichLabel: 'Which events',
  search: 'Find an event',
  none: {
    coming: 'No upcoming events. Create one to sell tickets for it.',
    drafts: 'There are no drafts.',
    over: 'No past events yet.',
    found: (text: string) => `No event here is called “${text}”.`,
  },
  more: 'Show more',
  columns: { start: 'Starts', name: 'Event', type: 'Type', location: 'Where', sold: 'Sold', state: 'Sale' },
  sold: (sold: number, capacity: number) => `${count(sold)} of ${count(capacity)}`,
  soldOut: 'sold out',
  status: {
    draft: 'draft',
    'on-sale': 'on sale',
    closed: 'closed',
    cancelled: 'cancelled',
    archived: 'archived',
    other: 'Other',
  } satisfies Record<EventStatus, string>,
  back: 'All events',

  newTitle: 'New event',
  copyTitle: (name: string) => `Copy of ${name}`,
  notFound: 'This event no longer exists.',
  noHouse: {
    title: 'This house has no name yet',
    body: 'Give it a name, a currency and a time zone first: events use its time.',
    link: 'Open the settings',
  },

  details: {
    title: 'Event',
    name: 'Name',
    type: 'Type',
    typeHint: 'Concert, theatre, film…',
    location: 'Where',
    locationHint: 'The hall or room',
    start: 'Starts',
    end: 'Ends',
    endHint: 'For a festival or an exhibition: it is sold until then',
    doors: 'Doors',
    doorsHint: 'Optional',
    more: 'Organiser, description, sales window, currency, end',
    presenter: 'Organiser',
    description: 'Description',
    salesFrom: 'Sale opens',
    salesFromHint: 'Now',
    salesUntil: 'Sale closes',
    salesUntilHint: 'Half an hour after the start',
    currency: 'Currency',
    currencyFixed: 'Cannot change: places are already taken.',
  },

  areas: {
    title: 'Places',
    intro: 'Standing areas have a number of places; sections have numbered seats.',
    name: 'Standing area',
    capacity: 'Places',
    nth: (n: number) => `Standing area ${n}`,
    capacityNth: (n: number) => `Places in area ${n}`,
    claimed: (claimed: number) => `${count(claimed)} taken`,
    add: 'Add a standing area',
    remove: (name: string) => `Remove ${name || 'this area'}`,
    sections: 'Seated sections',
    section: (name: string, n: number) => `${name}, ${seats(n)}`,
    noHall: 'For numbered seats, set up a hall first',
  },

  plan: {
    hall: 'Hall',
    none: 'Without a seat plan',
    name: (hall: string, layout: string, version: number) => `${hall} · ${layout} · version ${version}`,
    more: (n: number) => `${count(n)} more sections`,
    heldBack: (n: number) => `${seats(n)} held back in every performance`,
    replaced: (before: number, now: number) =>
      `Version ${before} of this layout is retired, so the new event gets version ${now}.`,
    keepBlocks: (n: number) => `Keep the original’s ${counted(n, 'blocked place')}`,
    newer: (version: number) => `Version ${version} of this layout is published.`,
    moveToNewer: 'Move this performance to the new plan',
    move: 'Move this performance to another plan',
  },

  priceTypes: {
    new: 'New price type…',
    name: 'Name of the price type',
    nameHint: 'Student, Under 26, Family…',
    rule: 'The price is',
    rules: { each: 'for each ticket', party: 'one sum for a party', fromCount: 'from a number of tickets' },
    counts: { party: 'People', fromCount: 'Tickets' },
    range: (least: number, most: number) => `From ${count(least)} to ${count(most)}.`,
    add: 'Add',
    cancel: 'Cancel',
    party: (people: number) => `for ${count(people)} together`,
    fromCount: (least: number) => `each, from ${count(least)}`,
    raise: 'Raise it now',
    notRaised: 'An admin must raise the house’s level first',
    notRaisedWhy:
      'Older tills would sell a party’s price, a price from a number of tickets or a ninth price wrongly. When all tills are updated, an admin raises the level under Cluster → Tills. Until then, leave these prices empty: you can add them later.',
  },

  tickets: {
    title: 'Tickets',
    intro:
      'Each ticket needs a price; leave those empty that you do not offer. The counter shows the tickets in this order.',
    name: 'Ticket',
    sells: 'Sells',
    note: 'Note',
    noteHint: 'For the cashier: rows, view, what is included',
    limit: 'Per order',
    noLimit: 'any',
    limitHint: 'The most one order can have. Empty: no limit.',
    nth: (n: number) => `Ticket ${n}`,
    sellsNth: (n: number) => `What ticket ${n} sells`,
    unnamed: 'Unnamed area',
    zone: (zone: string) => `Zone ${zone}`,
    add: 'Add a ticket',
    remove: (name: string) => `Remove ${name || 'this ticket'}`,
    up: (name: string) => `Move ${name || 'this ticket'} up`,
    more: (name: string) => `More about ${name || 'this ticket'}`,
    unsold: (zones: string[]) => `No ticket sells ${listOf(zones)}.`,
    addMissing: 'Add the missing tickets',
    addPrice: 'Add a price type',
    fixed: 'You cannot change what an existing ticket sells. Add another ticket instead.',
  },

  problems: {
    missing: 'Please fill this in.',
    tooLong: (atMost: number, length: number) =>
      `${count(length)} characters are too many: use at most ${count(atMost)}.`,
    start: 'Say when it starts.',
    past: 'This time has passed.',
    sameName: 'This name is already used.',
    passDays: 'A ticket is valid on a day on which the event is not on. Change its days under “Valid on”.',
    end: 'The end must be after the start.',
    doors: 'Doors must open before the start.',
    window: 'The sale must close after it opens.',
    capacity: 'A whole number up to 1,000,000.',
    claimed: (claimed: number) => `${count(claimed)} are taken: it cannot be fewer.`,
    areas: 'An event needs at least one area.',
    sells: 'Say what it sells.',
    limit: 'From 1 to 10,000, or empty.',
    negative: 'Must not be below zero.',
    amount: (currency: string) => `An amount such as ${formatMoney(12_50, currency)}`,
    tooDear: 'Too high for one ticket.',
    price: 'At least one price.',
    prices: (most: number) => `At most ${count(most)} prices.`,
    plan: 'This layout has no published version. Choose another one.',
  },

  bar: {
    label: 'Changes',
    clean: 'Everything is saved.',
    cancelled: 'A cancelled event cannot be changed.',
    dirty: 'You have unsaved changes.',
    saved: 'Saved. Every till has it.',
    save: 'Save changes',
    discard: 'Discard',
    saveDraft: 'Save as draft',
    create: 'Create and put on sale',
    meanwhile: 'Somebody else has just changed this event.',
    theirs: 'Discard your changes to see theirs, or save: only the fields you changed are saved.',
  },

  passes: { title: 'Valid on', hint: 'A ticket without a chosen day is valid on all days.' },
  holders: {
    all: 'Who has tickets',
    title: 'Tickets for the old date',
    why: 'They stay valid, and reprints show the new date. Please tell everybody who is not marked “Gets an e-mail”.',
    whyAll:
      'They stay valid, and reprints show the new date. The house has no mail server, so please tell everybody whom you can reach.',
    mailed: 'Gets an e-mail',
    nameless: 'Walk-up',
    more: 'Show more',
  },
  sale: {
    title: 'Sale',
    left: 'Left',
    soldCount: 'Sold',
    reserved: 'Reserved',
    held: 'In baskets now',
    blocked: 'Blocked',
    capacity: 'Places',
    open: 'Open the sale',
    openDraft: 'Put on sale',
    close: 'Close the sale',
    visitorsCancel: 'Guests may cancel reservations',
    closeHint: 'Closing stops new sales. Baskets that already hold places can still be paid.',
    copy: 'Copy',
    cancel: 'Cancel the event…',
    remove: 'Remove the event',
  },

  cancel: {
    title: (name: string) => `Cancel ${name} permanently?`,
    sale: 'Its sale ends at every till immediately and cannot be reopened.',
    baskets: (held: number) =>
      held === 0
        ? 'No basket holds places for it.'
        : isOne(held)
          ? 'One place is removed from a basket.'
          : `${count(held)} places are removed from baskets.`,
    reservations: (reserved: number) =>
      isOne(reserved)
        ? 'One reserved place is released.'
        : `${count(reserved)} reserved places are released.`,
    orders: (sold: number) =>
      sold === 0
        ? 'No tickets have been sold.'
        : isOne(sold)
          ? 'One ticket is refunded. A gift card is credited immediately; any other payment is marked as due back.'
          : `${count(sold)} tickets are refunded. Gift cards are credited immediately; other payments are marked as due back.`,
    confirm: 'Cancel the event',
    keep: 'Keep it',
    going: 'Cancelled. The tickets are being taken back.',
    done: 'Cancelled. All tickets are taken back. Reports → Due back lists who still gets money.',
  },
}
