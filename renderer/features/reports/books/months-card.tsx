import { Lock } from 'lucide-react'
import { useState } from 'react'
import { Link } from 'wouter'
import { safe } from '#shared/drawers/shift'
import { lastDayOf, monthOf } from '#shared/reports/months'
import { useDrawers } from '../../../stores/drawers'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../../ui/confirm-prompt'
import { FailureCallout } from '../../../ui/failure-callout'
import { accountsText } from '../../../ui/text/later'
import { useAction } from '../../../ui/use-action'
import { useRead } from '../../../ui/use-latest'
import { useChoices } from '../filter/use-choices'
import { type Days, firstDay, plusDays } from '../rules/days'
import { monthText } from '../rules/value-text'
import { rowsOf } from '../use-reports'
import { useTelling } from '../use-venue'
import type { AccountingData } from './books-frame'
import { checkedReports, type OpenPoint, openPointsOf } from './open-points'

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
export function MonthsCard({ books }: { books: AccountingData }) {
  const { page, shown, today, onPeriod } = books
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
            <CloseMonth key={days.from + until} days={days} books={books} />
          ) : (
            <Button className="justify-self-start" onClick={() => onPeriod({ from, until })}>
              {text.review(monthText(until))}
            </Button>
          ))}
      </div>
    </Card>
  )
}

const mostLinks = 4

async function readDays(days: Days, currencies: readonly string[]) {
  const [{ closings, movements, alone = [] }, { settlements }, ...pages] = await Promise.all([
    terminal.drawers.days(days),
    terminal.reports.settlements({}),
    ...currencies.map(currency =>
      terminal.reports.read([{ names: checkedReports, filter: { ...days, currency } }]),
    ),
  ])
  const trays = closings.flatMap(({ shift, approved }) =>
    shift.drawer === safe ? [] : { day: shift.day, approved },
  )
  const unapproved = [...trays, ...alone].filter(count => !count.approved).map(count => count.day)
  return { days, pages: pages.flat(), unapproved, movements, settlements }
}

/** Lists unfinished work in the days that are still open, and lets the manager close them regardless. */
function CloseMonth({ days, books: { page, again } }: { days: Days; books: AccountingData }) {
  const venue = useTelling()
  const { events } = useChoices()
  const unclosed =
    useDrawers()?.drawers.flatMap(({ number, shift }) => (shift && number !== safe ? shift.day : [])) ?? []
  const { answer, state } = useRead(() => readDays(days, page?.currencies ?? []), unclosed.join())
  const points = answer ? openPointsOf({ ...answer, venue, unclosed, events }) : []
  const close = useAction(() => terminal.reports.closeMonth({ month: monthOf(days.until) }).then(again))
  const month = monthText(days.until)
  const question = [points.length > 0 && text.check.left(points.map(titleOf)), text.ask(month)]
    .filter(Boolean)
    .join(' ')
  return (
    <>
      <FailureCallout state={state} />
      {answer && points.length === 0 && <Callout tone="ok" title={text.check.clear} />}
      {points.length > 0 && (
        <Callout tone="warn" title={text.check.title}>
          <ul className="mt-1 grid gap-1.5">
            {points.map(point => (
              <Point key={point.kind} {...point} />
            ))}
          </ul>
        </Callout>
      )}
      <Button
        icon={<Lock size={15} aria-hidden />}
        className="justify-self-start"
        disabled={!answer && state.status !== 'failed'}
        busy={close.busy}
        onClick={() => confirmIfNeeded(question, close.run)}
      >
        {text.close(month)}
      </Button>
      <ConfirmPrompt answers={text.answers} only={question} />
      <FailureCallout state={close.state} />
    </>
  )
}

const titleOf = ({ kind, sum }: OpenPoint) =>
  sum ? `${text.check[kind]} (${text.check.inAll(sum)})` : text.check[kind]

function Point(point: OpenPoint) {
  const { links } = point
  const [most, setMost] = useState(mostLinks)
  return (
    <li>
      {titleOf(point)}
      <span className="flex flex-wrap items-baseline gap-x-3">
        {links.slice(0, most).map(({ label, href }) => (
          <Link key={label + href} href={href} className="text-accent underline">
            {label}
          </Link>
        ))}
        {links.length > most && (
          <Button kind="quiet" size="tight" onClick={() => setMost(links.length)}>
            {text.check.all(links.length)}
          </Button>
        )}
      </span>
    </li>
  )
}
