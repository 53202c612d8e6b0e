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
  const table = withDoubtsSettled(
    kind,
    withNotesNamed(
      kind,
      withCurrency(withoutCents(withNewValues(kind, withTicksWorded(withCrosses(withoutDittos(given)))))),
    ),
    reading,
  )
  if (kind === 'events')
    return withOneTimeEach(
      withOneDayEach(
        withDoorsApart(
          withWeekdaysApart(withPricesTogether(filledDown(table, reading, ofProduction)), reading),
        ),
      ),
    )
  if (kind === 'customers') return withAnswerDatesApart(table)
  if (kind !== 'tickets') return table
  const joined = withPartsTogether(withArticlesApart(withItemsApart(table, reading), reading), reading)
  const titled = withTitles(joined, titles, reading)
  const dated = withDatesApart(withTimeOfDayApart(titled))
  const ordered =
    columnsOf(dated, ...performance).length > 0
      ? filledDown(dated, reading, titled === joined ? ofOrder : ofOrderUnderTitle)
      : dated
  const whole = withRefundsApart(
    withDepositsApart(
      withWaysApart(withOrdersContinued(filledDown(ordered, reading, ofPerformance), reading)),
    ),
  )
  return withEachApart(
    (columnsOf(whole, 'price').length > 0 ? withPaymentsShared : withOrderSumsShared)(whole, reading),
  )
}
