import type { CalendarDay, Turn } from '../../../events/date-pattern'
import { count, counted, format, isOne } from '../format'

const performances = (n: number) => counted(n, 'performance')
const ordinal = (day: number) =>
  `${day}${(day < 4 || day > 20 ? ['th', 'st', 'nd', 'rd'][day % 10] : '') || 'th'}`

/** What the pages of events say about productions and their dates. */
export const productionText = {
  several: 'Several dates, by a pattern',
  firstStart: 'The first of the dates below',
  ofFirst: 'For the first date; it shifts with each later one',
  addDates: 'Add dates',
  addFrom: (when: string) => `With the prices of ${when}`,
  addTitle: (name: string) => `More dates for ${name}`,
  performances,
  until: (n: number, last: string) => `${performances(n)} until ${last}`,

  dates: {
    title: 'Dates',
    count: (n: number) => counted(n, 'new performance'),
    pattern: 'Days and times',
    example: 'Such as: Tuesday to Friday 19:30, Saturday 14:30 and 19:30, Sunday 15:00, not on the 24th',
    first: 'First day',
    until: 'Last day, or number of dates',
    untilHint: 'Such as 28 Feb, or 40',
    further: 'Days for another time',
    time: 'Time',
    noTime: 'Type one time, such as 19:30.',
    grid: 'The dates',
    idleException: (day: string) => `${day} is not in the run, so that exception changes nothing.`,
    gridHint: 'Click a date to leave it out, or choose it with the arrow keys and Space.',
    exists: 'The production has this date already.',
    overlaps: (name: string) => `Overlaps with ${name}`,
    overlapping: (n: number) =>
      `${counted(n, 'date')} ${isOne(n) ? 'overlaps' : 'overlap'} with another performance in this hall.`,
    joins: (n: number) => `Add them to the production of this name, which has ${performances(n)} to come`,
    apart: 'They form a second production of this name, with figures of its own.',
    rolling: 'Open each date’s sale as long before it as the first’s, and not all on one day',
  },
  /** A pattern that is clicked is written with these. `readPattern` must know them. */
  words: {
    to: 'to',
    and: 'and',
    from: 'from',
    until: 'until',
    turn: (nth: Turn['nth'], weekday: string) =>
      nth === 'other'
        ? `every other ${weekday}`
        : `the ${nth === 'last' ? nth : ordinal(nth)} ${weekday} of the month`,
    not: 'not on',
    day: ({ day, month, year }: CalendarDay) =>
      month
        ? [day, format.date(Date.UTC(2000, month - 1), 'UTC', { month: 'short' }), year].join(' ').trim()
        : `the ${ordinal(day)}`,
  },
  problems: {
    first: 'A day without a time, such as 12 Feb.',
    noPattern: 'Type days and times, or click the weekdays below.',
    unknown: (word: string) => `“${word}” is not understood here. Write days, then times: Tue to Fri 19:30.`,
    turn: (days: string) =>
      `Once a month, or by weeks? Write “${days} of the month”, or “every other” and the weekday.`,
    mixed: (days: string) =>
      `Which days are “${days}”? Give each its own time, or limit the weekdays: Fri 19:30 from 12 Feb to 3 Mar.`,
    limit: (day: string) =>
      `Does “${day}” limit all dates? Then write it first, with its month: from 12 Feb, Fri 19:30. Otherwise add those dates afterwards.`,
    exception: (time: string) =>
      `Nothing starts at ${time} then, so nothing is left out. For another time, leave out the usual one and add the new: Tue to Sat 19:30, not Thu 19:30, Thu 19:00.`,
    'whole-day': (word: string) =>
      `Leave out the whole day? Then put a comma before “${word}”. For one performance, add its time: not 27 Mar 14:30.`,
    'no-time': (days: string) => `Write a time after “${days}”.`,
    until: 'A day that is not before the first day, or a number.',
    tooMany: (most: number) => `At most ${count(most)} dates at once. You can add more later.`,
    noDates: 'The pattern has no future date between the first and the last day.',
    dateOutside:
      'A date in the pattern has passed, or is not between the first and the last day. If it is in a later year, add the year.',
    noneNew: 'No new date is chosen.',
  },
  bar: {
    making: (made: number, all: number) => `${count(made)} of ${performances(all)} created…`,
    stopped: (made: number, all: number) =>
      `${count(made)} of ${performances(all)} are created. Try again for the rest.`,
    saving: 'Saving…',
    skipped: (n: number) =>
      `Saved, but ${performances(n)} kept the old prices. ${isOne(n) ? 'It has' : 'They have'} other tickets, zones or currency, or ${isOne(n) ? 'is' : 'are'} over or cancelled.`,
  },
  overlap: {
    title: (n: number) =>
      isOne(n) ? 'The hall is in use at this time' : `The hall is in use on ${count(n)} of these dates`,
    line: (own: string, name: string, where: string, when: string) =>
      `${own}: ${name} is in ${where} from ${when}`,
    rule: (hours: number) => `An event without an end occupies its hall for ${count(hours)} hours.`,
    back: 'Go back',
    drop: (n: number) => (isOne(n) ? 'Leave this date out' : 'Leave these dates out'),
    create: 'Create anyway',
    save: 'Save anyway',
  },
  reach: {
    words: (n: number) => `Give the new text to the ${counted(n, 'other performance')} still to come`,
    gaps: (n: number) =>
      `Give the missing tickets to the ${counted(n, 'other performance')} that ${isOne(n) ? 'lacks' : 'lack'} them`,
    prices: 'New prices for',
    scopes: {
      none: 'This performance',
      later: 'This and later ones',
      all: 'All to come',
      chosen: 'Chosen ones…',
    },
    priced: (n: number) => `${performances(n)}. What is sold or reserved keeps its price.`,
  },
  page: {
    report: 'How is it selling?',
    net: 'Net sales',
    withFees: 'Net sales, fees included',
    adding: 'Adding up…',
    sold: 'Places sold',
    coming: 'Dates to come',
    over: 'over',
  },
  times: {
    title: 'Sale times',
    differs: 'Differs by date. Type here to set it for all.',
    noneTook: 'Nothing was changed: every sale would close before it opens. Check the day and its year.',
    noMinutes: 'Minutes, such as 60, or -15 for after the start.',
    skipped: (n: number) =>
      `${performances(n)} kept the old times, since the sale would close before it opens.`,
  },
  prices: {
    title: 'Prices',
    of: 'The dates have different prices. Show those of',
    dates: (first: string, more: number) => (more > 0 ? `${first} and ${count(more)} more` : first),
    unpriced: (dates: string) => `Some places have no price and cannot be sold: ${dates}.`,
    hint: 'What is sold or reserved keeps its price. To add a ticket or a price type, or to remove a price, open a date.',
    emptied: 'Type a price. To remove one, open a date.',
    spared: (n: number) => `${counted(n, 'other performance')} ${isOne(n) ? 'keeps' : 'keep'} the old price.`,
    toAll: 'Change it for all dates',
    saved: (n: number) => `Prices saved for ${performances(n)}.`,
    over: 'No date is to come.',
  },
  charges: {
    of: (percent: string, fee: string) => `${percent}\u00a0% tax and a fee of ${fee}`,
    changes: (after: string, before: string[]) =>
      `New tickets will have ${after}, instead of ${before.join(', or ')}.`,
  },
  namesakes: {
    found: (n: number) =>
      `${counted(n, 'single event')} of this name ${isOne(n) ? 'is' : 'are'} not part of this production.`,
    choose: 'Join dates…',
    leave: 'Leave them apart',
    follows: 'They keep their tickets and prices, and count as this production, with its tax and fee.',
    confirm: (n: number) => `Join ${counted(n, 'date')}`,
  },
  takingOut: {
    found: (n: number) => `${counted(n, 'date')} count as this production.`,
    choose: 'Take dates out…',
    leave: 'Keep them together',
    follows:
      'They become single events, with their tickets and prices, but without this production’s own tax and fee. One date must stay.',
    confirm: (n: number) => `Take out ${counted(n, 'date')}`,
  },
  card: {
    page: 'All dates, prices and sales',
    title: 'Production',
    coming: (n: number) => `${performances(n)} to come`,
    open: (n: number) => `Put ${counted(n, 'draft')} on sale`,
    remove: 'Remove the performances…',
    removeWhat:
      'This removes every performance to come that has never sold a ticket, and has no place reserved or in a basket.',
    confirm: 'Remove them',
    keep: 'Keep them',
  },
}
