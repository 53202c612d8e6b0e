const when = {
  happened_at: 'When it happened, in UTC.',
  day: 'The business day it belongs to: a sale at one in the morning is the evening’s, not the next day’s.',
  weekday: 'The weekday of that business day: 1 is Monday, 7 is Sunday.',
  hour: 'The hour on the house’s clock, 0 to 23.',
}

const who = {
  terminal_id: 'The till it was done at, such as T03.',
  seller: 'The username of who did it.',
}

const ofOrder = {
  order_id: 'The order it stands in.',
  currency: 'The order’s currency, such as EUR. Amounts in two currencies are never added up.',
}

const booked = {
  day: 'The business day on which it is booked.',
  currency: 'Its currency.',
}

const tickets = {
  ...ofOrder,
  movement: 'sale, refund or exchange. An exchange has a row for what went and one for what came.',
  quantity:
    'How many tickets the order has more: 1, or -1. 0 where only money moved: paid back after the ticket was.',
  ...when,
  ...who,
  customer: 'The username of the buyer, where there is one.',
  event_id: 'What it is a ticket for.',
  area_id: 'The part of the house.',
  slot: 'The number of the place in its area.',
  place: 'What the ticket says of the place, such as Row F, seat 9.',
  ticket_type: 'What was on sale: ticket_types has its name.',
  price_type: 'Which of its prices: adult, child…',
  price_name: 'The same in words, as the ticket says it.',
  price_key: 'Event, ticket type and price type with colons between them: quick to group by.',
  is_comp: 'Whether it was given away.',
  listed_minor: 'What it is listed at.',
  face_minor:
    'The list price of the row’s ticket, also where only money moved. Group by it; do not add it up.',
  price_minor: 'What was asked for it, before discounts and fees.',
  discount_minor: 'What discounts and vouchers took off that.',
  fee_minor: 'The fee on it.',
  tax_minor: 'The tax that is in paid_minor + due_minor.',
  tax_rate: 'The rate of its order, in hundredths of a percent.',
  due_minor:
    'Below zero what became due back; above zero when that was paid. paid_minor + due_minor is kept.',
  paid_minor: 'What was taken for it, tax and fee included; below zero what was given back.',
  refunded_minor: 'paid_minor where the movement is a refund, else 0: its sum is what was given back.',
  owed_minor: 'How much more is owed in tickets until the performance. Fees are not part of it.',
  cause: 'Why, such as sale, refund, exchange or cancellation.',
  event_day: 'The business day of the performance, as the ticket says it.',
}

const payments = {
  ...ofOrder,
  payment_id: 'The payment’s own id.',
  direction: 'in, or out for money given back.',
  method: 'cash, card, gift, voucher, transfer or invoice.',
  ...when,
  ...who,
  receipt: 'The number of its receipt.',
  cause: 'Why, such as sale, refund, exchange or cancellation.',
  rounding_minor: 'What the drawer has more than amount_minor, for want of smaller coins.',
  amount_minor: 'What it settled; below zero what was given back.',
  shift: 'The number of its shift.',
}

