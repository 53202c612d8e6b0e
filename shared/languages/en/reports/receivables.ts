/** Text for the *Receivables* view and the *Advance* figure. `booksText` includes these `meanings`. */
export const receivablesText = {
  meanings: {
    advance:
      'Money taken for performances that have not yet begun, including deposits, agency sales and their share of season tickets, net of refunds and excluding booking fees.',
    amountOwed:
      'The order’s total, less any deposit. For an agency, its sales less its refunds, whether or not it has paid you.',
    dueDate:
      'The date on the invoice, or the day the reservation expires. After a deposit, the day of the first performance.',
    daysOverdue: 'The number of days since the due date.',
    overdue: 'The amount whose due date has passed.',
  },
  page: {
    title: 'Receivables',
    about: 'Who owes you money, most overdue first. Click a row to open its order.',
    words: 'unpaid who owes owed overdue debtors debts outstanding open invoices reservations agencies',
  },
  none: { title: 'Nobody owes you money', body: 'Unpaid invoices and reservations will appear here.' },
  ofAgencies: (amount: string) => `Includes ${amount} from agencies, which may already have paid you.`,
}
