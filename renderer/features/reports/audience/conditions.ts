import { purposes } from '#shared/customers/profile'
import type { CustomerFilter } from '#shared/reports/audience'
import { booksText, customersText, visitorsText } from '../../../ui/text/later'
import { moneyText } from '../rules/value-text'

const text = visitorsText.filter
const { headings } = booksText
const months = [1, 3, 6, 12, 18, 24, 36]

/** A filter field for the list. Each option sets some of the filter's `parts` and clears the others. */
export interface Condition {
  label: string
  parts: readonly (keyof CustomerFilter)[]
  options: readonly { label: string; who: CustomerFilter }[]
}

const any = { label: text.any, who: {} }

export const byConsent: Condition = {
  label: text.consent,
  parts: ['consent'],
  options: [
    any,
    ...purposes.map(consent => ({ label: customersText.consent.purposes[consent], who: { consent } })),
  ],
}

export const byVisits: Condition = {
  label: headings.visits,
  parts: ['leastVisits', 'mostVisits', 'visit'],
  options: [
    any,
    { label: text.never, who: { mostVisits: 0 } },
    { label: text.once, who: { leastVisits: 1, mostVisits: 1 } },
    ...[1, 2, 3, 4, 5, 10, 20].map(leastVisits => ({
      label: text.atLeast(leastVisits),
      who: { leastVisits },
    })),
    { label: text.first, who: { visit: 'first' } },
  ],
}

export const byAbsence: Condition = {
  label: headings.lastVisit,
  parts: ['withinMonths', 'awayMonths'],
  options: months.map(awayMonths => ({ label: text.away(awayMonths), who: { awayMonths } })),
}

export const byLastVisit: Condition = {
  ...byAbsence,
  options: [
    any,
    ...months.map(withinMonths => ({ label: text.within(withinMonths), who: { withinMonths } })),
    ...byAbsence.options,
  ],
}

/** The label of the active option. */
export const chosenOf = ({ parts, options }: Condition, who: CustomerFilter): string =>
  options.find(option => parts.every(part => option.who[part] === who[part]))?.label ?? text.fromLink

/** The conditions as text, for printouts and files, which have no filter fields. */
export const conditionsText = (who: CustomerFilter, currency: string): string[] => [
  ...[byConsent, byVisits, byLastVisit]
    .filter(one => chosenOf(one, who) !== text.any)
    .map(one => `${one.label}: ${chosenOf(one, who)}`),
  ...(who.leastSpentMinor ? [`${text.leastSpent} ${moneyText(who.leastSpentMinor, currency)}`] : []),
]
