import { counted, listOf } from '../format'

/** The pages about a production's sales and prices. */
export const runsText = {
  none: { title: 'No productions yet', body: 'Create one under Manage.' },
  unknown: { title: 'This production no longer exists', body: 'Choose another one above.' },
  nothingSold: { title: 'No tickets sold yet', body: 'Sales appear here as they happen.' },
  figure: 'Figure',
  ofPotential: (share: string) => `${share} of the potential`,
  onDates: (dates: number) => `${counted(dates, 'date')} at top prices`,
  ofPlaces: (share: string, places: number) => `${share} of ${counted(places, 'seat')}`,
  withoutComps: (comps: number) => (comps > 0 ? `excluding ${counted(comps, 'free ticket')}` : 'per ticket'),
  pace: {
    day: (days: number) =>
      days === 0 ? 'First night' : `${counted(Math.abs(days), 'day')} ${days > 0 ? 'before' : 'after'}`,
    point: (days: number) =>
      days === 0
        ? 'On the first night'
        : `${counted(Math.abs(days), 'day')} ${days > 0 ? 'before' : 'after'} the first night`,
    standing: {
      ahead: (now: string, then: string) => `ahead, with ${now} sold against ${then}`,
      behind: (now: string, then: string) => `behind, with ${now} sold against ${then}`,
      even: (now: string, then: string) => `about the same, with ${now} sold against ${then}`,
    },
    totals: (figure: string, now: string, then: string) => `${figure}: ${now} against ${then}.`,
    against: 'against',
    noComparison: 'No comparison',
    noneAlike: 'No earlier production has this name or type. Choose one to compare it with.',
    isFirst: 'No earlier production has sold tickets, so there is nothing to compare.',
    otherCurrency: (currency: string) =>
      `The other production was sold in ${currency}, so amounts are not compared.`,
  },
  demand: {
    overall: (share: string) => `The run is ${share} sold.`,
    over: (share: string) => `The run has ended and was ${share} sold. For next time:`,
    full: 'With so few seats left, you could raise all its prices.',
    strong: (names: string[], share: string) =>
      `${listOf(names)} ${names.length > 1 ? 'are' : 'is'} well ahead at ${share} and could support a higher price.`,
    weak: (names: string[], share: string) =>
      `${listOf(names)} ${names.length > 1 ? 'lag' : 'lags'} at ${share}; a lower price may help.`,
    even: 'Demand is fairly even.',
    early: 'Too few tickets have been sold to assess its prices.',
  },
}
