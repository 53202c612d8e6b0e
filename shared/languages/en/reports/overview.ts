import { count } from '../format'

/** Text for the period that every report covers. */
export const reportPeriodText = {
  period: 'Period',
  periods: {
    today: 'Today',
    yesterday: 'Yesterday',
    week: 'This week',
    '28-days': 'Last 28 days',
    month: 'This month',
    'last-month': 'Last month',
    year: 'This year',
    'last-year': 'Last year',
    everything: 'Everything',
  },
  ownDays: 'Custom dates',
  from: 'First day',
  until: 'Last day',
}

/** Text for the overview of the reports. */
export const overviewText = {
  figures: {
    label: 'Figures',
    gross: 'Taken',
    refunds: 'Given back',
    net: 'Net sales',
    due: (sum: string) => `${sum} more is due back`,
    wasDue: (sum: string) => `${sum} less is due back`,
    tickets: 'Tickets sold',
    returned: (tickets: number) => `${count(tickets)} came back`,
    orders: 'Orders',
    reserved: 'Open reservations',
    /** For an unfinished day, only the completed hours are compared. */
    against: (days: string) => `Compared with ${days}`,
    until: (hour: number) => `up to ${String(hour).padStart(2, '0')}:00 today`,
    from: (value: string) => `from ${value}`,
    ofTaken: (share: string) => `${share} of the amount taken`,
    perTicket: (amount: string) => `${amount} per ticket`,
    perOrder: (tickets: string) => `${tickets} tickets each`,
    asOfNow: 'as of now',
  },
  running: {
    title: 'Net sales, running total',
    added: (sum: string) => `${sum} added`,
  },
  target: {
    name: 'Target',
    reached: (share: string, sum: string) => `${share} of the target of ${sum} for these days`,
    missing: (month: string) => `No target for ${month}`,
    set: 'Set targets',
    title: (year: number) => `Targets for ${year}`,
    about: 'Net sales of tickets, by the month of the sale. An empty month has no target.',
    earlier: 'The year before',
    later: 'The year after',
    noAmount: 'Type an amount of zero or more, such as 25000.',
    save: 'Save',
  },
  received: {
    about: 'Drawers and bank, for tickets and extras',
    extras: 'Extras in this period',
    refundsDonated: 'Refunds left as donations',
    spent: (sum: string) =>
      `Gift cards and vouchers, less the refunds onto them: ${sum}. That is no new money.`,
  },
  cards: {
    types: 'Net sales by event type',
    allOf: (day: string) => `All ${day}`,
    hours: 'Tickets by hour, last 28 days',
  },
}
