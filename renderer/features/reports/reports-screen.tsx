import { useEffect } from 'react'
import { Redirect, useLocation } from 'wouter'
import { followReportingCopy, useReportingCopy } from '../../stores/reporting-copy'
import { CopyState } from './copy-state'
import { pathOf } from './pages'
import { PlainView } from './plain-view'
import { ReportsNav, ViewTabs } from './reports-nav'
import { topics } from './views'

const places = topics.flatMap(topic => topic.views.map(view => ({ topic, view })))

/** The reports for managers: a page for each question, with its views as tabs. */
export function ReportsScreen() {
  const copy = useReportingCopy()
  const [path] = useLocation()
  useEffect(followReportingCopy, [])
  const here = places.find(({ view }) => pathOf(view.path) === path)
  if (!here) return path.startsWith('/reports') && <Redirect to={pathOf('overview')} replace />
  const { topic, view } = here
  return (
    <div className="grid h-full grid-cols-[--spacing(54)_minmax(0,1fr)] narrow:grid-cols-[--spacing(36)_minmax(0,1fr)] print:block print:h-auto print:pr-px">
      <ReportsNav here={topic} />
      <div className="flex min-h-0 flex-col print:block">
        <ViewTabs topic={topic} here={view} />
        <div key={path} className="min-h-0 flex-1">
          {copy.phase === 'live' ? (
            view.Component ? (
              <view.Component />
            ) : (
              <PlainView name={view.path} />
            )
          ) : (
            <CopyState state={copy} />
          )}
        </div>
      </div>
    </div>
  )
}
