import { useEffect } from 'react'
import { Redirect, useLocation } from 'wouter'
import { followReportingCopy, useReportingCopy } from '../../stores/reporting-copy'
import { orderOrigin } from '../../ui/order-origin'
import { CopyState } from './copy-state'
import { WithChoices } from './filter/use-choices'
import { pathOf } from './pages'
import { PlainView } from './plain-view'
import { ReportsNav, useHrefOf, ViewTabs } from './reports-nav'
import { topics } from './views'

const places = topics.flatMap(topic => topic.views.map(view => ({ topic, view })))

/** A user who left a report to view an order or a customer returns to that report. */
function opening() {
  const left = orderOrigin()?.path
  return left?.startsWith('/reports/') ? left : pathOf('overview')
}

/** The reports for managers: a page for each question, with its views as tabs. */
export function ReportsScreen() {
  const copy = useReportingCopy()
  const [path] = useLocation()
  useEffect(followReportingCopy, [])
  const here = places.find(({ view }) => pathOf(view.path) === path)
  const hrefOf = useHrefOf(here?.view)
  if (!here) return path.startsWith('/reports') && <Redirect to={opening()} replace />
  const { topic, view } = here
  return (
    <div className="grid h-full grid-cols-[--spacing(54)_minmax(0,1fr)] narrow:grid-cols-[--spacing(36)_minmax(0,1fr)] print:block print:h-auto print:pr-px">
      <ReportsNav here={topic} hrefOf={hrefOf} />
      <div className="flex min-h-0 flex-col print:block">
        <ViewTabs topic={topic} here={view} hrefOf={hrefOf} />
        <div className="min-h-0 flex-1">
          {copy.phase === 'live' ? (
            <WithChoices>
              {view.Component ? <view.Component key={path} /> : <PlainView key={path} name={view.path} />}
            </WithChoices>
          ) : (
            <CopyState state={copy} />
          )}
        </div>
      </div>
    </div>
  )
}
