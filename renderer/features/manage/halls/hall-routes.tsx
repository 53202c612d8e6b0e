import { Route, Switch } from 'wouter'
import { MoveRoutes } from './move/move-routes'

/** The list of halls, the plan of one layout, or the move of a performance. */
export function HallRoutes() {
  return (
    <Switch>
      <Route path="/manage/halls/move/*" component={MoveRoutes} />
    </Switch>
  )
}
