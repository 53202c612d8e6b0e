import { Lock } from 'lucide-react'
import { lastDayOf, monthOf } from '#shared/reports/months'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Doubt, unlessDoubtful } from '../../../ui/doubt'
import { FailureCallout } from '../../../ui/failure-callout'
import { format } from '../../../ui/text'
import { accountsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { rowsOf } from '../use-reports'
import type { Books } from './books-frame'

const text = accountsText.months
const months = new Intl.DateTimeFormat(format.locale, { month: 'long', year: 'numeric', timeZone: 'UTC' })
const nameOf = (day: string) => months.format(Date.parse(day))

/**
 * Says how far the books are closed. It offers the month in which the period ends, or else the last one that is over.
 * A month is closed only while its own figures are on the screen.
 */
export function MonthsCard({ books: { page, shown, today, again, onPeriod } }: { books: Books }) {
  const [closedUntil = '', , by = ''] = rowsOf(page, 'closed-months')[0]?.map(String) ?? []
  const until = monthOf(shown.until) < monthOf(today) ? lastDayOf(shown.until) : lastDayOf(today, -1)
  const month = monthOf(until)
  const from = `${month}-01`
  const isShown = shown.from === from && shown.until === until
  const close = useAction(async () => {
    await terminal.reports.closeMonth({ month })
    again()
  })
  return (
    <Card title={text.title} className="print:hidden">
      <div className="grid justify-items-start gap-2 px-4 py-3">
        {closedUntil && (
          <p role="status" className="font-semibold">
            {text.closed(nameOf(closedUntil), by)}
          </p>
        )}
        <p className="text-ink-soft">{text.about}</p>
        {until > closedUntil && (
          <Button
            icon={isShown && <Lock size={15} aria-hidden />}
            busy={close.busy}
            onClick={() =>
              isShown ? unlessDoubtful(text.ask(nameOf(until)), close.run) : onPeriod({ from, until })
            }
          >
            {(isShown ? text.close : text.review)(nameOf(until))}
          </Button>
        )}
        <Doubt answers={text.answers} />
        <FailureCallout state={close.state} />
      </div>
    </Card>
  )
}
