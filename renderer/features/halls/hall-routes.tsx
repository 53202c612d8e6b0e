import { Route, Switch } from 'wouter'
import { LayoutPage } from './layout/layout-page'
import { VersionPage } from './layout/version-page'
import { HallsPage } from './list/halls-page'

/** Routes for the hall list, a layout's plan and its versions. */
export function HallRoutes() {
  return (
    <Switch>
      <Route path="/manage/halls/:hallId/:layoutId/:version">
        {({ hallId, layoutId, version }) => (
          <VersionPage
            key={`${hallId} ${layoutId} ${version}`}
            {...{ hallId, layoutId }}
            version={Number(version)}
          />
        )}
      </Route>
      <Route path="/manage/halls/:hallId/:layoutId">
        {({ hallId, layoutId }) => <LayoutPage key={`${hallId} ${layoutId}`} {...{ hallId, layoutId }} />}
      </Route>
      <Route component={HallsPage} />
    </Switch>
  )
}
