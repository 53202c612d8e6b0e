import { tables } from '../exports/tables'
import { receivablesText } from './receivables'
import { visitorsText } from './visitors'

/** Text for the report tables on screen. To reword a string that comes from the exports, override it here. */
export const booksText = {
  ...tables,
  /** Keyed by a column's heading or its `means` value. */
  meanings: {
    ...visitorsText.meanings,
    ...receivablesText.meanings,
    potential:
      'Potential is the most that it could take: every place at today’s top price of its zone. House seats count as places; technical holds, drafts and cancelled dates do not.',
    shareSold: 'Sold, as a share of the places on offer.',
    averagePrice: 'Ticket sales, divided by the tickets that were paid for.',
    freeTickets: 'Comps, and tickets whose price is nothing, such as a carer’s.',
    ticketSales: 'Net sales without the fees.',
    topPrice: 'The highest price for one person that any date lists for this zone.',
    sold: 'Seats that were paid for or issued free of charge, excluding returns.',
    reserved: 'Seats awaiting payment, including reservations, unpaid invoices and pending card payments.',
    houseSold: 'The share of a performance’s places that are sold, whenever that was.',
    blocked: 'Seats that the venue has withheld from sale.',
    available: 'Seats that have a price and are not sold, reserved or held, excluding access seats.',
    accessSeats: 'Unsold wheelchair spaces and companion seats. They are sold only on request.',
    tickets: 'Tickets sold, less those that came back.',
    unpriced: 'Unsold seats that are not covered by any ticket type.',
    adjustments: 'Comps and prices changed at the counter, and money kept from returned tickets.',
    ticketsOfSales: 'Tickets sold, also those that came back later.',
    ticketsOfRow: 'How many tickets this happened to.',
    firstDate:
      'The earliest of the dates that this row adds up, as a business day: a show just after midnight counts to the day before.',
    datesInRow: 'How many dates this row adds up.',
    received: 'What reached the drawers and the bank, less what was given back.',
    paidWithoutMoney:
      'Spent from gift cards and vouchers, less what was put back or left as a donation. No money changed hands.',
    givenBackOrUsed: 'Refunds, and deposits that went into the price of their order.',
    soldAt: 'When the order was sold.',
    payments: 'How often somebody paid this way. Refunds and free orders are not counted.',
    taken: 'What people paid, with fees and tax. An exchange counts with its difference.',
    givenBack: 'Money that has gone back to people.',
    dueBack:
      'Money that people have yet to get back, as after a cancelled event. On the day it is paid, it moves to Given back.',
    kept: 'Taken, less what was given back and what is due back.',
    besideTickets:
      'Money for articles, gift cards and deposits, less what was given back or used. It is in no other column.',
    balance: 'Taken, less what was given back.',
    net: 'Net sales, less the fees and the tax in the tickets.',
    chargedInError: 'Card payments for which nobody got a ticket. They are not sales.',
    came: 'Sold tickets that a door let in at least once.',
    noShows: 'Sold tickets that no door has let in so far.',
    entries: 'Tickets let in, a pass once on each day, and people let in without one.',
    exceptions: 'How often somebody got in twice, or although the door objected.',
  },
}
