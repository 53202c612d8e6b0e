import { useEffect } from 'react'
import { Redirect, Route, Switch } from 'wouter'
import type { ReportName } from '#shared/reports/reports'
import { followReportingCopy, useReportingCopy } from '../../stores/reporting-copy'
import { BookingsPage } from './books/bookings-page'
import { ChooseEvent } from './choose-event'
import { CopyState } from './copy-state'
import { DayPage } from './day/day-page'
import { OnDayWithSales } from './on-day-with-sales'
import { Overview } from './overview/overview'
import { type ReportPage as PageOfReport, pathOf, reportPages } from './pages'
import { ReportPage } from './report-page'
import { ReportsNav } from './reports-nav'
import { StatementPage } from './statement/statement-page'
import { useAsked } from './use-asked'

const pages = Object.entries(reportPages) as [ReportName, PageOfReport][]

/** Sales reports for managers: an overview of today, and one page per report. */
export function ReportsScreen() {
  const copy = useReportingCopy()
  useEffect(followReportingCopy, [])
  return (
    <div className="grid h-full grid-cols-[--spacing(49)_minmax(0,1fr)] print:block print:h-auto print:pr-px">
      <ReportsNav />
      {copy.phase === 'live' ? <Pages /> : <CopyState state={copy} />}
    </div>
  )
}

function Pages() {
  const [{ eventId }] = useAsked()
  return (
    <Switch>
      <Route path={pathOf('overview')}>
        <OnDayWithSales usual="today">{opening => <Overview opening={opening} />}</OnDayWithSales>
      </Route>
      <Route path={pathOf('day')}>
        <DayPage />
      </Route>
      <Route path={pathOf('bookings')}>
        <OnDayWithSales usual="yesterday">{opening => <BookingsPage opening={opening} />}</OnDayWithSales>
      </Route>
      <Route path={pathOf('statement')}>
        <StatementPage />
      </Route>
      {pages.map(([name, page]) => (
        <Route key={name} path={pathOf(name)}>
          {page.needsEvent && !eventId ? (
            <ChooseEvent name={name} />
          ) : page.period === 'today' ? (
            <OnDayWithSales usual="today">
              {opening => <ReportPage {...{ name, page, opening }} />}
            </OnDayWithSales>
          ) : (
            <ReportPage name={name} page={page} />
          )}
        </Route>
      ))}
      <Route>
        <Redirect to={pathOf('overview')} replace />
      </Route>
    </Switch>
  )
}
