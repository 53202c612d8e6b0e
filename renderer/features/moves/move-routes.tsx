import { Redirect, Route, Switch } from 'wouter'
import { hallsPath } from '../halls/paths'
import { PerformancePage } from './performance-page'
import { RunPage } from './run-page'

/** Routes for the list of performances that could move to a layout, and for moving one performance. */
export function MoveRoutes() {
  return (
    <Switch>
      <Route path="/manage/halls/move/to/:hallId/:layoutId">
        {({ hallId, layoutId }) => <RunPage key={`${hallId} ${layoutId}`} {...{ hallId, layoutId }} />}
      </Route>
      <Route path="/manage/halls/move/event/:eventId/:hallId/:layoutId">
        {({ eventId, ...asked }) => <PerformancePage key={eventId} eventId={eventId} asked={asked} />}
      </Route>
      <Route path="/manage/halls/move/event/:eventId">
        {({ eventId }) => <PerformancePage key={eventId} eventId={eventId} />}
      </Route>
      <Route path="/manage/halls/move/guests/:eventId">
        {({ eventId }) => <PerformancePage key={eventId} eventId={eventId} stays />}
      </Route>
      <Route>
        <Redirect to={hallsPath} replace />
      </Route>
    </Switch>
  )
}
