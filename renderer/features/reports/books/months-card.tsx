import { lastDayOf, monthOf } from '#shared/reports/months'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { accountsText } from '../../../ui/text/later'
import { firstDay, plusDays } from '../rules/days'
import { monthText } from '../rules/value-text'
import { rowsOf } from '../use-reports'
import type { AccountingData } from './books-frame'
import { CloseMonth } from './close-month'

const text = accountsText.months

export function closingIn(page: AccountingData['page']) {
  const [closedUntil = '', , by = ''] = rowsOf(page, 'closed-months')[0]?.map(String) ?? []
  return { closedUntil, by }
}

/** States on the printout whether the days are closed, and by whom. */
export function PrintedClosing({ books: { page, shown } }: { books: AccountingData }) {
  const { closedUntil, by } = closingIn(page)
  return (
    <p className="hidden print:block">
      {shown.until <= closedUntil ? text.closed(monthText(closedUntil), by) : text.notClosed}
    </p>
  )
}

/**
 * Shows the date up to which the books are closed. Offers to close the month in which the period ends or, failing that,
 * the last complete month. A month can be closed only while its figures are on screen.
 */
export function MonthsCard({ books: { page, shown, today, again, onPeriod } }: { books: AccountingData }) {
  const { closedUntil, by } = closingIn(page)
  const until = monthOf(shown.until) < monthOf(today) ? lastDayOf(shown.until) : lastDayOf(today, -1)
  const month = monthOf(until)
  const from = `${month}-01`
  const isShown = shown.from === from && shown.until === until
  const days = { from: closedUntil ? plusDays(closedUntil, 1) : firstDay, until }
  return (
    <Card title={text.title} className="print:hidden">
      <div className="grid gap-2 px-4 py-3">
        {closedUntil && (
          <p role="status" className="font-semibold">
            {text.closed(monthText(closedUntil), by)}
          </p>
        )}
        <p className="text-ink-soft">{text.about}</p>
        {until > closedUntil &&
          (isShown ? (
            <CloseMonth
              key={days.from + until}
              days={days}
              currencies={page?.currencies ?? []}
              onClosed={again}
            />
          ) : (
            <Button className="justify-self-start" onClick={() => onPeriod({ from, until })}>
              {text.review(monthText(until))}
            </Button>
          ))}
      </div>
    </Card>
  )
}
