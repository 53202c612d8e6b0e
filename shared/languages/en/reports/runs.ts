import { count, counted, listOf } from '../format'

/** The pages about a production's sales and prices. */
export const runsText = {
  views: { run: 'The run', zones: 'Zones', prices: 'Price types', weekdays: 'Weekdays', plan: 'Hall plan' },
  words: { run: 'potential gross compare first night', prices: 'average price share sold yield' },
  none: { title: 'There is no production yet', body: 'Make one under Manage.' },
  unknown: { title: 'This production does not exist any more', body: 'Choose another one above.' },
  nothingSold: { title: 'No ticket is sold yet', body: 'A sale appears here within a second.' },
  figure: 'Figure',
  ofPotential: (share: string) => `${share} of the potential`,
  onDates: (dates: number) => `${counted(dates, 'date')} at top prices`,
  ofPlaces: (share: string, places: number) => `${share} of ${counted(places, 'place')}`,
  withoutComps: (comps: number) => (comps > 0 ? `without ${counted(comps, 'free ticket')}` : 'per ticket'),
  pace: {
    title: (figure: string) => `${figure}, running total`,
    day: (days: number) =>
      days === 0 ? 'First night' : `${counted(Math.abs(days), 'day')} ${days > 0 ? 'before' : 'after'}`,
    point: (days: number) =>
      days === 0
        ? 'On the first night'
        : `${counted(Math.abs(days), 'day')} ${days > 0 ? 'before' : 'after'} the first night`,
    standing: {
      ahead: (now: string, then: string) => `ahead, with ${now} sold against ${then}`,
      behind: (now: string, then: string) => `behind, with ${now} sold against ${then}`,
      even: (now: string, _then: string) => `both ${now} sold`,
    },
    totals: (figure: string, now: string, then: string) => `${figure}: ${now} against ${then}.`,
    against: 'against',
    noComparison: 'No comparison',
    noneAlike: 'No earlier production has this name or type. Choose one to compare it with.',
    isFirst: 'No earlier production has sold tickets, so there is nothing to compare.',
    otherCurrency: (currency: string) => `The other one was sold in ${currency}, so money is not compared.`,
  },
  by: {
    'run-zones': (figure: string) => `${figure} by zone`,
    'run-prices': (figure: string) => `${figure} by price type`,
    'run-weekdays': (figure: string) => `${figure} by weekday of the performance`,
  },
  demand: {
    overall: (share: string) => `The run is ${share} sold.`,
    over: (share: string) => `The run is over, and was ${share} sold. For next time:`,
    full: 'With so few places left, all its prices may bear a rise.',
    strong: (names: string[], share: string) =>
      `${listOf(names)} ${names.length > 1 ? 'are' : 'is'} well ahead at ${share}, and may bear a higher price.`,
    weak: (names: string[], share: string) =>
      `${listOf(names)} ${names.length > 1 ? 'lag' : 'lags'} at ${share}; a lower price may help.`,
    even: 'Nothing here is far ahead or behind.',
    early: 'Too little is sold to judge its prices.',
  },
  plan: {
    title: (figure: string) => `${figure} by seat`,
    which: 'Plan',
    named: (dates: number, last: string) => `Plan of ${counted(dates, 'date')}, until ${last}`,
    none: 'This production has no numbered seats to show.',
    unsold: 'Never sold',
    unusable: 'Held, or no price',
    sold: (sold: number, dates: number) => `Sold on ${count(sold)} of ${counted(dates, 'date')}`,
    average: (price: string) => `${price} on average`,
    open: 'Click a sold seat, or press Enter, for its orders. Standing areas are in the table below.',
  },
}
