import type { SeasonReason, seasonRefusals } from '../../../seasons/refusals'
import type { RefusalTexts, Sentence } from '../../sentence'

const reasons: Record<SeasonReason, (name: string) => Sentence> = {
  closed: () => ({
    what: `This package is not on sale.`,
    next: 'A manager can put it on sale under Manage → Packages.',
  }),
  dates: () => ({
    what: `The selected dates do not match this package.`,
    next: 'Select the number of dates that the package requires.',
  }),
  'no-price': name => ({
    what: `The package has no price for ${name}.`,
    next: 'Choose another zone or price.',
  }),
  'no-seats': () => ({
    what: `No matching seats are available on most of the dates.`,
    next: 'Choose another seat or zone, or fewer people.',
  }),
  'sold-out': name => ({
    what: `${name} does not have enough seats left.`,
    next: 'Choose another zone, or sell the other dates as single tickets.',
  }),
  whole: () => ({
    what: `You cannot change part of a season ticket.`,
    next: 'Remove it from the basket and add it again.',
  }),
  'late-deadline': () => ({
    what: 'This deadline is after the package’s first date.',
    next: 'Choose an earlier deadline so that there is time to sell any released seats.',
  }),
  'earlier-deadline': () => ({
    what: 'Subscribers have already been given a later deadline.',
    next: 'Keep that deadline or extend it.',
  }),
  'no-renewal': () => ({
    what: `Only a package with fixed dates can be renewed.`,
    next: 'It must also be linked to last season’s package.',
  }),
  'in-use': () => ({
    what: `This package has subscribers, or a later package is linked to it.`,
    next: 'Take it off sale instead.',
  }),
}

export const seasonSentences: RefusalTexts<typeof seasonRefusals> = {
  SEASON_REFUSED: ({ reason, name = '' }) => reasons[reason](name),
}
