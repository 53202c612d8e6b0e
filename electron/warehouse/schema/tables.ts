import { counts, deposits, goods, issuedGifts, movements, payouts } from './books'
import { count, day, flag, instant, minor, optional, type RowOf, type Table, table, text } from './column'
import { ofOrder, when, who } from './common'

/** A ticket that came into an order or went out of it. Sales and refunds are told apart by `movement`. */
export const tickets = table(
  'tickets',
  'order_id',
  'Every ticket that was sold, given back or exchanged: one row each time. Sums over it are what the house took.',
  {
    ...ofOrder,
    movement: text('sale, refund or exchange. An exchange has a row for what went and one for what came.'),
    quantity: count(
      'How many tickets the order has more: 1, or -1. 0 where only money moved: paid back after the ticket was.',
    ),
    ...when,
    ...who,
    customer: optional(text('The username of the buyer, where there is one.')),
    event_id: text('What it is a ticket for.'),
    area_id: text('The part of the house.'),
    slot: count('The number of the place in its area.'),
    place: text('What the ticket says of the place, such as Row F, seat 9.'),
    ticket_type: text('What was on sale: ticket_types has its name.'),
    price_type: text('Which of its prices: adult, child…'),
    price_name: text('The same in words, as the ticket says it.'),
    price_key: text('Event, ticket type and price type with colons between them: quick to group by.'),
    is_comp: flag('Whether it was given away.'),
    listed_minor: minor('What it is listed at.'),
    price_minor: minor('What was asked for it, before discounts and fees.'),
    discount_minor: minor('What discounts and vouchers took off that.'),
    fee_minor: minor('The fee on it.'),
    tax_minor: minor('The tax that is in paid_minor + due_minor.'),
    tax_rate: count('The rate of its order, in hundredths of a percent.'),
    due_minor: minor(
      'Below zero what became due back; above zero when that was paid. paid_minor + due_minor is kept.',
    ),
    paid_minor: minor('What was taken for it, tax and fee included; below zero what was given back.'),
    refunded_minor: minor(
      'paid_minor where the movement is a refund, else 0: its sum is what was given back.',
    ),
    owed_minor: minor('How much more is owed in tickets until the performance. Fees are not part of it.'),
    event_day: day('The business day of the performance, as the ticket says it.'),
  },
)
export type TicketRow = RowOf<typeof tickets.columns>

export const payments = table(
  'payments',
  'order_id',
  'Every sum that was taken for orders or given back, on the day it was. It pays for tickets, goods and deposits.',
  {
    ...ofOrder,
    payment_id: text('The payment’s own id.'),
    direction: text('in, or out for money given back.'),
    method: text('cash, card, gift, voucher, transfer or invoice.'),
    ...when,
    ...who,
    receipt: optional(text('The number of its receipt.')),
    rounding_minor: minor('What the drawer has more than amount_minor, for want of smaller coins.'),
    amount_minor: minor('What it settled; below zero what was given back.'),
    shift: optional(count('The number of its shift.')),
  },
)
export type PaymentRow = RowOf<typeof payments.columns>

export const strayCharges = table(
  'stray_charges',
  'order_id',
  'Card payments that have bought nothing, and their paying back. They are not in payments.',
  payments.columns,
)

export const orders = table('orders', 'order_id', 'Every order as it stands now, whatever became of it.', {
  order_id: text('Its id.'),
  number: text('Its number, as people say it: T03-000123.'),
  status: text('sold, reserved, paying, released or void.'),
  ...when,
  ...who,
  customer: optional(text('The username of the buyer, where there is one.')),
  currency: text('Its currency.'),
  started_at: instant('When its basket was opened.'),
  seconds: count('From the opening of its basket until it was made.'),
  ticket_count: count('How many tickets it keeps.'),
  total_minor: minor('What its tickets and goods cost after discounts, with fees.'),
  reserved_until: optional(instant('When its reservation ends.')),
  name: optional(text('The name on its reservation or invoice.')),
  phone: optional(text('The telephone number on its reservation.')),
  mischarged_minor: minor('What cards paid for no ticket, and has not gone back yet.'),
  invoice: optional(text('The number of its invoice.')),
})
export type OrderRow = RowOf<typeof orders.columns>

const event = text('The event’s id.')

export const reservations = table(
  'reservations',
  'order_id',
  'Places that are kept for an order which is not paid yet. No revenue.',
  {
    ...ofOrder,
    event_id: event,
    area_id: text('The part of the house.'),
    slot: count('The number of the place in its area.'),
    price_minor: minor('What was asked for it.'),
  },
)
export type ReservationRow = RowOf<typeof reservations.columns>

export const holds = table(
  'holds',
  'basket_key',
  'What was in each basket last, by event and ticket type: seen while this copy was kept, since the cluster forgets baskets.',
  {
    basket_key: text(
      'Till and basket together. A basket that was handed over has another, and the same order.',
    ),
    order_id: text(
      'The order it was to become. What became of it stands in orders; without one there, nothing.',
    ),
    currency: text('Its currency.'),
    ...when,
    ...who,
    event_id: event,
    ticket_type: text('What it held: ticket_types has its name.'),
    quantity: count('How many of them.'),
    price_minor: minor('What was asked for them together.'),
    open_until: instant('When its time was over, unless it ended before.'),
    ended_at: optional(instant('When it was gone; empty while it is open.')),
  },
  { endsIn: 'ended_at' },
)
export type HoldRow = RowOf<typeof holds.columns>