/** The tables of the reporting copy and their columns, in the order in which the SQL window lists them. */
export const tablesText = {
  sales: {
    about:
      'The same as tickets, with the names of everything as it is called now. Most questions begin here.',
    columns: {
      ...tickets,
      event: 'The event’s name.',
      event_type: 'Concert, theatre…',
      starts_at: 'When the event begins, in UTC.',
      ticket: 'The ticket type’s name.',
      seller_name: 'The seller’s own name.',
      terminal: 'What the till is called.',
    },
  },
  tickets: {
    about:
      'Every ticket that was sold, given back or exchanged: one row each time. Sums over it are what the house took.',
    columns: tickets,
  },
  payments: {
    about:
      'Every sum that was taken for orders or given back, on the day it was. It pays for tickets, goods and deposits.',
    columns: payments,
  },
  stray_charges: {
    about: 'Card payments that have bought nothing, and their paying back. They are not in payments.',
    columns: payments,
  },
  goods: {
    about: 'Every article and gift card that was sold or given back.',
    columns: {
      ...ofOrder,
      ...when,
      ...who,
      kind: 'article or gift.',
      name: 'Its name.',
      quantity: '1, or -1 if it came back.',
      tax_rate: 'The rate of its tax, in hundredths of a percent.',
      tax_minor: 'The tax that is in paid_minor.',
      paid_minor: 'What it settled; below zero what was given back.',
    },
  },
  deposits: {
    about: 'Every deposit that was taken, used or returned.',
    columns: {
      ...ofOrder,
      ...when,
      ...who,
      held_minor: 'How much more the house holds in deposits.',
      due_minor: 'Below zero what became due back; above zero when that was paid.',
      cancelled_event: 'The event whose cancellation has released the reservation, or a part of it.',
    },
  },
  reservations: {
    about: 'Places that are kept for an order which is not paid yet. No revenue.',
    columns: {
      ...ofOrder,
      event_id: 'The event’s id.',
      area_id: 'The part of the house.',
      slot: 'The number of the place in its area.',
      price_minor: 'What was asked for it.',
    },
  },
  orders: {
    about: 'Every order as it stands now, whatever became of it.',
    columns: {
      order_id: 'Its id.',
      number: 'Its number, as people say it: T03-000123.',
      status: 'sold, reserved, paying, released or void.',
      ...when,
      ...who,
      customer: 'The username of the buyer, where there is one.',
      currency: 'Its currency.',
      started_at: 'When its basket was opened.',
      seconds: 'From the opening of its basket until it was made.',
      ticket_count: 'How many tickets it keeps.',
      total_minor: 'What its tickets and goods cost after discounts, with fees.',
      reserved_until: 'When its reservation ends.',
      name: 'The name on its reservation or invoice.',
      phone: 'The telephone number on its reservation.',
      blank_of: 'For a blank ticket that was typed in: its event.',
      rebooked_in: 'The order that gave the guest another date.',
      is_blank_in_use: 'Whether the guest has kept the blank. Cancelling or postponing does not change that.',
      goods_minor: 'The part of its total that is for articles, gift cards and donations.',
      blank_day: 'The day of the performance that this blank was sold for.',
      mischarged_minor: 'What cards paid for no ticket, and has not gone back yet.',
      invoice: 'The number of its invoice.',
    },
  },
  holds: {
    about:
      'What was in each basket last, by event and ticket type: seen while this copy was kept, since the cluster forgets baskets.',
    columns: {
      basket_key: 'Till and basket together. A basket that was handed over has another, and the same order.',
      order_id: 'The order it was to become. What became of it stands in orders; without one there, nothing.',
      currency: 'Its currency.',
      ...when,
      ...who,
      event_id: 'The event’s id.',
      ticket_type: 'What it held: ticket_types has its name.',
      quantity: 'How many of them.',
      price_minor: 'What was asked for them together.',
      open_until: 'When its time was over, unless it ended before.',
      ended_at: 'When it was gone; empty while it is open.',
      moved_from: 'The basket that it continues, such as one that was put aside.',
    },
  },
  events: {
    about: 'What tickets are sold for, as it is called now.',
    columns: {
      event_id: 'The event’s id.',
      production_id: 'Its production. An event of one date has its own id here.',
      name: 'Its name.',
      presenter: 'Its promoter.',
      type: 'Concert, theatre…',
      venue_id: 'The venue it is in: venues has its name.',
      location: 'Where it is, as the ticket says it.',
      status: 'draft, on-sale, closed, cancelled or archived.',
      currency: 'What its tickets are priced in.',
      starts_at: 'When it begins, in UTC.',
      day: 'The business day of the performance.',
      weekday: 'Its weekday: 1 is Monday.',
      hour: 'The hour it begins at, on the house’s clock.',
    },
  },
  venues: {
    about: 'The houses that events are in.',
    columns: {
      venue_id: 'The venue’s id.',
      name: 'Its name.',
      city: 'Its city.',
      capacity: 'How many people it holds.',
    },
  },
  areas: {
    about: 'The parts of each event’s house.',
    columns: {
      area_key: 'Event and area together.',
      event_id: 'The event’s id.',
      area_id: 'The area’s id.',
      name: 'Its name.',
      capacity: 'How many places it has.',
      section_id: 'The id of the section that has its seats.',
      section_key: 'Venue and section together.',
    },
  },
  replaced_seats: {
    about: 'Seats that are taken out while the wheelchair place on their spot is taken.',
    columns: {
      section_key: 'Venue and section together.',
      section_id: 'The id of the section that has its seats.',
      slot: 'The number of the place in its area.',
      wheelchair_slot: 'The number of the wheelchair place.',
    },
  },
  zones: {
    about: 'The seats of each price zone, in runs of numbers.',
    columns: {
      section_key: 'Venue and section together.',
      zone: 'The price zone’s id.',
      first_slot: 'The first number of the run.',
      last_slot: 'The last number of the run.',
      capacity: 'How many places it has.',
    },
  },
  ticket_types: {
    about: 'What was on sale for each event.',
    columns: {
      type_key: 'Event and ticket type together.',
      event_id: 'The event’s id.',
      ticket_type: 'The ticket type’s id.',
      name: 'Its name.',
      first_price_minor: 'What it is listed at.',
      top_price_minor: 'Its highest price for one person.',
      rank: 'Its place in the event’s list, from 0.',
    },
  },
  offers: {
    about: 'What each ticket type sells: an area, or price zones.',
    columns: {
      type_key: 'Event and ticket type together.',
      area_id: 'The area’s id.',
      zone: 'The price zone’s id.',
    },
  },
  blocks: {
    about: 'Places that the house keeps back now.',
    columns: {
      claim_key: 'The place: event, area and number together.',
      event_id: 'The event’s id.',
      area_id: 'The area’s id.',
      slot: 'The number of the place in its area.',
      kind: 'What it is kept for: press, companion…',
      reason: 'Why, in the words of who blocked it.',
    },
  },
  passages: {
    about: 'Each time that somebody went in or out at a door.',
    columns: {
      entry_key: 'Event, day, order and ticket together.',
      event_id: 'The event’s id.',
      day: 'The business day on which the ticket counts.',
      order_id: 'The order’s id; a dash for somebody without a ticket.',
      ticket: 'The ticket’s first place in its order.',
      way: 'in or out.',
      happened_at: 'When.',
      terminal_id: 'The till’s id.',
      door: 'The door of the plan, if one was chosen.',
      stray_number: 'The order’s number, if the ticket was for another performance.',
      usher: 'Who was signed in, or had opened the door.',
      objection: 'What spoke against it, such as already-in or refunded.',
      is_arrival: 'Whether it is the ticket’s first way in on that day.',
    },
  },
  gone_tickets: {
    about: 'Tickets that left their order, as the doors know them.',
    columns: {
      order_id: 'The order’s id.',
      event_id: 'The event’s id.',
      ticket: 'The ticket’s first place in its order.',
      is_refunded: 'Whether it was given back, and not exchanged.',
    },
  },
  people: {
    about: 'Who sells, and who buys with a name.',
    columns: {
      username: 'The name they sign in with.',
      name: 'Their own name.',
      phone: 'Their telephone number.',
      role: 'cashier, manager, admin or customer.',
      merged_into: 'For a duplicate, the username that it was merged into.',
      is_erased: 'Whether the customer was erased.',
      agrees_to: 'What they have said yes to, with spaces between.',
      email: 'Their email address.',
      imported_as: 'Their username in TickETCD, if they were imported.',
    },
  },
  terminals: {
    about: 'The tills of the house.',
    columns: {
      terminal_id: 'Its id, such as T03.',
      name: 'What it is called.',
      hosted_by: 'For an unattended terminal: the till that runs it.',
    },
  },
  movements: {
    about: 'Cash that moved without a sale.',
    columns: {
      movement_key: 'Day and number together.',
      number: 'Its number.',
      ...booked,
      kind: 'float, drop, petty-cash, bank-bag…',
      from_account: 'The account that it left: cash, safe…',
      to_account: 'The account that it went to.',
      reason: 'Why, in the words of who moved it.',
      reverses: 'The number of the movement that it takes back, or 0.',
      amount_minor: 'How much.',
    },
  },
  counts: {
    about: 'The count of each closed shift, by currency.',
    columns: {
      closing_key: 'Day and number together.',
      z: 'The number of its Z report.',
      shift: 'The number of its shift.',
      ...booked,
      account: 'cash for a tray, or safe.',
      found_minor: 'The cash that was counted, without the float and the movements.',
    },
  },
  payouts: {
    about: 'Settlements with promoters that are paid by transfer.',
    columns: {
      settlement_key: 'Number and supplement together.',
      paper: '#3 is settlement 3, and #3.1 its first supplement.',
      ...booked,
      amount_minor: 'What the promoter gets; below zero what the promoter owes.',
    },
  },
  payees: {
    about: 'Whom each settlement is with.',
    columns: {
      settlement_key: 'Number and supplement together.',
      paper: 'Its number as it is printed.',
      payee: 'The promoter.',
    },
  },
  closed_months: {
    about: 'The months that were closed for the accountant.',
    columns: {
      month: 'Such as 2026-11.',
      last_day: 'Its last business day.',
      closed_at: 'When it was closed.',
      username: 'Who closed it.',
    },
  },
  closed_lines: {
    about: 'The booking lines of the closed months.',
    columns: {
      month: 'Such as 2026-11.',
      report: 'journal or bookings; each has the whole month.',
      ...booked,
      account: 'The account.',
      tax_rate: 'In hundredths of a percent.',
      amount_minor: 'With tax; a debit is positive.',
      what: 'The cause.',
      detail: 'What the line names.',
      tax_minor: 'In the journal: the tax in the amount.',
      corrects: 'The closed day that the line corrects.',
    },
  },
  issued_gifts: {
    about: 'Gift cards that a manager issued or cancelled, without a sale.',
    columns: {
      audit_key: 'Till and number of its audit record together.',
      ...booked,
      amount_minor: 'What was put on the card; below zero what was taken off.',
    },
  },
}
