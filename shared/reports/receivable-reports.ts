import { id, sum, text } from './column'

/** The `kind` of an agency's row. The venue records what an agency sells, but not what the agency pays. */
export const agencySales = 'agency-sales'

/** Money that is still to come in, and money taken ahead of a performance. Both ignore the filter's period. */
export const receivableReports = {
  /** A row for each unpaid invoice or reservation, most overdue first, and then one without an order for each agency. */
  receivables: {
    orderId: id('orderId'),
    name: text('name'),
    /** `invoice`, `reservation` or `agency-sales`. */
    kind: text('type'),
    number: text('invoiceOrOrder'),
    due: { heading: 'dueDate', kind: 'day' },
    daysOverdue: { heading: 'daysOverdue', kind: 'count' },
    overdue: sum('overdue', 'money'),
    amount: sum('amountOwed', 'money'),
  },
  /** Always one row. `amount` is the total of the other columns, and `later` is the ticket liability in the accounts. */
  advance: {
    amount: sum('advance', 'money'),
    today: sum('forToday', 'money'),
    later: sum('forLaterDays', 'money'),
    imported: sum('importedTickets', 'money'),
    deposits: sum('deposits', 'money'),
  },
} as const
