/** Ranges of how long before its performance a place was sold, the earliest first. `leastDays` are business days. */
export const saleRanges = [
  { key: 'earlier', title: 'Earlier', leastDays: 91 },
  { key: 'from90Days', title: '31–90 days', leastDays: 31 },
  { key: 'from30Days', title: '8–30 days', leastDays: 8 },
  { key: 'from7Days', title: '1–7 days', leastDays: 1 },
  { key: 'onTheDay', title: 'On the day', leastDays: 0 },
] as const