export const events = table('events', 'event_id', 'What tickets are sold for, as it is called now.', {
  event_id: event,
  name: text('Its name.'),
  presenter: optional(text('Who presents it.')),
  type: text('Concert, theatre…'),
  venue_id: text('The venue it is in: venues has its name.'),
  location: text('Where it is, as the ticket says it.'),
  status: text('draft, on-sale, closed, cancelled or archived.'),
  currency: text('What its tickets are priced in.'),
  starts_at: instant('When it begins, in UTC.'),
  day: day('The business day of the performance.'),
  weekday: count('Its weekday: 1 is Monday.'),
  hour: count('The hour it begins at, on the house’s clock.'),
})

export const venues = table('venues', 'venue_id', 'The houses that events are in.', {
  venue_id: text('The venue’s id.'),
  name: text('Its name.'),
  city: text('Its city.'),
  capacity: count('How many people it holds.'),
})

const section = text('The id of the section that has its seats.')

export const areas = table('areas', 'area_key', 'The parts of each event’s house.', {
  area_key: text('Event and area together.'),
  event_id: event,
  area_id: text('The area’s id.'),
  name: text('Its name.'),
  capacity: count('How many places it has.'),
  section_id: optional(section),
  section_key: optional(text('Venue and section together.')),
})

export const replacedSeats = table(
  'replaced_seats',
  'section_key',
  'Seats that are taken out while the wheelchair place on their spot is taken.',
  {
    section_key: text('Venue and section together.'),
    section_id: section,
    slot: count('The number of the place in its area.'),
    wheelchair_slot: count('The number of the wheelchair place.'),
  },
)

export const zones = table('zones', 'section_key', 'The seats of each price zone, in runs of numbers.', {
  section_key: text('Venue and section together.'),
  zone: text('The price zone’s id.'),
  first_slot: count('The first number of the run.'),
  last_slot: count('The last number of the run.'),
  capacity: count('How many places it has.'),
})

export const offers = table('offers', 'type_key', 'What each ticket type sells: an area, or price zones.', {
  type_key: text('Event and ticket type together.'),
  area_id: optional(text('The area’s id.')),
  zone: optional(text('The price zone’s id.')),
})

export const ticketTypes = table('ticket_types', 'type_key', 'What was on sale for each event.', {
  type_key: text('Event and ticket type together.'),
  event_id: event,
  ticket_type: text('The ticket type’s id.'),
  name: text('Its name.'),
  first_price_minor: minor('What it is listed at.'),
})

export const blocks = table('blocks', 'claim_key', 'Places that the house keeps back now.', {
  claim_key: text('The place: event, area and number together.'),
  event_id: event,
  area_id: text('The area’s id.'),
  slot: count('The number of the place in its area.'),
  kind: text('What it is kept for: press, companion…'),
  reason: text('Why, in the words of who blocked it.'),
})

export const people = table('people', 'username', 'Who sells, and who buys with a name.', {
  username: text('The name they sign in with.'),
  name: text('Their own name.'),
  phone: optional(text('Their telephone number.')),
  role: text('cashier, manager, admin or customer.'),
})

export const terminals = table('terminals', 'terminal_id', 'The tills of the house.', {
  terminal_id: text('Its id, such as T03.'),
  name: text('What it is called.'),
  hosted_by: optional(text('For an unattended terminal: the till that runs it.')),
})

export type AnyTable = Omit<Table, 'key' | 'endsIn'> & { key: string; endsIn?: string }

/** Every table of the warehouse; the SQL window shows them with what is said about them here. */
export const tables: readonly AnyTable[] = [
  ...[
    tickets,
    payments,
    strayCharges,
    goods,
    deposits,
    reservations,
    orders,
    holds,
    events,
    venues,
    areas,
    replacedSeats,
    zones,
    ticketTypes,
    offers,
    blocks,
    people,
    terminals,
    movements,
    counts,
    payouts,
    issuedGifts,
  ],
]

/** A view that is easier to query than the tables. */
export const sales = {
  name: 'sales',
  about: 'The same as tickets, with the names of everything as it is called now. Most questions begin here.',
  columns: {
    ...tickets.columns,
    event: text('The event’s name.'),
    event_type: text('Concert, theatre…'),
    starts_at: instant('When the event begins, in UTC.'),
    ticket: text('The ticket type’s name.'),
    seller_name: text('The seller’s own name.'),
    terminal: text('What the till is called.'),
  },
  query: `
    SELECT tickets.*, events.name AS event, events.type AS event_type, events.starts_at, ticket_types.name AS ticket,
      people.name AS seller_name, terminals.name AS terminal
    FROM tickets
      LEFT JOIN events USING (event_id) LEFT JOIN ticket_types USING (event_id, ticket_type)
      LEFT JOIN people ON people.username = tickets.seller LEFT JOIN terminals USING (terminal_id)`,
}

/** The version of the tables and of how their rows are computed. A file with another version is rebuilt. */
export const schemaVersion = 10
