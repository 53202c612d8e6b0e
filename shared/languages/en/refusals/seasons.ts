import type { SeasonReason, seasonRefusals } from '../../../seasons/refusals'
import type { Sentence, Sentences } from '../../sentence'

const reasons: Record<SeasonReason, (name: string) => Sentence> = {
  closed: () => ({
    what: `This package is not on sale.`,
    next: 'A manager opens it under Manage → Packages.',
  }),
  dates: () => ({
    what: `These are not the dates that the package needs.`,
    next: 'Choose as many as it says.',
  }),
  'no-price': name => ({
    what: `The package has no price for ${name}.`,
    next: 'Choose another zone or price.',
  }),
  'no-seats': () => ({
    what: `No such seats are free on most of the dates.`,
    next: 'Choose another seat or zone, or fewer people.',
  }),
  'sold-out': name => ({
    what: `${name} has too few places left.`,
    next: 'Choose another zone, or sell the other dates as single tickets.',
  }),
  whole: () => ({
    what: `A season ticket changes only as a whole.`,
    next: 'Remove it from the basket, and choose it again.',
  }),
  'late-deadline': () => ({
    what: 'This deadline is after the package’s first date.',
    next: 'Choose an earlier one, so that seats can still be sold.',
  }),
  'earlier-deadline': () => ({
    what: 'Subscribers have been given a later deadline.',
    next: 'Keep it, or choose a later one.',
  }),
  'no-renewal': () => ({
    what: `Only a package with fixed dates can be renewed.`,
    next: 'It must also name last season’s package.',
  }),
  'in-use': () => ({
    what: `This package has subscribers, or another one follows it.`,
    next: 'Take it off sale instead.',
  }),
}

export const seasonSentences: Sentences<typeof seasonRefusals> = {
  SEASON_REFUSED: ({ reason, name = '' }) => reasons[reason](name),
}
