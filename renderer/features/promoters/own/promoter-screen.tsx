import { Route, Switch } from 'wouter'
import { EventPage } from './event-page'
import { EventsPage } from './events-page'

/** The one screen of a promoter: their events, and one of them in detail. */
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
