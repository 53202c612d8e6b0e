import type { Line } from '../../../files/sheet'
import type { Kind } from '../../entries'
import type { Reading } from '../reading'
import { withAnswerDatesApart } from './answers'
import { columnsOf, type Matched } from './columns'
import { withDoubtsSettled } from './doubts'
import { withCurrency, withNewValues, withNotesNamed, withoutCents } from './headings'
import { withItemsApart } from './items'
import { withCrosses, withTicksWorded } from './marks'
import { withOrderSumsShared } from './order-sums'
import { withPartsTogether } from './parts'
import {
  withDepositsApart,
  withEachApart,
  withPaymentsShared,
  withRefundsApart,
  withWaysApart,
} from './payments'
import { withArticlesApart, withDatesApart, withTimeOfDayApart, withTitles } from './performances'
import { withPricesTogether } from './prices'
import {
  filledDown,
  ofOrder,
  ofOrderUnderTitle,
  ofPerformance,
  ofProduction,
  performance,
  withOrdersContinued,
  withoutDittos,
} from './repeated'
import { withDoorsApart, withOneDayEach, withOneTimeEach, withWeekdaysApart } from './times'

/** People lay a sheet out for the eye. The readers need rows that each say everything by themselves. */
export function asPlainRows(kind: Kind, given: Matched, titles: readonly Line[], reading: Reading): Matched {
  const through = (first: Matched, steps: ((table: Matched, reading: Reading) => Matched)[]) =>
    steps.reduce((table, step) => step(table, reading), first)
  const table = through(given, [
    withoutDittos,
    withCrosses,
    withTicksWorded,
    own => withNewValues(kind, own),
    withoutCents,
    withCurrency,
    own => withNotesNamed(kind, own),
    own => withDoubtsSettled(kind, own, reading),
  ])
  if (kind === 'events')
    return through(filledDown(table, reading, ofProduction), [
      withPricesTogether,
      withWeekdaysApart,
      withDoorsApart,
      withOneDayEach,
      withOneTimeEach,
    ])
  if (kind === 'customers') return withAnswerDatesApart(table)
  if (kind !== 'tickets') return table
  const joined = through(table, [withItemsApart, withArticlesApart, withPartsTogether])
  const titled = withTitles(joined, titles, reading)
  return through(titled, [
    withTimeOfDayApart,
    withDatesApart,
    own =>
      columnsOf(own, ...performance).length > 0
        ? filledDown(own, reading, titled === joined ? ofOrder : ofOrderUnderTitle)
        : own,
    own => filledDown(own, reading, ofPerformance),
    withOrdersContinued,
    withWaysApart,
    withDepositsApart,
    withRefundsApart,
    own => (columnsOf(own, 'price').length > 0 ? withPaymentsShared : withOrderSumsShared)(own, reading),
    withEachApart,
  ])
}
