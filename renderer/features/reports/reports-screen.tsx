import { useEffect } from 'react'
import { Redirect, useLocation } from 'wouter'
import { followReportingCopy, useReportingCopy } from '../../stores/reporting-copy'
import { orderOrigin } from '../../ui/order-origin'
import { CopyState } from './copy-state'
import { WithChoices } from './filter/use-choices'
import { OpenPage } from './open-page'
import { pathOf } from './pages'
import { PageChoice, ReportsNav } from './reports-nav'
import { useAsked } from './use-asked'
import { pageAt } from './views'

/** A user who left a report to view an order or a customer returns to that report. */
function opening() {
  const left = orderOrigin()?.path
  return left?.startsWith('/reports/') ? left : pathOf('overview')
}

/** The reports for managers: the sidebar, and the view that the URL selects. */
export function ReportsScreen() {
  const copy = useReportingCopy()
  const [path] = useLocation()
  const [asked] = useAsked()
  useEffect(followReportingCopy, [])
  const here = pageAt(path.replace(pathOf(''), ''), asked)
  if (!here) return path.startsWith('/reports') && <Redirect to={opening()} replace />
  const { view, page } = here
  return (
    <div className="grid h-full grid-cols-[--spacing(48)_minmax(0,1fr)] narrow:grid-cols-[--spacing(42)_minmax(0,1fr)] grid-rows-1 print:block print:h-auto print:pr-px">
      <ReportsNav here={view} />
      {copy.phase === 'live' ? (
        <WithChoices>
          <OpenPage value={{ ...page, choice: <PageChoice {...here} /> }}>
            <view.Component key={view.name} />
          </OpenPage>
        </WithChoices>
      ) : (
        <CopyState state={copy} />
      )}
    </div>
  )
}
