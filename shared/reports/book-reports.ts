const basisPoints = { heading: 'taxRate', kind: 'count' } as const
const money = { kind: 'money', isSummed: true } as const

/** The accountant's reports. */
export const bookReports = {
  /** journal.ts gives these rows the house's accounts and their words. `amount` includes `tax`. */
  journal: {
    day: { heading: 'day', kind: 'day' },
    account: { heading: 'account', kind: 'text' },
    basisPoints,
    amount: { heading: 'amount', ...money },
    what: { heading: 'what', kind: 'text' },
    detail: { heading: 'name', kind: 'text' },
    tax: { heading: 'taxAmount', ...money },
    corrects: { heading: 'correctedDay', kind: 'day' },
  },
  tax: {
    basisPoints,
    net: { heading: 'withoutTax', ...money },
    tax: { heading: 'taxAmount', ...money },
    gross: { heading: 'withTax', ...money },
    corrected: { heading: 'correctedTax', ...money, isRare: true },
  },
  'closed-months': {
    lastDay: { heading: 'day', kind: 'day' },
    at: { heading: 'when', kind: 'instant' },
    by: { heading: 'name', kind: 'text' },
  },
} as const
