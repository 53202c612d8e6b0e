import { Route, Switch } from 'wouter'
import { EventPage } from './event-page'
import { EventsPage } from './events-page'

/** The promoter's only screen: a list of their events, and the details of each. */
export function PromoterScreen() {
  return (
    <div className="grid h-full">
      <Switch>
        <Route path="/organiser/:eventId">
          {({ eventId }) => <EventPage key={eventId} eventId={eventId} />}
        </Route>
        <Route component={EventsPage} />
      </Switch>
    </div>
  )
}
