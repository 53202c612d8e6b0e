import { lazy, Suspense } from 'react'
import { Route, Switch } from 'wouter'
import { shopPaths } from '#shared/shop/paths'
import { NotFound, Pending } from '../parts/pending'
import { Problem } from '../parts/problem'
import { useShop } from '../state/venue'
import { useVisit } from '../state/visit'

const PerformancePage = lazy(() => import('../seats/performance-page'))

export function Shop() {
  const { venue } = useShop()
  const failure = useVisit(state => state.failure)
  if (!venue) return null
  return (
    <main className="flex h-dvh flex-col">
      <Problem failure={failure} />
      <Suspense fallback={<Pending />}>
        <Switch>
          <Route path={shopPaths.performance(':id')}>
            {({ id = '' }) => <PerformancePage key={id} eventId={id} />}
          </Route>
          <Route component={NotFound} />
        </Switch>
      </Suspense>
    </main>
  )
}
