import {
  closedLines,
  closedMonths,
  counts,
  deposits,
  earlierDates,
  extras,
  goods,
  issuedGifts,
  movements,
  payees,
  payouts,
} from './books'
import {
  count,
  day,
  described,
  flag,
  instant,
  minor,
  optional,
  type RowOf,
  table,
  text,
  type WarehouseTable,
} from './column'
import { ofOrder, when, who } from './common'

/** A ticket added to or removed from an order. `movement` distinguishes sales from refunds. */
export const tickets = table('tickets', 'order_id', {
  ...ofOrder,
  movement: text,
  quantity: count,
  ...when,
  ...who,
  customer: optional(text),
  event_id: text,
  area_id: text,
  slot: count,
  place: text,
  ticket_type: text,
  price_type: text,
  price_name: text,
  price_key: text,
  is_comp: flag,
  listed_minor: minor,
  face_minor: minor,
  price_minor: minor,
  discount_minor: minor,
  fee_minor: minor,
  tax_minor: minor,
  tax_rate: count,
  due_minor: minor,
  paid_minor: minor,
  refunded_minor: minor,
  owed_minor: minor,
  event_day: day,
  cause: text,
  added_tax_minor: minor,
  extras_minor: minor,
  extras_tax_minor: minor,
})
export type TicketFactRow = RowOf<typeof tickets.columns>

export const payments = table('payments', 'order_id', {
  ...ofOrder,
  payment_id: text,
  direction: text,
  method: text,
  ...when,
  ...who,
  receipt: optional(text),
  rounding_minor: minor,
  amount_minor: minor,
  shift: optional(count),
  cause: text,
  /** The name that one of the venue's own methods had at the time. */
  method_name: optional(text),
  /** The provider that moved the money, if the till drives one. */
  provider: optional(text),
})
export type PaymentRow = RowOf<typeof payments.columns>

export const strayCharges = table('stray_charges', 'order_id', payments.columns)

export const orders = table('orders', 'order_id', {
  order_id: text,
  number: text,
  status: text,
  ...when,
  ...who,
  customer: optional(text),
  currency: text,
  started_at: instant,
  seconds: count,
  ticket_count: count,
  total_minor: minor,
  reserved_until: optional(instant),
  name: optional(text),
  phone: optional(text),
  mischarged_minor: minor,
  invoice: optional(text),
  blank_of: optional(text),
  is_blank_in_use: flag,
  rebooked_in: optional(text),
  blank_day: optional(day),
  goods_minor: minor,
  due_day: optional(day),
})
export type OrderFactRow = RowOf<typeof orders.columns>

export const reservations = table('reservations', 'order_id', {
  ...ofOrder,
  event_id: text,
  area_id: text,
  slot: count,
  price_minor: minor,
})
export type ReservationRow = RowOf<typeof reservations.columns>

export const holds = table(
  'holds',
  'basket_key',
  {
    basket_key: text,
    order_id: text,
    currency: text,
    ...when,
    ...who,
    event_id: text,
    ticket_type: text,
    quantity: count,
    price_minor: minor,
    open_until: instant,
    ended_at: optional(instant),
    moved_from: optional(text),
  },
  { endsIn: 'ended_at' },
)
export type HoldRow = RowOf<typeof holds.columns>

export const events = table('events', 'event_id', {
  event_id: text,
  production_id: text,
  name: text,
  presenter: optional(text),
  type: text,
  venue_id: text,
  location: text,
  status: text,
  currency: text,
  starts_at: instant,
  day: day,
  weekday: count,
  hour: count,
})

export const venues = table('venues', 'venue_id', {
  venue_id: text,
  name: text,
  city: text,
  capacity: count,
})

export const areas = table('areas', 'area_key', {
  area_key: text,
  event_id: text,
  area_id: text,
  name: text,
  capacity: count,
  section_id: optional(text),
  section_key: optional(text),
})

export const replacedSeats = table('replaced_seats', 'section_key', {
  section_key: text,
  section_id: text,
  slot: count,
  wheelchair_slot: count,
})

export const zones = table('zones', 'section_key', {
  section_key: text,
  zone: text,
  first_slot: count,
  last_slot: count,
  capacity: count,
  is_access: flag,
})

export const offers = table('offers', 'type_key', {
  type_key: text,
  area_id: optional(text),
  zone: optional(text),
})

export const ticketTypes = table('ticket_types', 'type_key', {
  type_key: text,
  event_id: text,
  ticket_type: text,
  name: text,
  first_price_minor: minor,
  top_price_minor: minor,
  rank: count,
})

export const blocks = table('blocks', 'claim_key', {
  claim_key: text,
  event_id: text,
  area_id: text,
  slot: count,
  kind: text,
  reason: text,
})

export const passages = table('passages', 'entry_key', {
  entry_key: text,
  event_id: text,
  day: day,
  order_id: text,
  ticket: text,
  way: text,
  happened_at: instant,
  terminal_id: text,
  door: optional(text),
  usher: optional(text),
  stray_number: optional(text),
  objection: optional(text),
  is_arrival: flag,
})

export const goneTickets = table('gone_tickets', 'order_id', {
  order_id: text,
  event_id: text,
  ticket: text,
  is_refunded: flag,
  reseated_after: optional(instant),
})

export const people = table('people', 'username', {
  username: text,
  name: text,
  phone: optional(text),
  role: text,
  merged_into: optional(text),
  is_erased: flag,
  agrees_to: text,
  email: optional(text),
  imported_as: optional(text),
})

export const terminals = table('terminals', 'terminal_id', {
  terminal_id: text,
  name: text,
  hosted_by: optional(text),
})

export type AnyTable = Omit<WarehouseTable, 'key' | 'endsIn'> & { key: string; endsIn?: string }

/** Every table of the warehouse. */
export const tables: readonly AnyTable[] = [
  ...[
    tickets,
    payments,
    strayCharges,
    goods,
    extras,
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
    passages,
    goneTickets,
    people,
    terminals,
    movements,
    counts,
    payouts,
    issuedGifts,
    earlierDates,
    payees,
    closedMonths,
    closedLines,
  ],
]

/** A view that is easier to query than the tables. */
export const sales = {
  name: 'sales',
  columns: described('sales', {
    ...tickets.columns,
    event: text,
    event_type: text,
    starts_at: instant,
    ticket: text,
    seller_name: text,
    terminal: text,
  }),
  query: `
    SELECT tickets.*, events.name AS event, events.type AS event_type, events.starts_at, ticket_types.name AS ticket,
      people.name AS seller_name, terminals.name AS terminal
    FROM tickets
      LEFT JOIN events USING (event_id) LEFT JOIN ticket_types USING (event_id, ticket_type)
      LEFT JOIN people ON people.username = tickets.seller LEFT JOIN terminals USING (terminal_id)`,
}

/** The version of the tables and of the logic that computes their rows. A file with a different version is rebuilt. */
export const schemaVersion = 33
