import { Route, Switch } from 'wouter'
import { EventPage } from './event-page'
import { EventsPage } from './events-page'
import { NewEventPage } from './new-event-page'

/** Routes for the event list, the new event form and individual events. */
export function EventRoutes() {
  return (
    <Switch>
      <Route path="/manage/events/new">
        <NewEventPage />
      </Route>
      <Route path="/manage/events/new/:hallId/:layoutId">{layout => <NewEventPage layout={layout} />}</Route>
      <Route path="/manage/events/copy/:eventId">{({ eventId }) => <NewEventPage copied={eventId} />}</Route>
      <Route path="/manage/events/dates/:eventId">
        {({ eventId }) => <NewEventPage copied={eventId} isSeries />}
      </Route>
      <Route path="/manage/events/:eventId">{({ eventId }) => <EventPage eventId={eventId} />}</Route>
      <Route path="/manage/events" component={EventsPage} />
    </Switch>
  )
}
