/** Ranges for how far in advance a place was sold, earliest first. `leastDays` is in business days. */
export const saleRanges = [
  { key: 'earlier', leastDays: 91 },
  { key: 'from90Days', leastDays: 31 },
  { key: 'from30Days', leastDays: 8 },
  { key: 'from7Days', leastDays: 1 },
  { key: 'onTheDay', leastDays: 0 },
] as const
